import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import {
  AGE_GROUPS,
  FACTS,
  INVITED_AS,
  REFERRAL_CONSENT_ANSWERS,
  REFERRAL_CONSENT_CODES,
  REFERRAL_EXPLOITATION_TYPES,
  REFERRAL_ROLES,
  REFERRAL_STATES,
  REFERRER_KINDS,
  SCREENING_RESULTS,
  URGENCIES,
} from '@safeguard/contracts';
import type { ReferralState } from '@safeguard/contracts';
import { OneOf, PageQuery, QueryFlag, Text } from '@safeguard/platform';
import { RIGHTS } from '@safeguard/identity';
import { AccountInRoleDto } from '../access/referral-access.dto.js';
import { EmergencyBedView } from '../assistance/emergency-bed.dto.js';
import {
  ReferralContactBody,
  ReferralIdentityBody,
  ReferralPlaceDto,
  ReferralRightsDto,
  ReferralScreeningBody,
} from '../form/referral-form.dto.js';
import { CHALLENGE_STATUSES } from '../identification/challenge.js';
import { CHALLENGE_TYPES } from '../identification/identification-kinds.js';
import { PERMIT_STATUSES } from '../identification/permit.js';
import { REFLECTION_STATUSES } from '../identification/reflection.js';
import { IDENTIFICATION_STATUSES, STEP_STATUSES } from '../identification/steps.js';
import { MechanismView } from '../mechanism/mechanism.dto.js';
import { RECORD_KINDS } from '../record/record-kinds.js';
import { ASYLUM_STATUSES } from '../welfare/welfare-kinds.js';

const TEXT_OR_NULL = { type: String, nullable: true } as const;
const INSTANT_OR_NULL = { ...TEXT_OR_NULL, format: 'date-time' } as const;
const DAY_OR_NULL = { ...TEXT_OR_NULL, format: 'date' } as const;
const ID_OR_NULL = { ...TEXT_OR_NULL, format: 'uuid' } as const;
const HELD = { type: Boolean, description: 'Present while it stays open because of `unconfirmedDates`' } as const;
const ANY_OBJECT = { type: 'object', additionalProperties: true } as const;

export class ReferralQueueQuery extends PageQuery {
  @OneOf(REFERRAL_STATES, { optional: true, description: 'Without it, every referral that is not closed' }) state?: ReferralState;
  @QueryFlag({ description: 'Adds names, and logs an access to each file. Monitors get none' }) names?: boolean;
}

export class ReferralSearchDto {
  @Text(200, { description: 'A referral number, a document number, two words of a name, or one with a birth date' }) text!: string;
}

class ReferralSummaryView {
  @ApiProperty({ format: 'uuid' }) referralId!: string;
  @ApiProperty({ example: 'N-4821-0937-5512' }) number!: string;
  @ApiProperty({ enum: REFERRAL_STATES }) state!: string;
  @ApiProperty({ format: 'date-time' }) referredAt!: string;
  @ApiProperty({ enum: REFERRER_KINDS }) referrerKind!: string;
  @ApiProperty({ ...TEXT_OR_NULL, description: 'The next work: a step, `guardian`, `review`, `notification` or `date-confirmation`' })
  dueFor!: string | null;
  @ApiProperty(INSTANT_OR_NULL) dueAt!: string | null;
  @ApiProperty() isOverdue!: boolean;
  @ApiProperty({ enum: URGENCIES, isArray: true, description: 'Those for which no help is recorded. Empty for monitors' })
  urgentNeeds!: readonly string[];
  @ApiProperty({ ...INSTANT_OR_NULL, description: 'Set while an urgent need waits for help' }) urgentSince!: string | null;
}

export class ListedReferralView extends ReferralSummaryView {
  @ApiProperty() mechanism!: string;
  @ApiProperty({ description: 'The person left on a linked return without clearance. Always false for counsellors' }) wasRemoved!: boolean;
  @ApiProperty({ description: 'Also where the age is in doubt' }) isChild!: boolean;
  @ApiProperty({ enum: URGENCIES, isArray: true }) urgency!: readonly string[];
  @ApiProperty({ ...TEXT_OR_NULL, description: 'null unless asked for and known' }) name!: string | null;
}

export class ReferralListView {
  @ApiProperty({ type: [ListedReferralView], description: 'Urgent needs first, then by deadline' }) items!: readonly ListedReferralView[];
  @ApiProperty(TEXT_OR_NULL) nextCursor!: string | null;
}

class StatedContactView {
  @ApiProperty({ format: 'uuid' }) referralId!: string;
  @ApiProperty({ type: ReferralContactBody }) contact!: object;
}

export class ReferredPersonView {
  @ApiProperty({ type: ReferralIdentityBody, nullable: true }) identity!: object | null;

  @ApiProperty({
    type: [StatedContactView],
    description: 'Set while joined referrals give different contacts. `identity` has none until a correction states one',
  })
  differingContacts!: readonly StatedContactView[];

  @ApiProperty({ format: 'date-time' }) encounteredAt!: string;
  @ApiProperty({ enum: AGE_GROUPS }) ageGroup!: string;
  @ApiProperty({ enum: REFERRAL_CONSENT_ANSWERS, description: 'As answered on the form' }) consent!: string;
  @ApiProperty({ ...TEXT_OR_NULL, enum: FACTS.gender.values }) gender!: string | null;
  @ApiProperty({ type: [String] }) nationalities!: readonly string[];
  @ApiProperty(TEXT_OR_NULL) language!: string | null;
  @ApiProperty({ type: Boolean, nullable: true }) interpreterNeeded!: boolean | null;
  @ApiProperty({ enum: REFERRAL_EXPLOITATION_TYPES, isArray: true }) exploitationTypes!: readonly string[];
  @ApiProperty({ type: [ReferralPlaceDto] }) places!: readonly object[];
  @ApiProperty({ type: Number, nullable: true }) dependants!: number | null;
  @ApiProperty({ enum: URGENCIES, isArray: true, nullable: true }) urgency!: readonly string[] | null;
  @ApiProperty({ type: ReferralRightsDto, nullable: true }) rights!: object | null;
  @ApiProperty({ type: ReferralScreeningBody }) screening!: object;
  @ApiProperty({ enum: SCREENING_RESULTS }) screeningResult!: string;
  @ApiProperty(TEXT_OR_NULL) summary!: string | null;
  @ApiProperty({ ...TEXT_OR_NULL, enum: ASYLUM_STATUSES }) asylum!: string | null;
  @ApiProperty() isMissing!: boolean;
  @ApiProperty({ description: 'Referred as unable to decide, and no assessment (EV-32) is recorded yet' })
  awaitsCapacityAssessment!: boolean;

  @ApiPropertyOptional({ type: Boolean, description: 'The wish of a child or of an adult unable to decide. It is not consent (CN-09)' })
  shareWithReturn?: boolean | undefined;
}

export class ReferralStepView {
  @ApiProperty() id!: string;
  @ApiProperty({ enum: STEP_STATUSES }) status!: string;
  @ApiProperty(INSTANT_OR_NULL) notBefore!: string | null;
  @ApiProperty(INSTANT_OR_NULL) dueAt!: string | null;
  @ApiProperty() isOverdue!: boolean;
  @ApiProperty(ID_OR_NULL) decisionId!: string | null;
  @ApiProperty(INSTANT_OR_NULL) decidedAt!: string | null;
  @ApiProperty(DAY_OR_NULL) notifiedOn!: string | null;
  @ApiProperty({ type: [String], description: 'The bodies that may still decide' }) decidableBy!: readonly string[];
  @ApiProperty({ type: [String] }) missingOpinions!: readonly string[];
  @ApiProperty() lacksCooperation!: boolean;
}

class ReferralReflectionView {
  @ApiProperty({ enum: REFLECTION_STATUSES }) status!: string;
  @ApiProperty({ ...DAY_OR_NULL, description: 'The earliest day on which it can end' }) minimumThrough!: string | null;
  @ApiProperty({ ...DAY_OR_NULL, description: 'Its last day; null while it waits for a decision' }) through!: string | null;
  @ApiPropertyOptional(HELD) awaitsConfirmation?: boolean;
}

class ReferralPermitView {
  @ApiProperty({ enum: PERMIT_STATUSES }) status!: string;
  @ApiProperty(DAY_OR_NULL) validUntil!: string | null;
}

class ReferralReviewWindowView {
  @ApiProperty({ format: 'uuid', description: 'The refusal or dismissed review that it follows' }) recordId!: string;
  @ApiProperty({ ...DAY_OR_NULL, description: 'null until the person is notified' }) through!: string | null;
  @ApiProperty() isOpen!: boolean;
  @ApiPropertyOptional(HELD) awaitsConfirmation?: boolean;
}

class ReferralRefusalView {
  @ApiProperty() step!: string;
  @ApiProperty({ description: 'It refuses the status of a victim, and not only its own step' }) isOfStatus!: boolean;
  @ApiProperty() reviewWindow!: ReferralReviewWindowView;
  @ApiProperty({ ...ID_OR_NULL, description: 'The pending review' }) reviewId!: string | null;
}

class PendingChallengeView {
  @ApiProperty({ format: 'uuid' }) challengeId!: string;
  @ApiProperty({ enum: CHALLENGE_TYPES }) type!: string;
  @ApiProperty({ format: 'date-time' }) lodgedAt!: string;
}

class ReferralConsentView {
  @ApiProperty({ enum: REFERRAL_CONSENT_CODES }) code!: string;
  @ApiProperty(TEXT_OR_NULL) recipient!: string | null;
  @ApiProperty({ description: 'Also false once consent to the referral (CN-08) is withdrawn' }) given!: boolean;
  @ApiProperty({ format: 'date-time' }) recordedAt!: string;
}

export class ValueToAssignView {
  @ApiProperty({ format: 'uuid' }) recordId!: string;
  @ApiProperty() valueIndex!: number;
  @ApiProperty({ ...ANY_OBJECT, description: 'As in the record, with only this value' }) facts!: object;
  @ApiProperty({ ...ANY_OBJECT, description: 'As in the record, with only this value' }) content!: object;
}

export class ReferralRecordView {
  @ApiProperty({ format: 'uuid' }) recordId!: string;
  @ApiProperty({ enum: Object.keys(RECORD_KINDS) }) kind!: string;
  @ApiProperty({ ...ANY_OBJECT, description: 'The codes and dates that were sent' }) facts!: object;
  @ApiProperty({ ...ANY_OBJECT, nullable: true, description: 'Names and free text; null if you may not read them' }) content!:
    | object
    | null;
  @ApiProperty() recordedBy!: string;
  @ApiProperty() organisation!: string;
  @ApiProperty() role!: string;
  @ApiProperty({ format: 'date-time' }) happenedAt!: string;
  @ApiProperty({ format: 'date-time' }) recordedAt!: string;
  @ApiProperty({ description: 'A referral, decision or notification entered more than a day after its date' }) isEnteredLater!: boolean;
  @ApiProperty({ description: 'It no longer counts' }) isRetracted!: boolean;
  @ApiProperty({ description: 'It no longer counts because a joined referral protects the person more' }) isOutweighed!: boolean;

  @ApiPropertyOptional({
    format: 'date-time',
    description: 'Of a refusal: when a challenge, a reopening or another body’s positive decision set it aside',
  })
  setAsideAt?: string;

  @ApiProperty({ ...ID_OR_NULL, description: 'The joined referral on which it was recorded' }) joinedFrom!: string | null;
  @ApiProperty() mayRetract!: boolean;

  @ApiPropertyOptional({ type: [String], description: 'Of a join: the records made since, which its retraction must list in `owners`' })
  recordsToAssign?: readonly string[];

  @ApiPropertyOptional({
    type: [ValueToAssignView],
    description: 'Of a join: the values of each of those records that corrected several. Each value needs its own entry in `owners`',
  })
  valuesToAssign?: readonly ValueToAssignView[];
}

class ReferralAccessView {
  @ApiProperty() userId!: string;
  @ApiProperty({ enum: INVITED_AS }) role!: string;
  @ApiProperty({ format: 'date-time' }) grantedAt!: string;
}

class OpenAnswerLinkView {
  @ApiProperty({ format: 'uuid', description: 'Retract this record to revoke the link' }) recordId!: string;
  @ApiProperty() step!: string;
  @ApiProperty() body!: string;
  @ApiProperty({ enum: ['decision', 'opinion'] }) asks!: string;
  @ApiProperty({ format: 'date-time' }) validUntil!: string;
  @ApiProperty({ description: 'Below the public address. Send it to the body' }) path!: string;
}

export class SimilarReferralView {
  @ApiProperty({ format: 'uuid' }) referralId!: string;
  @ApiProperty() number!: string;
  @ApiProperty({ enum: REFERRAL_STATES }) state!: string;
  @ApiProperty({ format: 'date-time' }) referredAt!: string;
  @ApiProperty({ enum: ['strong', 'weak'] }) strength!: string;
  @ApiProperty({ type: [AccountInRoleDto], description: 'Who is invited to it' }) access!: readonly AccountInRoleDto[];
}

export class ReferralView extends ReferralSummaryView {
  @ApiProperty({ description: 'For `If-Match`. It counts the records that you may read' }) revision!: number;
  @ApiProperty({ enum: REFERRAL_ROLES, isArray: true, description: 'Your roles on this file' }) roles!: readonly string[];
  /** What your roles on this file allow. */
  @ApiProperty({ enum: RIGHTS, enumName: 'Right', isArray: true }) rights!: readonly string[];
  /** The kinds of record that your roles on this file may add. */
  @ApiProperty({ enum: Object.keys(RECORD_KINDS), isArray: true }) addableKinds!: readonly string[];
  @ApiProperty({ description: 'The organisation that keeps the file' }) keeper!: string;
  @ApiProperty({ description: 'As it was when the person was referred' }) mechanism!: MechanismView;
  @ApiProperty({ ...TEXT_OR_NULL, description: 'null for monitors' }) referrerOrganisation!: string | null;
  @ApiProperty({ type: ReferredPersonView, nullable: true, description: 'null for monitors' }) person!: ReferredPersonView | null;
  @ApiProperty({ type: EmergencyBedView, nullable: true, description: 'While one is requested. null for monitors' })
  emergencyBed!: EmergencyBedView | null;

  @ApiProperty({ enum: IDENTIFICATION_STATUSES }) status!: string;
  @ApiProperty({ type: [ReferralStepView] }) steps!: readonly ReferralStepView[];
  @ApiProperty() reflection!: ReferralReflectionView;
  @ApiProperty() permit!: ReferralPermitView;
  @ApiProperty({ enum: CHALLENGE_STATUSES }) challenge!: string;
  @ApiProperty({ type: ReferralReviewWindowView, nullable: true }) reviewWindow!: ReferralReviewWindowView | null;
  @ApiProperty({ type: [ReferralRefusalView], description: 'Those in force. `reviewWindow` belongs to the first' })
  refusals!: readonly ReferralRefusalView[];

  @ApiProperty({
    type: [String],
    description: 'Late entries and date corrections. They end no period until a second identifier confirms them',
  })
  unconfirmedDates!: readonly string[];

  @ApiProperty({ type: [PendingChallengeView] }) pendingChallenges!: readonly PendingChallengeView[];
  @ApiProperty({ ...INSTANT_OR_NULL, description: 'Set while a child has no guardian' }) guardianDueAt!: string | null;
  @ApiProperty({
    type: [ReferralConsentView],
    description: 'The latest of each. Empty once joined to another file: read them in `attachedTo`',
  })
  consents!: readonly ReferralConsentView[];
  @ApiProperty({ type: [String], example: ['decision-pending', 'challenge-open', 'reflection-running'] }) closingBlocks!: readonly string[];
  @ApiProperty(INSTANT_OR_NULL) closedAt!: string | null;
  @ApiProperty(INSTANT_OR_NULL) eraseAt!: string | null;
  @ApiProperty({ ...ID_OR_NULL, description: 'The file that this referral was attached to' }) attachedTo!: string | null;
  @ApiProperty({ type: [ReferralRecordView], description: 'Those that you may read, oldest first' })
  records!: readonly ReferralRecordView[];
  @ApiProperty({ type: [ReferralAccessView], description: 'Who is invited. Empty for monitors' }) access!: readonly ReferralAccessView[];
  @ApiPropertyOptional({ type: [OpenAnswerLinkView], description: 'For the keeper’s identifiers' })
  answerLinks?: readonly OpenAnswerLinkView[];

  @ApiPropertyOptional({ type: [SimilarReferralView], description: 'For the keeper’s identifiers: files that may be of the same person' })
  similar?: readonly SimilarReferralView[];
}
