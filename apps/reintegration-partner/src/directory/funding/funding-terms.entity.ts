import { Column, Entity, PrimaryColumn } from 'typeorm';

/** What an authority pays for one case. */
@Entity('funding_terms')
export class FundingTerms {
  @PrimaryColumn('text')
  authority!: string;

  /** Empty for the authority's default terms, which apply to every country without specific terms. */
  @PrimaryColumn('text')
  country!: string;

  @Column('text')
  payer!: string;

  @Column('text')
  currency!: string;

  @Column('integer')
  most!: number;

  @Column('integer')
  months!: number;

  @Column('integer', { name: 'paid_within_days' })
  paidWithinDays!: number;

  @Column('timestamptz', { name: 'updated_at' })
  updatedAt!: Date;
}
