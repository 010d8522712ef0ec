import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import {
  AGE_GROUPS,
  FACTS,
  REFERRAL_CONSENT_ANSWERS,
  REFERRAL_EXPLOITATION_TYPES,
  SCREENING_INDICATORS,
  SCREENING_RESULTS,
  URGENCIES,
} from '@safeguard/contracts';
import type { AgeGroup, ReferralConsentAnswer, ReferralExploitationType, ScreeningAnswers, Urgency } from '@safeguard/contracts';
import {
  Countries,
  Country,
  Field,
  Flag,
  Instant,
  OneOf,
  OPTIONAL,
  PageQuery,
  Part,
  Parts,
  Pattern,
  QueryFlag,
  Region,
  SomeOf,
  Text,
  Uuid,
  WholeNumber,
} from '@safeguard/platform';
import { IsObject, Matches } from 'class-validator';
import { NAME_KINDS } from '../../vault/identity-vault/encrypted-values.js';
import type { Identity } from '../../vault/identity-vault/encrypted-values.js';
import { EmergencyBedDto } from '../assistance/emergency-bed.dto.js';
import { ReasonsText } from '../fields.dto.js';
import { TRAFFICKING_STAGES } from '../record/file-kinds.js';

const Language = (options = {}): PropertyDecorator =>
  Field(options, { type: String, example: 'vi' }, Matches(/^[a-z]{2,3}(-[A-Za-z0-9]{2,8}){0,2}$/));

const DraftVersion = (): PropertyDecorator =>
  Text(64, { optional: true, description: 'The version of the draft that you read. The request fails if it was saved again since' });

/* `readDetails` checks identity and screening. The classes that end in Body only document them. */
export class ReferralNameBody {
  @ApiPropertyOptional({ enum: NAME_KINDS }) kind?: string;
  @ApiPropertyOptional() given?: string;
  @ApiPropertyOptional() family?: string;
  @ApiPropertyOptional() full?: string;
}

export class ReferralNumberBody {
  @ApiProperty({ example: 'passport' }) kind!: string;
  @ApiProperty() number!: string;
  @ApiPropertyOptional() country?: string;
  @ApiPropertyOptional({ format: 'date' }) validUntil?: string;
}

export class ReferralContactBody {
  @ApiPropertyOptional({ type: [String] }) emails?: readonly string[];
  @ApiPropertyOptional({ type: [String] }) phones?: readonly string[];
  @ApiPropertyOptional() address?: string;
  @ApiPropertyOptional({ description: 'How to reach the person without putting them in danger' }) safeWay?: string;
}

export class ReferralIdentityBody {
  @ApiPropertyOptional({ type: [ReferralNameBody] }) names?: readonly ReferralNameBody[];
  @ApiPropertyOptional({ description: 'YYYY, YYYY-MM or YYYY-MM-DD' }) birthDate?: string;
  @ApiPropertyOptional() birthPlace?: string;
  @ApiPropertyOptional({ type: [ReferralNumberBody] }) numbers?: readonly ReferralNumberBody[];
  @ApiPropertyOptional({ type: [ReferralNumberBody] }) documents?: readonly ReferralNumberBody[];
  @ApiPropertyOptional() contact?: ReferralContactBody;
  /** Whether the identity is in doubt. */
  @ApiPropertyOptional() inDoubt?: boolean;
}

export class ReferralPlaceDto {
  @Country({ example: 'VN' }) country!: string;
  @Region({ optional: true, example: 'VN-22' }) region?: string;
  @OneOf(TRAFFICKING_STAGES) stage!: (typeof TRAFFICKING_STAGES)[number];
}

export class ReferralRightsDto {
  /** The version of the rights sheet that the person was given. */
  @Pattern(/^[\w.-]{1,20}$/, { example: '1' }) sheetVersion!: string;
  @Language() language!: string;
  /** Whether the person understood their rights. */
  @Flag() understood!: boolean;
}

export class ReferralScreeningBody {}
for (const indicator of SCREENING_INDICATORS)
  ApiPropertyOptional({ type: String, enum: ['yes', 'no', 'unknown'] })(ReferralScreeningBody.prototype, indicator);

/** A field that is left out is unknown. */
export class ReferralDetailsDto {
  @Field(
    { optional: true, description: 'Name or alias, birth date, safe contact and documents' },
    { type: ReferralIdentityBody },
    IsObject(),
  )
  identity?: Identity;

  @OneOf(FACTS.gender.values, OPTIONAL) gender?: (typeof FACTS.gender.values)[number];

  @Countries(10, { optional: true, example: ['VN'] }) nationalities?: string[];

  @Language(OPTIONAL) language?: string;
  @Flag(OPTIONAL) interpreterNeeded?: boolean;
  @SomeOf(REFERRAL_EXPLOITATION_TYPES, OPTIONAL) exploitationTypes?: ReferralExploitationType[];
  @SomeOf(URGENCIES, { optional: true, description: 'An empty list means that nothing is urgent' }) urgency?: Urgency[];
  @WholeNumber(0, 30, OPTIONAL) dependants?: number;
  /** Where the person was recruited, transported or exploited. */
  @Parts(ReferralPlaceDto, 20, OPTIONAL) places?: ReferralPlaceDto[];
  /** The answer for each indicator of trafficking. */
  @Field(OPTIONAL, { type: ReferralScreeningBody }, IsObject()) screening?: ScreeningAnswers;
}

export class ReferralFormDto extends ReferralDetailsDto {
  @Instant({ description: 'When the referrer met the person' }) encounteredAt!: string;

  @Instant({
    optional: true,
    description: 'When a referral that is entered later was really made. Deadlines count from it; now if left out',
  })
  referredAt?: string;

  @OneOf(AGE_GROUPS) ageGroup!: AgeGroup;

  @OneOf(REFERRAL_CONSENT_ANSWERS, { description: 'If an adult refuses, only an anonymous notification is kept. It cannot stop a return' })
  consent!: ReferralConsentAnswer;

  @ReasonsText({ optional: true, description: 'Required if the person is unable to decide' }) unableReasons?: string;
  @Part(ReferralRightsDto, { optional: true, description: 'The rights sheet that was explained' }) rights?: ReferralRightsDto;
  @Text(8000, { optional: true, description: 'Stored encrypted. Name no suspects' }) summary?: string;

  @Flag({
    optional: true,
    description:
      'CN-09: trafficking and criminal-case facts may go to a planned return. For a child or an adult unable to decide, only a wish',
  })
  shareWithReturn?: boolean;

  @Part(EmergencyBedDto, { optional: true, description: 'Asks partners at once for a bed. You do not learn who provides it' })
  emergencyBed?: EmergencyBedDto;

  @Text(40, { optional: true, description: 'Required where the installation has several mechanisms' }) mechanism?: string;
  @Uuid({ optional: true, description: 'The draft to delete on submission' }) draftId?: string;
  @DraftVersion() draftVersion?: string;
}

export class ReferralReceiptView {
  @ApiProperty({ enum: ['referral', 'anonymous'] }) kind!: 'referral' | 'anonymous';
  @ApiProperty({ type: String, format: 'uuid', nullable: true }) referralId!: string | null;
  @ApiProperty({ type: String, nullable: true, example: 'N-4821-0937-5512' }) number!: string | null;
  @ApiProperty() mechanism!: string;
  @ApiProperty({ format: 'date-time' }) submittedAt!: string;
  @ApiProperty({ enum: SCREENING_RESULTS, description: 'A hint that never refuses a referral' }) screeningResult!: string;

  @ApiPropertyOptional({
    description: '`shareWithReturn` was kept as a wish. Nothing is shared until a guardian, lawyer or counsellor records CN-09',
  })
  sharingAwaitsConsent?: boolean;

  @ApiProperty({ description: 'At least one indicator was answered with yes or no' }) isScreened!: boolean;
  @ApiProperty({ description: 'The form asked for an emergency bed' }) isBedRequested!: boolean;
  @ApiProperty({ type: String, nullable: true, description: 'The person’s language, as on the form' }) language!: string | null;
  @ApiPropertyOptional({ type: String, nullable: true, description: 'As on the form. Only in a list with `names`' }) name?: string | null;
}

export class ReferralReceiptQuery extends PageQuery {
  @QueryFlag({ description: 'Adds the names on your forms, and logs an access to each' }) names?: boolean;
}

export class ReferralReceiptListView {
  @ApiProperty({ type: [ReferralReceiptView], description: 'Newest first' }) items!: readonly ReferralReceiptView[];
  @ApiProperty({ type: String, nullable: true }) nextCursor!: string | null;
}

export class SubmittedReferralView extends ReferralReceiptView {
  @ApiProperty({ type: ReferralFormDto, description: 'As you submitted it. Later changes to the file are not shown' }) form!: object;
}

export class ReferralDraftDto {
  @Field(
    { description: 'Any part of the referral form. It is checked on submission' },
    { type: Object, additionalProperties: true },
    IsObject(),
  )
  form!: object;
}

export class ChangedReferralDraftDto extends ReferralDraftDto {
  @DraftVersion() draftVersion?: string;
}

export class SavedReferralDraftView {
  @ApiProperty({ format: 'uuid' }) draftId!: string;
  @ApiProperty({ description: 'Changes with every save' }) draftVersion!: string;
  @ApiProperty({ format: 'date-time' }) savedAt!: string;
  @ApiProperty({ format: 'date-time', description: 'It is deleted then, unless it is saved again' }) keptUntil!: string;
}

export class ReferralDraftView extends SavedReferralDraftView {
  @ApiProperty({ type: 'object', additionalProperties: true }) form!: object;
}

export class ReferralDraftListView {
  @ApiProperty({ type: [ReferralDraftView], description: 'Your own, last saved first' }) items!: readonly ReferralDraftView[];
}
