import { ApiProperty } from '@nestjs/swagger';
import { NOTIFIED_PARTIES } from '../notified/notified.dto.js';
import type { NotifiedParty } from '../notified/notified.dto.js';
import { RECEIVER_STATES } from '../reception/receivers.js';
import type { ReceiverState } from '../reception/receivers.js';
import { ReceivingPartnerView } from '../reception/reception.dto.js';

const TRAVEL_STEPS = ['decided', 'notified', 'booked', 'checked', 'departed', 'arrived', 'followed-up'] as const;
const TEXT = { type: String, nullable: true } as const;

export class TravelEventView {
  @ApiProperty({ enum: TRAVEL_STEPS }) step!: (typeof TRAVEL_STEPS)[number];
  /** As in the case history: `approve`, `notify`, `call-partner`, `arrival-confirmed` and so on. */
  @ApiProperty({ example: 'approve' }) kind!: string;
  @ApiProperty({ format: 'date-time' }) at!: string;
  /** The role that acted; null for a partner's report. */
  @ApiProperty(TEXT) whose!: string | null;
  @ApiProperty(TEXT) organisation!: string | null;
  /** The account, shown only to its own organisation. */
  @ApiProperty(TEXT) recordedBy!: string | null;
  /** The name of the partner that reported, answered or was called. */
  @ApiProperty(TEXT) partner!: string | null;
  /** The reasons for a decision. */
  @ApiProperty(TEXT) reasons!: string | null;
  /** The result, in codes. */
  @ApiProperty({ type: 'object', additionalProperties: true }) detail!: Readonly<Record<string, unknown>>;
}

class ObjectionProgressView {
  /** null until everybody has been notified. */
  @ApiProperty({ ...TEXT, format: 'date' }) lastDay!: string | null;
  @ApiProperty({ ...TEXT, format: 'date-time' }) endsAt!: string | null;
  @ApiProperty({ enum: NOTIFIED_PARTIES, isArray: true }) stillToTell!: readonly NotifiedParty[];
}

class PartnerToCallView extends ReceivingPartnerView {
  /** Only the lead partner is given the person's name. */
  @ApiProperty() lead!: boolean;
}

class BookedReceiversView {
  @ApiProperty({ format: 'uuid' }) journeyId!: string;
  @ApiProperty({ minimum: 1 }) version!: number;
  /** The lead partner's answer; null if no contact has a `reason`. */
  @ApiProperty({ enum: RECEIVER_STATES, nullable: true }) answer!: ReceiverState | null;
  /** Indexes of the legs whose contact has confirmed nothing and was not accepted. Letters name the receiving partner instead. */
  @ApiProperty({ type: [Number] }) unacceptedLegs!: readonly number[];
  /** Kinds of evidence that expire at midnight UTC before it leaves. */
  @ApiProperty({ type: [String] }) expiringEvidence!: readonly string[];
}

export class TravelProgressView {
  /** What has happened under the current decision and on the current journey, oldest first. */
  @ApiProperty({ type: [TravelEventView] }) events!: readonly TravelEventView[];
  /** null without an approval. */
  @ApiProperty({ type: ObjectionProgressView, nullable: true }) objection!: ObjectionProgressView | null;
  /** The objection period of this case, in working days. */
  @ApiProperty() objectionWorkingDays!: number;
  /** The partner that confirmed reception. */
  @ApiProperty({ type: ReceivingPartnerView, nullable: true }) reception!: ReceivingPartnerView | null;
  @ApiProperty({ type: ReceivingPartnerView, nullable: true }) lead!: ReceivingPartnerView | null;
  @ApiProperty({ type: [BookedReceiversView] }) journeys!: readonly BookedReceiversView[];
  /** Partners without an account that still need the details by telephone. Empty before approval, booking and consent (CN-02). */
  @ApiProperty({ type: [PartnerToCallView] }) toCall!: readonly PartnerToCallView[];
}
