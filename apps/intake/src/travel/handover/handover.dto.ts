import { ApiProperty } from '@nestjs/swagger';
import { SERVICE_CODES } from '@safeguard/contracts';
import { JourneyAnswerDto } from '../journey/journey.controller.js';
import { RECEIVER_STATES } from '../reception/receivers.js';
import type { ReceiverState } from '../reception/receivers.js';
import type { Handover } from './handover.service.js';

const RECORD = { type: 'object', additionalProperties: true } as const;

export class HandoverExtentView {
  /** As in the handover, if it were read now. null: it would be refused. */
  @ApiProperty({ type: String, nullable: true }) extent!: string | null;
  /** `personRef` of those whom your emergency access would name now; nobody while none is open. */
  @ApiProperty({ type: [String], format: 'uuid' }) inEmergency!: string[];
  /** The handover names another receiver, whom you have not yet accepted or refused. */
  @ApiProperty() receiverAwaited!: boolean;
}

class DiversionView {
  @ApiProperty({ type: String, nullable: true }) place!: string | null;
  @ApiProperty({ format: 'date-time' }) scheduledArrivalAt!: string;
}

class OtherReceiverView {
  @ApiProperty({ format: 'uuid' }) journeyId!: string;
  @ApiProperty({ enum: RECEIVER_STATES }) state!: ReceiverState;
}

export class HandoverView implements Handover {
  @ApiProperty({ format: 'uuid' }) caseRef!: string;
  /** Opaque; another one when somebody, their name or the history is no longer part of it, or newly so. */
  @ApiProperty() extent!: string;
  /** Their names and contact. */
  @ApiProperty({ type: 'array', items: RECORD }) persons!: Handover['persons'];
  @ApiProperty({ type: [String] }) languages!: readonly string[];
  /** What happened to the person, in codes, for her or his care: only with CN-04. */
  @ApiProperty({ ...RECORD, nullable: true }) history!: Handover['history'];
  @ApiProperty({ enum: SERVICE_CODES, enumName: 'ServiceCode', isArray: true }) services!: readonly string[];
  @ApiProperty({ type: [JourneyAnswerDto] }) journeys!: readonly JourneyAnswerDto[];
  /** Journeys with a contact that has a `reason`, and your answer about it. */
  @ApiProperty({ type: [OtherReceiverView] }) otherReceivers!: readonly OtherReceiverView[];
  /** Where and when the person arrives in place of what the journey says. */
  @ApiProperty({ type: DiversionView, nullable: true }) diversion!: DiversionView | null;
}
