import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A referral form that was saved before submission. Each draft is encrypted with a separate key. */
@Entity('referral_draft')
export class ReferralDraft {
  @PrimaryColumn('uuid', { name: 'draft_id' })
  draftId!: string;

  @Column('text', { name: 'user_id' })
  userId!: string;

  @Column('text')
  organisation!: string;

  @Column('bytea')
  sealed!: Buffer;

  @Column('timestamptz', { name: 'saved_at' })
  savedAt!: Date;
}
