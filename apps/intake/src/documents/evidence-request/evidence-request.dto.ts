import { ApiProperty } from '@nestjs/swagger';
import { OneOf, OPTIONAL, Parts, Pattern, SomeOf, Text, Uuid } from '@safeguard/platform';
import { ArrayUnique, IsISO8601, Length, Matches } from 'class-validator';
import { IsMailAddress, LINKED_KINDS, LINKED_ROLES } from '@safeguard/contracts';
import type { LinkedKind, LinkedRole } from '@safeguard/contracts';
import { LANGUAGES } from '@safeguard/pages';
import type { Language } from '@safeguard/pages';
import { REQUEST_STATUSES } from './request-status.js';
import type { RequestStatus } from './request-status.js';

export class ConcernedPersonDto {
  @Uuid() personRef!: string;

  /**
   * A label by which the issuer recognises the person, such as their own file number or an appointment date. Give no more than they need.
   */
  @Text(80, { minLength: 2 })
  @Matches(/^[^\p{Cc}\u202A-\u202E\u2066-\u2069]*$/u)
  label!: string;
}

export class AskEvidenceDto {
  /**
   * The evidence kinds that the issuer is asked to provide. One session with a lawyer often covers EV-05, EV-09, EV-10, EV-11 and EV-27.
   * An interview (EV-36) is requested alone, and only at the address of a registered counselling organisation.
   */
  @SomeOf(LINKED_KINDS, { minItems: 1, maxItems: 12 }) kinds!: LinkedKind[];

  @OneOf(LINKED_ROLES) issuerRole!: LinkedRole;

  /**
   * The id of a task part (`GET …/tasks`). The page then also asks that part's questions, and each record's outcome is derived from the
   * answers.
   */
  @Text(80, { optional: true, example: 'legal-advice' }) part?: string;

  /** The directory partner that is asked, for the role `partner`. It becomes the record's `issuer.partnerId`. */
  @Uuid(OPTIONAL) partnerId?: string;

  @Parts(ConcernedPersonDto, 10, OPTIONAL)
  @ArrayUnique(({ personRef }: ConcernedPersonDto) => personRef)
  persons?: ConcernedPersonDto[];

  /** Words by which the issuer recognises their client, such as a first name and an appointment. Only the linked page shows them. */
  @Text(200, { optional: true }) note?: string;

  /** The number that the issuer can call, shown beside your name. Defaults to the number that you gave last. */
  @Pattern(/^\+?[0-9][0-9 ()/-]{4,30}$/, { optional: true, example: '+1 555 0100' }) phone?: string;

  /** The issuer's own work address, which receives the link and each reminder. Nobody else gets the link, not even the requester. */
  @ApiProperty({ format: 'email', maxLength: 254 }) @IsMailAddress() @Length(3, 254) email!: string;

  /** The language of the letter and its page. The issuer may choose another. */
  @OneOf(LANGUAGES) language!: Language;

  /** Day by which the record is needed, at most 90 days ahead. */
  @ApiProperty({ format: 'date' })
  @Matches(/^\d{4}-\d\d-\d\d$/)
  @IsISO8601({ strict: true })
  dueOn!: string;
}

export class AskedEvidenceDto {
  @ApiProperty({ format: 'uuid' }) requestId!: string;
  /** When the link that was sent expires. */
  @ApiProperty({ format: 'date-time' }) expiresAt!: string;
}

export class EvidenceRequestView {
  @ApiProperty({ format: 'uuid' }) requestId!: string;
  @ApiProperty({ enum: REQUEST_STATUSES }) status!: RequestStatus;
  /**
   * The request ended because a partner of the case was barred, suspended or in a conflict of interest. If that was not the partner asked,
   * send a new request.
   */
  @ApiProperty() partnerOut!: boolean;
  /**
   * The request ended when a user in this issuer role had their access revoked. If that user was not the issuer asked, send a new request.
   */
  @ApiProperty() shownOut!: boolean;
  /** The request came from an authority that held the case earlier. Its link accepts only an adverse finding, so send a new request. */
  @ApiProperty() handedOver!: boolean;
  @ApiProperty({ enum: LINKED_KINDS, isArray: true }) kinds!: readonly LinkedKind[];
  @ApiProperty({ enum: LINKED_ROLES }) issuerRole!: LinkedRole;
  @ApiProperty({ format: 'date-time' }) askedAt!: string;
  @ApiProperty({ format: 'date' }) dueOn!: string;
  @ApiProperty({ format: 'date-time' }) linkExpiresAt!: string;
  /** Links sent after the first. */
  @ApiProperty() reminders!: number;
  @ApiProperty({ type: [String] }) evidenceIds!: readonly string[];
  /** What the issuer added to their answer. Only officers read it. */
  @ApiProperty({ type: String, nullable: true }) remarks!: string | null;
}

export class EvidenceRequestsView {
  @ApiProperty({ type: [EvidenceRequestView] }) items!: readonly EvidenceRequestView[];
  /** The number that your next request shows, unless you give another. */
  @ApiProperty({ type: String, nullable: true }) ownPhone!: string | null;
}
