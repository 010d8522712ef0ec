import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { SERVICE_CODES, SUPPORT_CONDITIONS } from '@safeguard/contracts';
import type { ServiceCode, SupportCondition } from '@safeguard/contracts';
import { OPTIONAL, PageQuery, QueryFlag, Uuid } from '@safeguard/platform';
import { SHELTER_NEEDS } from '../../catalogue/need/support-need.js';
import type { ShelterNeed } from '../../catalogue/need/support-need.js';
import { ArrivalHourView } from '../arrival-time/arrival-time.dto.js';
import { LIVE_STATES } from './support-case.js';
import type { LiveState } from './support-case.js';
import { ARRIVAL_TIME_REPLIES } from './offer-view.js';
import type { ArrivalTimeReply } from './offer-view.js';
import { REQUEST_STATUSES } from './request-status.js';
import type { RequestStatus } from './request-status.js';

export class SupportRequestPageDto extends PageQuery {
  /** Lists only requests that still await a reply. */
  @QueryFlag() open?: boolean;
  /** Partners only: requests whose person is on the way to them or should have arrived, ordered by arrival time. */
  @QueryFlag() arriving?: boolean;
  /** Partners only: arrivals that are booked for today or later and are not yet under `arriving`, ordered by arrival time. */
  @QueryFlag() booked?: boolean;
  /**
   * Partners only: `false` leaves out provisional and paused requests that the partner has not confirmed. With `open`, this gives its to-do
   * list.
   */
  @QueryFlag() provisional?: boolean;
  /** Authorities and monitors only: `true` lists only the current amendment of each return. */
  @QueryFlag() current?: boolean;
  /** Lists the requests of one case. A partner finds only the requests for which it has confirmed support. */
  @Uuid(OPTIONAL) caseRef?: string;
}

export class WhoseRequestDto {
  /**
   * The partner whose view is returned, for a liaison who speaks for several partners in one case. The default is the lead partner,
   * otherwise any of them.
   */
  @Uuid(OPTIONAL) partnerId?: string;
}

class LabelledServiceDto {
  @ApiProperty({ enum: SERVICE_CODES }) code!: ServiceCode;
  @ApiProperty() title!: string;
  /** Requested as a precaution: the need is not assessed yet. */
  @ApiPropertyOptional() unassessed?: boolean;
  /** Authorities and monitors only: the facts that require the service. */
  @ApiPropertyOptional({ isArray: true, type: String }) reasons?: string[];
}

class SpanDto {
  @ApiProperty({ format: 'date' }) from!: string;
  @ApiProperty({ format: 'date' }) to!: string;
}

class WindowDto {
  @ApiProperty({ format: 'date' }) earliest!: string;
  @ApiProperty({ format: 'date' }) latest!: string;
}

class FundingDto {
  @ApiProperty() payer!: string;
  @ApiProperty({ example: 'EUR' }) currency!: string;
  /** The ceiling for all services of the case together. */
  @ApiProperty() most!: number;
  /** The number of months after arrival for which costs are paid. */
  @ApiProperty() months!: number;
  @ApiProperty() paidWithinDays!: number;
}

export class NoteDto {
  @ApiProperty({ format: 'uuid' }) noteId!: string;
  @ApiProperty({ enum: ['question', 'counter-offer'] }) kind!: string;
  @ApiProperty({ nullable: true, type: String }) question!: string | null;
  @ApiProperty({ format: 'date', nullable: true, type: String }) coversFrom!: string | null;
  @ApiProperty({ format: 'date', nullable: true, type: String }) coversTo!: string | null;
  @ApiProperty({ nullable: true, type: Number }) persons!: number | null;
  @ApiProperty({ format: 'date-time' }) askedAt!: string;
  @ApiProperty({ nullable: true, type: String }) answer!: string | null;
}

class DoubtDto {
  @ApiProperty({ enum: SERVICE_CODES, isArray: true }) services!: ServiceCode[];
  /** Send this token with the reaffirmation or call-back that resolves the doubt. Every further doubt changes it. */
  @ApiProperty() seen!: string;
}

/** The partner's own confirmation. */
class OwnConfirmationDto {
  @ApiProperty({ format: 'uuid' }) confirmationId!: string;
  @ApiProperty({ enum: SERVICE_CODES, isArray: true }) services!: ServiceCode[];
  @ApiProperty({ format: 'date' }) coversFrom!: string;
  @ApiProperty({ format: 'date' }) coversTo!: string;
  @ApiProperty() lead!: boolean;
  /**
   * `moved`: the confirmation was given for other dates, and its places are reserved for the new dates until the partner reaffirms.
   * `staying`: the confirmation has ended, and the partner looks after the person until another partner leads.
   */
  @ApiProperty({ enum: [...LIVE_STATES, 'staying'] }) state!: LiveState | 'staying';
  @ApiProperty({ format: 'date-time' }) validUntil!: string;
  /** The time at which the confirmation lapses unless it is reaffirmed. */
  @ApiProperty({ format: 'date-time', nullable: true, type: String }) reaffirmBy!: string | null;
  /** Whether the confirmation awaits a reaffirmation, because its places, the arrival day or the person's details have changed. */
  @ApiProperty() inDoubt!: boolean;
  /** The doubt about this confirmation and the partner's other confirmations in the case. */
  @ApiProperty({ nullable: true, type: DoubtDto }) doubt!: DoubtDto | null;
  /** The caseworker who looks after the person. `alternate` stands in when they are away. */
  @ApiProperty({ nullable: true, type: String }) caseworker!: string | null;
  @ApiProperty({ nullable: true, type: String }) alternate!: string | null;
  @ApiProperty({ enum: SUPPORT_CONDITIONS, isArray: true }) conditions!: SupportCondition[];
  /** Who at the partner gave a relayed confirmation. Set only while it awaits the call-back. */
  @ApiProperty({ nullable: true, type: String }) saidBy!: string | null;
}

/** The former value of each field that changed. */
class PreviousTermsDto {
  @ApiPropertyOptional({ nullable: true, type: String }) region?: string | null;
  @ApiPropertyOptional({ nullable: true, type: SpanDto }) plannedWeeks?: SpanDto | null;
  @ApiPropertyOptional({ enum: ['adult', 'child', 'unknown'] }) ageBand?: string;
  @ApiPropertyOptional() gender?: string;
  @ApiPropertyOptional({ isArray: true, type: String }) languages?: string[];
  @ApiPropertyOptional({ isArray: true, type: String }) accessibility?: string[];
  @ApiPropertyOptional({ isArray: true, type: String }) excludedPlaces?: string[];
  @ApiPropertyOptional({ nullable: true, type: FundingDto }) funding?: FundingDto | null;
}

class RequestChangesDto {
  @ApiProperty({ type: PreviousTermsDto }) previous!: PreviousTermsDto;
  @ApiProperty({ enum: SERVICE_CODES, isArray: true }) addedServices!: ServiceCode[];
  @ApiProperty({ enum: SERVICE_CODES, isArray: true }) removedServices!: ServiceCode[];
}

class HostTermsDto {
  /** Whether a reply is due within four hours. */
  @ApiProperty() urgent!: boolean;
  @ApiPropertyOptional({ description: 'An emergency bed, needed from tonight' }) emergency?: boolean;
}

class BookedArrivalDto {
  @ApiProperty({ format: 'date-time' }) arrivesAt!: string;
  /** IANA name of the time zone at the place of arrival. */
  @ApiProperty({ nullable: true, type: String }) timeZone!: string | null;
}

class ConfirmedByDto {
  @ApiProperty() partnerName!: string;
  @ApiProperty({ enum: SERVICE_CODES, isArray: true }) services!: readonly ServiceCode[];
}

export class SentRequestDto {
  /** The id of the current amendment. */
  @ApiProperty({ format: 'uuid' }) supportRequestId!: string;
  @ApiProperty({ example: 'SR-000123' }) number!: string;
  @ApiProperty() provisional!: boolean;
}

/** A request as a partner sees it (docs/concepts/support.md). Optional fields appear once the partner has confirmed. */
export class OfferedRequestDto {
  @ApiProperty({ format: 'uuid' }) supportRequestId!: string;
  /** The request number, which amendments keep. Only a change of destination country assigns a new number. */
  @ApiProperty({ example: 'SR-000123' }) number!: string;
  /** Whether needs are still being assessed. The request can be confirmed, but `answerBy` does not apply yet. */
  @ApiProperty() provisional!: boolean;
  /**
   * Whether the request is on hold. `answerBy` then does not apply, and the partner can only decline or withdraw. Confirmations remain
   * valid.
   */
  @ApiProperty() paused!: boolean;
  /** Authorities and monitors only: whether any partner knew of the request before its pause. */
  @ApiPropertyOptional() isPauseShown?: boolean;
  /** Partners only: what has changed since the partner was last sent the request or confirmed it. Null if nothing has changed. */
  @ApiPropertyOptional({ nullable: true, type: RequestChangesDto }) changes?: RequestChangesDto | null;
  /**
   * Authorities and monitors only: when the provisional request or its pending changes will be sent to partners. Null if nothing is
   * pending.
   */
  @ApiPropertyOptional({ format: 'date-time', nullable: true, type: String }) notifyAt?: string | null;
  /** Present if the person is already in the country, and is not returning. `plannedWeeks` is then the exact period of service. */
  @ApiPropertyOptional({ type: HostTermsDto }) host?: HostTermsDto;
  @ApiProperty() version!: number;
  @ApiProperty({ enum: ['open', 'silent', 'confirmed'] }) state!: string;
  @ApiProperty({ format: 'date-time' }) offeredAt!: string;
  @ApiProperty({ format: 'date-time' }) answerBy!: string;
  @ApiProperty({ format: 'uuid' }) partnerId!: string;
  /** The name of the partner that is asked, since a liaison speaks for several. */
  @ApiProperty() partnerName!: string;
  @ApiProperty({ nullable: true, type: String }) country!: string | null;
  @ApiProperty({ nullable: true, type: String }) region!: string | null;
  @ApiProperty({ nullable: true, type: SpanDto }) plannedWeeks!: SpanDto | null;
  @ApiProperty({ enum: ['adult', 'child', 'unknown'] }) ageBand!: string;
  @ApiPropertyOptional() gender?: string;
  /** Partners only: children who travel with the person. */
  @ApiPropertyOptional() accompanyingChildren?: number;
  @ApiProperty({ isArray: true, type: String }) languages!: string[];
  @ApiProperty({ isArray: true, type: LabelledServiceDto }) services!: LabelledServiceDto[];
  @ApiProperty({ isArray: true, type: String }) accessibility!: string[];
  @ApiProperty({ isArray: true, type: String }) excludedPlaces!: string[];
  /** The funding terms as they were when the offer was made. Null if the authority has set none. */
  @ApiProperty({ nullable: true, type: FundingDto }) funding!: FundingDto | null;
  /** Questions and counter-offers of this partner, with their answers. */
  @ApiProperty({ isArray: true, type: NoteDto }) notes!: NoteDto[];
  @ApiPropertyOptional({ format: 'uuid' }) caseRef?: string;
  @ApiPropertyOptional({ type: () => OwnConfirmationDto }) confirmation?: OwnConfirmationDto;
  /** The services in all of this partner's confirmations. */
  @ApiPropertyOptional({ enum: SERVICE_CODES, isArray: true }) confirmedServices?: ServiceCode[];
  /** The services that this partner left out or declined, and that nobody provides yet. It can still confirm them. */
  @ApiPropertyOptional({ enum: SERVICE_CODES, isArray: true }) remainingServices?: ServiceCode[];
  @ApiPropertyOptional({ nullable: true, type: WindowDto }) plannedDates?: WindowDto | null;
  @ApiPropertyOptional({ format: 'date-time', nullable: true, type: String }) scheduledArrivalAt?: string | null;
  /** Whether the person is on the way or has arrived. Danger is then reported as a concern, and it is too late to stop the return. */
  @ApiPropertyOptional() hasLeft?: boolean;
  /**
   * This partner expected the person, but the journey is recorded as cancelled. If it has met the person, it reports the arrival anyway
   * (AL-16).
   */
  @ApiPropertyOptional() arrivalCalledOff?: boolean;
  /** Present while this partner's last report says that the person did not arrive, or is not in its care. */
  @ApiPropertyOptional() hasOpenReport?: boolean;
  /** Whether this partner has confirmed the arrival and can still retract it if that was a mistake. */
  @ApiPropertyOptional() arrivalRetractable?: boolean;
  /** The safety plan's services that the arrival report asks about. Shown to the partner who expects the person. */
  @ApiPropertyOptional({ enum: SERVICE_CODES, enumName: 'ServiceCode', isArray: true }) safetyMeasures?: readonly ServiceCode[];
  /** Whether travel is suspended until the return is approved again. `arrivalHour` is then null. Always false while `paused`. */
  @ApiPropertyOptional() travelSuspended?: boolean;
  /**
   * For the lead partner: the arrival time that it must accept, and its reply. This applies to a changed time, and to the first time if
   * there are conditions.
   */
  @ApiPropertyOptional({ nullable: true, type: ArrivalHourView }) arrivalHour?: ArrivalHourView | null;
  /** The booked arrival. It is shown to the lead and the receiving partner, after approval and with the person's consent (CN-02). */
  @ApiPropertyOptional({ nullable: true, type: BookedArrivalDto }) bookedArrival?: BookedArrivalDto | null;
  /** Partners only: the authority that asks; null for assistance in the host country. */
  @ApiPropertyOptional({ nullable: true, type: String }) authorityName?: string | null;
  /** Partners only: the number to call about an arrival or an emergency; null if the installation has set none. */
  @ApiPropertyOptional({ nullable: true, type: String }) contactPhone?: string | null;
  @ApiPropertyOptional() dependants?: number;
  /** This partner expects a child who needs a guardian (SV-13). Until that guardian has taken over, report `handoverAccepted: false`. */
  @ApiPropertyOptional() toGuardian?: boolean;
  @ApiPropertyOptional({ enum: SERVICE_CODES, isArray: true }) treatmentNeeds?: ServiceCode[];
  /** Only for a partner that confirmed housing: what the place must offer besides a bed. It never says why. */
  @ApiPropertyOptional({ enum: SHELTER_NEEDS, isArray: true }) shelterNeeds?: ShelterNeed[];
}

export class SupportRequestPage {
  @ApiProperty({ isArray: true, type: OfferedRequestDto }) items!: readonly object[];
  /** Absent on the last page. */
  @ApiPropertyOptional() nextCursor?: string;
  /** For an authority or monitor that names a `caseRef`: the status of the current amendment, if it is on this page. */
  @ApiPropertyOptional({ enum: REQUEST_STATUSES }) status?: RequestStatus;
  /** For an authority or monitor that names a `caseRef`: the confirmed services that await the partner's reaffirmation. */
  @ApiPropertyOptional({ enum: SERVICE_CODES, isArray: true }) servicesInDoubt?: readonly ServiceCode[];
  /** For an authority or monitor that names a `caseRef`: which partner has confirmed which services, the lead partner first. */
  @ApiPropertyOptional({ isArray: true, type: ConfirmedByDto }) confirmedBy?: readonly ConfirmedByDto[];
  /** For an authority or monitor that names a `caseRef`: the lead partner's reply to the arrival time. Null if it is not being asked. */
  @ApiPropertyOptional({ enum: ARRIVAL_TIME_REPLIES, nullable: true }) arrivalTime?: ArrivalTimeReply | null;
}

export class CasesInDoubtDto {
  @ApiProperty({ type: [String], format: 'uuid' }) caseRefs!: readonly string[];
}
