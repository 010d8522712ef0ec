import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { DecisionTexts } from './decision-texts.js';

/** An authority's letterhead and remedies texts. */
@Entity('decision_texts')
export class StoredDecisionTexts {
  @PrimaryColumn('text')
  organisation!: string;

  @Column('jsonb')
  texts!: DecisionTexts;
}
