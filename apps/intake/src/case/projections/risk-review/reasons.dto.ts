import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';

class ReasonView {
  /** The condition that decided, in the notation of docs/development/rulebook.md. */
  @ApiProperty({ example: 'maybe(threatsReceived)' }) expression!: string;
  /** What was stated, where it looks at a fact or a flag. */
  @ApiPropertyOptional({ type: Object }) value?: unknown;
  @ApiPropertyOptional({ example: 'EV-01' }) evidence?: string;
  @ApiPropertyOptional({ enum: ['holds', 'stated', 'adverse', 'missing'] }) evidenceState?: string;
}

class StandingSafeguardView {
  @ApiProperty({ example: 'SG-22' }) code!: string;
  @ApiProperty() explanation!: string;
  @ApiProperty({ type: [ReasonView] }) because!: readonly ReasonView[];
}

export class ReviewReasonsView {
  /** Those that stand, or wait for support alone; empty while there is no review. */
  @ApiProperty({ type: [StandingSafeguardView] }) safeguards!: readonly StandingSafeguardView[];
  /** What the review knew of the destination. */
  @ApiProperty({ type: Object }) destination!: object;
}
