import { ApiProperty, ApiPropertyOptional, IntersectionType } from '@nestjs/swagger';
import {
  EVIDENCE_BASES,
  EVIDENCE_KIND_CODES,
  EVIDENCE_OUTCOMES,
  FACTS,
  ISSUER_ROLES,
  PURPOSES,
  RETURN_STATES,
  LANGUAGES,
  PROCEDURES,
} from '@safeguard/contracts';
import type { Language, Purpose, ReturnState } from '@safeguard/contracts';
import { CommaSeparated, Country, Day, OneOf, OPTIONAL, QueryFlag, Text, Uuids, WholeNumber } from '@safeguard/platform';
import { Transform, Type } from 'class-transformer';
import { ArrayMaxSize, IsIn, IsOptional, Matches, ValidateIf } from 'class-validator';
import { QUEUES, REPORT_OUTCOMES, REPORT_TABLES } from './list-selections.js';
import type { Queue, ReportOutcome, ReportTable } from './list-selections.js';

const COLUMNS = ['state', 'destination', 'travel', 'level', 'since', 'deadline'] as const;
const RETURN_BASES = FACTS.returnBasis.values;
const LIST_ORDERS = ['newest', 'due', ...COLUMNS, ...COLUMNS.map((column) => `-${column}` as const)] as const;

const usesReport = ({ reportFrom, reportTo, reportOutcome, reportTable }: ListQuery): boolean =>
  (reportFrom ?? reportTo ?? reportOutcome ?? reportTable) !== undefined;
const usesReportRow = ({ reportTable, reportRow }: ListQuery): boolean => (reportTable ?? reportRow) !== undefined;
const usesReference = ({ system, number }: ListQuery): boolean => system !== undefined || number !== undefined;

export class ListQuery {
  /** One state or several. */
  @ApiPropertyOptional({ enum: RETURN_STATES, isArray: true })
  @IsOptional()
  @Transform(({ value }: { value: unknown }) => (typeof value === 'string' ? value.split(',') : value))
  @ArrayMaxSize(RETURN_STATES.length)
  @IsIn(RETURN_STATES, { each: true })
  state?: ReturnState[];

  /** Only these cases, comma-separated. */
  @Uuids(50, OPTIONAL) @CommaSeparated() caseRefs?: string[];

  /** Country of destination. */
  @Country(OPTIONAL) country?: string;

  @OneOf(RETURN_BASES, OPTIONAL) returnBasis?: (typeof RETURN_BASES)[number];

  @OneOf(PROCEDURES, OPTIONAL) procedure?: (typeof PROCEDURES)[number];

  /** Whether the person or a companion is stated to be a child. */
  @QueryFlag() hasChild?: boolean;

  /** Whether the case is open. A refused case is open until the person is notified and any referral for protection has an outcome. */
  @QueryFlag() isOpen?: boolean;

  /**
   * User id of the responsible officer or deputy. Use `me` for the caller, or `nobody` for returns assigned to a program or an absent
   * officer.
   */
  @Text(200, OPTIONAL) responsible?: string;

  @Text(64, OPTIONAL) team?: string;

  /** Selects only returns that another user has signed first and that await the second signature (T-06). */
  @QueryFlag() awaitsSecondSignature?: boolean;

  /** Selects only returns whose travel window ends on or after this day. */
  @Day(OPTIONAL) travelFrom?: string;

  /** Selects only returns whose travel window begins on or before this day. */
  @Day(OPTIONAL) travelUntil?: string;

  /**
   * Selects returns that await the caller's `signature` or other `answer` as a senior officer, may be `leaving` within 14 days, or are
   * `overdue`. `refused` selects people who await notification or an outcome of protection. `unheard` selects
   * people whose arrival or latest follow-up is overdue, or who were not reached. `assessment` selects returns that need an assessor.
   */
  @OneOf(QUEUES, OPTIONAL) queue?: Queue;

  /** Together with `reportTo`, selects the cases that the authority's report counts for this period. Both days are included. */
  @Day({ when: usesReport }) reportFrom?: string;

  /** The last day of the period that begins on `reportFrom`. */
  @Day({ when: usesReport }) reportTo?: string;

  /** Narrows the report's cases to one outcome. */
  @OneOf(REPORT_OUTCOMES, OPTIONAL) reportOutcome?: ReportOutcome;

  /** Together with `reportRow`, narrows the report's cases to one row of one table. */
  @OneOf(REPORT_TABLES, { when: usesReportRow }) reportTable?: ReportTable;

  /** The row of `reportTable`, such as a safeguard's code. */
  @ApiPropertyOptional({ maxLength: 40, example: 'SG-01' })
  @ValidateIf(usesReportRow)
  @Matches(/^[\w-]{1,40}$/)
  reportRow?: string;

  /** A case reference, the beginning of a file number, two words of a name, or a document number. */
  @Text(120, { optional: true, minLength: 2 })
  @Matches(/^[^\p{Cc}]+$/u)
  q?: string;

  /** Together with `number`, selects the return with that file number. */
  @Text(64, { when: usesReference }) system?: string;

  /** The file number in `system`. */
  @Text(120, { when: usesReference }) number?: string;

  @OneOf(LIST_ORDERS, {
    optional: true,
    default: 'newest',
    description:
      "`due` groups returns by who must act: one of the caller's roles, then officers (if the caller is a senior officer), then " +
      'others, then nobody. Each group is sorted by due date, then by severity. The other values sort by one column, descending ' +
      'with `-`: `state` in the order of the process, `destination` by country code or by its name in `language`, `travel` by its ' +
      'first day, `level` by `knownLevel`, `deadline` by `dueOn`. Returns without a value come last.',
  })
  order?: (typeof LIST_ORDERS)[number];

  /** Sorts destinations by their names in this language. */
  @OneOf(LANGUAGES, OPTIONAL) language?: Language;

  /** Adds names for the authority's own officers, and logs an access to each person. Monitors get no names. */
  @QueryFlag() names?: boolean;

  @WholeNumber(1, 100, { optional: true, default: 50 })
  @Type(() => Number)
  limit?: number;

  /** The `next` value of the previous page. */
  @Text(400, OPTIONAL) cursor?: string;
}

export class IdentityQuery {
  /** Why the identity is needed (docs/concepts/data-protection.md). The purpose is logged. */
  @OneOf(PURPOSES) purpose!: Purpose;
}

export class SearchBody extends IntersectionType(ListQuery, IdentityQuery) {}

// The classes below only document the request bodies. `read-return.ts` validates them field by field, and reports problems with pointers.

/** The days on which the person may travel. Both days are included. */
export class TravelWindowBody {
  @ApiProperty({ format: 'date' }) earliest!: string;
  /** Not before `earliest`, and at most 56 days after it. */
  @ApiProperty({ format: 'date' }) latest!: string;
}

/** The person or body that issued the document. */
export class IssuerBody {
  @ApiPropertyOptional({ maxLength: 200 }) name?: string;
  @ApiPropertyOptional({ maxLength: 200 }) organisation?: string;
  /** The issuer's number in a professional register. */
  @ApiPropertyOptional({ maxLength: 200 }) registerNumber?: string;
  /**
   * The directory id of an issuer that is a `partner`. Without it, the record is in doubt whenever any partner at the destination is
   * barred.
   */
  @ApiPropertyOptional({ format: 'uuid' }) partnerId?: string;
}

export class EvidenceBody {
  /** An evidence code from docs/reference/generated/codes.md#evidence. Send either `kind` or `kinds`. */
  @ApiPropertyOptional({ enum: EVIDENCE_KIND_CODES }) kind?: string;
  /** Replaces `kind` if one document serves as up to 12 kinds of evidence. Each kind becomes its own record. */
  @ApiPropertyOptional({ enum: EVIDENCE_KIND_CODES, isArray: true }) kinds?: string[];
  @ApiProperty({ enum: EVIDENCE_OUTCOMES }) outcome!: string;
  /**
   * Use `issued` if the issuer records it from their own account, `shown` for a document on file, and `stated` for hearsay. Hearsay cannot
   * answer an adverse finding.
   */
  @ApiProperty({ enum: EVIDENCE_BASES }) basis!: string;
  /** The role of the document's issuer. Each kind of evidence accepts only certain roles. */
  @ApiProperty({ enum: ISSUER_ROLES }) issuerRole!: string;
  @ApiPropertyOptional() issuer?: IssuerBody;
  /** The date on the document. It must not be in the future. */
  @ApiProperty({ format: 'date' }) validFrom!: string;
  /**
   * The last day of validity. It defaults to the end of the kind's validity period, and cannot exceed it. Some kinds require it
   * (docs/concepts/evidence.md).
   */
  @ApiPropertyOptional({ format: 'date', nullable: true, type: String }) validUntil?: string | null;
  /** The safeguards that a senior note (EV-34) addresses. Not allowed for other kinds. */
  @ApiPropertyOptional({ type: [String] }) safeguards?: string[];
  /** The persons whom the record concerns, each named by `personRef` or by a `key` from the same request. */
  @ApiPropertyOptional({ type: [String] }) persons?: string[];
  /** Reference of the document in the authority's own file. */
  @ApiPropertyOptional({ maxLength: 200 }) document?: string;
}

/**
 * A traveller. State the principal's `gender`, `destinationAdmission`, `travelFitness`, `bestInterestsOutcome` and `childHeard` in `facts`:
 * here they are rejected.
 */
export class PersonBody {
  /**
   * A label of your choice by which `evidence` in the same request refers to this person. Use up to 40 lower-case letters, digits and
   * hyphens.
   */
  @ApiPropertyOptional() key?: string;
  /** Identifies a person who is already on the case. The system assigns it, so omit it when registering. */
  @ApiPropertyOptional({ format: 'uuid' }) personRef?: string;
  /** The `principal` is the person whose return is planned. */
  @ApiPropertyOptional({ enum: ['principal', 'accompanying'], default: 'principal' }) role?: string;
  /** The relation to the principal, as a lower-case code such as `child`, `spouse`, `sibling` or `carer`. */
  @ApiPropertyOptional() relation?: string;
  /**
   * One of `0-11`, `12-15`, `16-17`, `under-18`, `18-20`, `21-29`, `30-59`, `60-plus` or `unknown`. Omit it if you send
   * `identity.birthDate`: a band that contradicts the date is rejected.
   */
  @ApiPropertyOptional() ageBand?: string;
  /** For accompanying persons only. Takes the values of the fact `gender` (docs/reference/generated/codes.md#facts). */
  @ApiPropertyOptional() gender?: string;
  /**
   * An accompanying person's right of entry and residence at the destination: `national`, `permanent-right`, `temporary-right`, `none` or
   * `unknown`.
   */
  @ApiPropertyOptional() destinationAdmission?: string;
  /** An accompanying person's fitness to travel: `fit`, `fit-with-conditions`, `unfit`, `not-assessed` or `unknown`. */
  @ApiPropertyOptional() travelFitness?: string;
  /**
   * The outcome of an accompanying child's best interests determination: `none`, `pending`, `for-return`, `against-return` or `unknown`.
   */
  @ApiPropertyOptional() bestInterestsOutcome?: string;
  /** Whether an accompanying child's views were heard: `yes`, `no` or `unknown`. */
  @ApiPropertyOptional() childHeard?: string;
  /**
   * Identifying data, which is stored encrypted. Every part is optional.
   *
   * - `names`: up to 10, each with `given`, `family` or `full`, and optionally `kind` (`official`, `known-as` or `former`).
   *
   * - `birthDate` (YYYY, YYYY-MM or YYYY-MM-DD) and `birthPlace`.
   *
   * - `numbers` and `documents`: up to 20 each, with `kind` (a lower-case code such as `passport`) and `number`, and optionally `country`
   * (ISO 3166-1 alpha-2) and `validUntil`.
   *
   * - `contact`: the lists `emails` and `phones`, `address`, and `safeWay` (how to contact the person safely).
   *
   * - `inDoubt`: `true` if the identity is in doubt.
   */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) identity?: object;
}

export class ReturnBody {
  /** Facts, named as in docs/reference/generated/codes.md#facts. An omitted fact is unknown. */
  @ApiPropertyOptional({
    type: 'object',
    additionalProperties: true,
    example: { returnBasis: 'assisted-voluntary', destinationCountry: 'AL' },
  })
  facts?: object;
  /** Up to 40 travellers, of whom exactly one is the principal. If omitted, it is unknown who accompanies the principal. */
  @ApiPropertyOptional({ type: [PersonBody] }) persons?: PersonBody[];
  /** Send `false` if only the person is listed and their companions are not known yet. Children may then be among them. */
  @ApiPropertyOptional({ default: true }) companionsKnown?: boolean;
  /** Up to 200 evidence records. A senior note (EV-34) can be added only after registration. */
  @ApiPropertyOptional({ type: [EvidenceBody] }) evidence?: EvidenceBody[];
  /** The days on which the person may travel. Omit it if they are not known yet. */
  @ApiPropertyOptional({ type: TravelWindowBody, nullable: true }) travelWindow?: TravelWindowBody | null;
  /** Services to request beyond the required ones, as codes from docs/reference/generated/codes.md#services. */
  @ApiPropertyOptional({ type: [String] }) addedServices?: string[];
  /**
   * Up to 50 places to which the person must not be sent. Each has `place` (ISO 3166-2) and optionally `reason` (up to 500 characters,
   * stored encrypted).
   */
  @ApiPropertyOptional({ type: 'array', items: { type: 'object', additionalProperties: true } }) placesOfRisk?: object[];
  /**
   * Up to 20 of your own file numbers, each with `system` (a code of up to 64 characters) and `number` (up to 120). A number that another
   * of your authority's cases has in that system fails with `reference-taken`.
   */
  @ApiPropertyOptional({ type: 'array', items: { type: 'object', additionalProperties: true } }) externalReferences?: object[];
  /**
   * Groups this return with others. Send either `kind` (`family` or `companions`) to start a group, or `partyId` to join one. Reading a
   * member's return gives the `partyId`. The returns of a family must travel together.
   */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) party?: object;
  /**
   * Who handles the case: `officer` (a user id, by default the caller), `team` (a code of up to 64 characters) and `deputy`. A deputy has
   * `user` and the days `from` and `until`.
   */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) responsible?: object;
}

export class RegisterBody extends ReturnBody {
  /** A draft requires no fields, sends no messages, and is erased after 30 idle days. */
  @ApiPropertyOptional({ default: false }) draft?: boolean;
}

export class PatchBody {
  /** Merged into the current facts. `null` or `unknown` makes a fact unknown again. */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) facts?: object;
  /** Facts that were asked about but that nobody knows. They stay unknown, and no revision is created. */
  @ApiPropertyOptional({ type: [String], example: ['threatsReceived'] }) asked?: string[];
  /** For machine clients: the entries of `facts` that someone has answered again with the same value. Never send this routinely. */
  @ApiPropertyOptional({ type: [String], example: ['appealStatus'] }) answeredAnew?: string[];
  /**
   * Dangers that have recurred or worsened. Each fact becomes `yes` and makes earlier evidence outdated, as a new danger would. Never send
   * this routinely.
   */
  @ApiPropertyOptional({ type: [String], example: ['threatsReceived'] }) happenedAgain?: string[];
  /**
   * Facts whose latest entry was a mistake. Each reverts to its previous value, and the facts and evidence that the entry outdated are
   * restored. After 15 minutes, or for another user's entry, this needs a senior officer and `act.reasons`.
   */
  @ApiPropertyOptional({ type: [String], example: ['threatsReceived'] }) enteredInError?: string[];
  /** An `identity` with a name, birth date or number replaces the stored one. Only `contact.safeWay` and `inDoubt` are kept. */
  @ApiPropertyOptional({ type: [PersonBody] }) persons?: PersonBody[];
  /**
   * Applies if only one person is listed. `true` means that the person travels alone, and `false` that children may accompany them. If
   * omitted, the stored value is unchanged.
   */
  @ApiPropertyOptional() companionsKnown?: boolean;
  /** If `true`, fails with `another-person` (409) when a person on the case would be replaced or removed, which cannot be undone. */
  @ApiPropertyOptional() correctionOnly?: boolean;
  /** Evidence records to add. */
  @ApiPropertyOptional({ type: [EvidenceBody] }) evidence?: EvidenceBody[];
  @ApiPropertyOptional({ type: TravelWindowBody, nullable: true }) travelWindow?: TravelWindowBody | null;
  /** The complete list of service codes to request beyond the required ones. It must include those added before. */
  @ApiPropertyOptional({ type: [String] }) addedServices?: string[];
  /**
   * The complete list of places of risk, each with `place` (ISO 3166-2) and `reason`. A place listed again without a reason keeps its
   * stored reason.
   */
  @ApiPropertyOptional({ type: 'array', items: { type: 'object', additionalProperties: true } }) placesOfRisk?: object[];
  /** Details of the action: whose, channel, happenedAt, onBehalfOf, document, reasons. */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) act?: object;
}

export class AddEvidenceBody {
  @ApiProperty({ type: [EvidenceBody] }) evidence!: EvidenceBody[];
  /** Details of the action: whose, channel, happenedAt, onBehalfOf, document, reasons. */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) act?: object;
}

export class DraftQuery {
  /**
   * The version that you last read. Required to replace or discard a draft that another account saved last. The request fails with 412 if
   * the draft was saved since.
   */
  @Text(64, OPTIONAL) draftVersion?: string;
}
