import { ApiProperty } from '@nestjs/swagger';
import type { ListedObstacle } from './listed-obstacles.js';

const TIME = { type: String, format: 'date-time' } as const;
const STEPS = ['first', 'second', 'reconfirmation'] as const;

export class DecisionObstacleView implements Pick<ListedObstacle, 'code' | 'guard'> {
  /** SG-xx, SV-xx, EV-xx, G-xx, T-xx or a word such as `same-person`. */
  @ApiProperty({ example: 'SG-03' }) code!: string;
  @ApiProperty({ example: 'G-03' }) guard!: string;
}

export class GivenAnswerView {
  @ApiProperty({ example: 'RF-19' }) code!: string;
  @ApiProperty() text!: string;
}

export class FirstSignatureView {
  /** To their own organisation only. */
  @ApiProperty({ type: String, nullable: true }) signedBy!: string | null;
  @ApiProperty(TIME) signedAt!: string;
  /** T-06: until when the second signature is awaited. */
  @ApiProperty(TIME) lapsesAt!: string;
  /** null for readers who are not shown the reasons of decisions. */
  @ApiProperty({ type: String, nullable: true }) reasons!: string | null;
  @ApiProperty({ type: [GivenAnswerView] }) answers!: readonly GivenAnswerView[];
}

export class OpenQuestionView {
  @ApiProperty({ type: String, nullable: true }) text!: string | null;
  /** No key opens its words now; it is still to be answered. */
  @ApiProperty() unreadable!: boolean;
  @ApiProperty(TIME) askedAt!: string;
}

export class EarlierRefusalView {
  /** null for readers who are not shown the reasons of decisions. */
  @ApiProperty({ type: String, nullable: true }) reasons!: string | null;
  /** Reasons were given, and no key opens them now. */
  @ApiProperty() unreadable!: boolean;
  @ApiProperty(TIME) refusedAt!: string;
  /** Taken back as a mistake: its reasons are left out. */
  @ApiProperty() retracted!: boolean;
  @ApiProperty() referredForProtection!: boolean;
}

export class DecisionOutlookView {
  /** Which signature is next: the first, the second of an approval that needs four eyes, or that a suspended approval still holds. */
  @ApiProperty({ enum: STEPS }) step!: (typeof STEPS)[number];
  /** Why the caller could not give it now; empty: only review and support are still asked whether they stand. */
  @ApiProperty({ type: [DecisionObstacleView] }) obstacles!: readonly DecisionObstacleView[];
  /** What the text of a first signature answers: SG-xx, RF-xx, `question`. */
  @ApiProperty({ type: [String] }) toAnswer!: readonly string[];
  /** Why the approval needs a senior officer's second signature, such as `voluntary-in-detention`. Empty if one signature is enough. */
  @ApiProperty({ type: [String] }) secondSignatureFor!: readonly string[];
  /** The evidence kinds on which the approval would rest without a file, a reference or the issuer's own entry. */
  @ApiProperty({ type: [String] }) unverifiedEvidence!: readonly string[];
  /** The signature that waits for the second. */
  @ApiProperty({ type: FirstSignatureView, nullable: true }) first!: FirstSignatureView | null;
  /** With which a senior officer sent the last proposal back, and which nobody answered yet. */
  @ApiProperty({ type: OpenQuestionView, nullable: true }) question!: OpenQuestionView | null;
  /** Oldest first. With any, an approval takes a senior officer's second signature. */
  @ApiProperty({ type: [EarlierRefusalView] }) refusals!: readonly EarlierRefusalView[];
}
