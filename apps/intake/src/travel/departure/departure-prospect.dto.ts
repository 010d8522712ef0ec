import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { LegView } from '../journey/journey.dto.js';
import { RECHECK_KINDS } from '../recheck/recheck-kind.js';
import type { RecheckKind } from '../recheck/recheck-kind.js';
import { RECHECK_OUTCOMES } from '../recheck/recheck.dto.js';
import type { RecheckOutcome } from '../recheck/recheck.dto.js';

const DAY = { type: String, format: 'date' } as const;

export class HoldView {
  /**
   * A timer (T-04 partners answer, T-07 objections are resolved, T-08 the time to object, T-09 cooling-off), a service that nobody has
   * promised yet and that needs notice (SV-xx), `travel-window` or `support`.
   */
  @ApiProperty({ example: 'T-08' }) code!: string;
  @ApiProperty(DAY) day!: string;
}

export class EndingEvidenceView {
  @ApiProperty({ example: 'EV-17' }) kind!: string;
  @ApiProperty(DAY) endsOn!: string;
}

export class EarliestDepartureView {
  @ApiProperty(DAY) day!: string;
  /** What the day follows from, the latest first. */
  @ApiProperty({ type: [HoldView] }) holds!: readonly HoldView[];
  /** Evidence that ends before that day. */
  @ApiProperty({ type: [EndingEvidenceView] }) renew!: readonly EndingEvidenceView[];
  /** The travel window ends before that day. */
  @ApiProperty() isAfterWindow!: boolean;
}

export class PlannedJourneyView {
  @ApiProperty({ format: 'uuid' }) journeyId!: string;
  @ApiProperty({ minimum: 1 }) version!: number;
  /** Who receives the person is read apart, with a purpose: `GET /api/journeys/{journeyId}`. */
  @ApiProperty({ type: [LegView] }) legs!: readonly LegView[];
  @ApiProperty({ type: String, format: 'date-time' }) departsAt!: string;
  @ApiProperty({ type: String, format: 'date-time' }) arrivesAt!: string;
  /** All that it serves; for officers alone. */
  @ApiPropertyOptional({ type: [String] }) returns?: readonly string[];
}

export class DepartureObstacleView {
  /** SG-xx, SV-xx, EV-xx, G-xx, T-xx or a word such as `not-told`. */
  @ApiProperty({ example: 'not-told' }) code!: string;
  @ApiProperty({ example: 'G-12' }) guard!: string;
}

/** One of the last looks (G-11) at one person. */
export class LastLookView {
  @ApiProperty({ enum: RECHECK_KINDS }) kind!: RecheckKind;
  /** null: nobody is named in the return yet. */
  @ApiProperty({ type: String, format: 'uuid', nullable: true }) personRef!: string | null;
  @ApiProperty({ enum: RECHECK_OUTCOMES, nullable: true }) outcome!: RecheckOutcome | null;
  @ApiProperty({ type: String, format: 'date-time', nullable: true }) checkedAt!: string | null;
}

export class DepartureProspectView {
  /** null once the person has left, or the plan ended. */
  @ApiProperty({ type: EarliestDepartureView, nullable: true }) earliest!: EarliestDepartureView | null;
  /** What stands in the way of leaving now. */
  @ApiProperty({ type: [DepartureObstacleView] }) obstacles!: readonly DepartureObstacleView[];
  /** What is asked again of each person, with the last answer; until 72 hours before the journey only what failed: an earlier yes does not count. */
  @ApiProperty({ type: [LastLookView] }) lastLooks!: readonly LastLookView[];
  @ApiProperty({ type: [PlannedJourneyView] }) journeys!: readonly PlannedJourneyView[];
}
