import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { LegView } from '../journey/journey.dto.js';
import { RECHECK_KINDS } from '../pre-departure-check/recheck-kind.js';
import type { RecheckKind } from '../pre-departure-check/recheck-kind.js';
import { RECHECK_OUTCOMES } from '../pre-departure-check/recheck.dto.js';
import type { RecheckOutcome } from '../pre-departure-check/recheck.dto.js';

const DAY = { type: String, format: 'date' } as const;

export class HoldView {
  /**
   * What delays the departure. This is a time limit, a service (SV-xx) that is unconfirmed and needs notice, `travel-window` or `support`.
   * The time limits are T-04 (partner's reply), T-07 (resolving objections), T-08 (objection period) and T-09 (cooling-off).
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
  /** The constraints that determine the day, latest first. */
  @ApiProperty({ type: [HoldView] }) holds!: readonly HoldView[];
  /** Evidence that expires before the earliest day of departure. */
  @ApiProperty({ type: [EndingEvidenceView] }) renew!: readonly EndingEvidenceView[];
  /** Whether the travel window ends before the earliest day of departure. */
  @ApiProperty() isAfterWindow!: boolean;
}

export class PlannedJourneyView {
  @ApiProperty({ format: 'uuid' }) journeyId!: string;
  @ApiProperty({ minimum: 1 }) version!: number;
  /** The legs omit the receiver. Read it separately, with a purpose, from `GET /api/journeys/{journeyId}`. */
  @ApiProperty({ type: [LegView] }) legs!: readonly LegView[];
  @ApiProperty({ type: String, format: 'date-time' }) departsAt!: string;
  @ApiProperty({ type: String, format: 'date-time' }) arrivesAt!: string;
  /** All returns on the journey. Shown only to officers. */
  @ApiPropertyOptional({ type: [String] }) returns?: readonly string[];
}

export class DepartureObstacleView {
  /** SG-xx, SV-xx, EV-xx, G-xx, T-xx or a keyword such as `not-told`. */
  @ApiProperty({ example: 'not-told' }) code!: string;
  @ApiProperty({ example: 'G-12' }) guard!: string;
}

/** One pre-departure check (G-11) of one person. */
export class LastLookView {
  @ApiProperty({ enum: RECHECK_KINDS }) kind!: RecheckKind;
  /** Null if the return names no person yet. */
  @ApiProperty({ type: String, format: 'uuid', nullable: true }) personRef!: string | null;
  @ApiProperty({ enum: RECHECK_OUTCOMES, nullable: true }) outcome!: RecheckOutcome | null;
  @ApiProperty({ type: String, format: 'date-time', nullable: true }) checkedAt!: string | null;
}

export class DepartureProspectView {
  /** Null once the person has left or the plan has ended. */
  @ApiProperty({ type: EarliestDepartureView, nullable: true }) earliest!: EarliestDepartureView | null;
  /** The conditions that block a departure now. */
  @ApiProperty({ type: [DepartureObstacleView] }) obstacles!: readonly DepartureObstacleView[];
  /**
   * Each person's pre-departure checks, with the latest result. Until 72 hours before the journey only failed checks are listed, because an
   * earlier pass does not count.
   */
  @ApiProperty({ type: [LastLookView] }) lastLooks!: readonly LastLookView[];
  @ApiProperty({ type: [PlannedJourneyView] }) journeys!: readonly PlannedJourneyView[];
}
