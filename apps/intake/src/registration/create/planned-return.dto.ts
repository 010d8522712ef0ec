import { ApiProperty, ApiPropertyOptional, IntersectionType } from '@nestjs/swagger';
import { EVIDENCE_BASES, EVIDENCE_KIND_CODES, EVIDENCE_OUTCOMES, FACTS, ISSUER_ROLES, PURPOSES, RETURN_STATES } from '@safeguard/contracts';
import type { Purpose, ReturnState } from '@safeguard/contracts';
import { IsCountryCode, IsDay } from '@safeguard/contracts';
import { TrueOrFalse } from '@safeguard/platform';
import { Transform, Type } from 'class-transformer';
import { ArrayMaxSize, IsBoolean, IsIn, IsInt, IsOptional, IsString, Length, Matches, Max, Min, ValidateIf } from 'class-validator';

const COLUMNS = ['state', 'destination', 'travel', 'level', 'since', 'deadline'] as const;
const RETURN_BASES = FACTS.returnBasis.values;
const LIST_LANGUAGES = ['en', 'fr', 'es', 'ru', 'uk', 'ro', 'sq', 'tr', 'ar'] as const;
const LIST_ORDERS = ['newest', 'due', ...COLUMNS, ...COLUMNS.map((column) => `-${column}` as const)] as const;

export class ListQuery {
  /** One state or several. */
  @ApiPropertyOptional({ enum: RETURN_STATES, isArray: true })
  @IsOptional()
  @Transform(({ value }: { value: unknown }) => (typeof value === 'string' ? value.split(',') : value))
  @ArrayMaxSize(RETURN_STATES.length)
  @IsIn(RETURN_STATES, { each: true })
  state?: ReturnState[];

  /** Country of destination. */
  @ApiPropertyOptional({ example: 'AL' })
  @IsOptional()
  @IsCountryCode()
  country?: string;

  @ApiPropertyOptional({ enum: RETURN_BASES })
  @IsOptional()
  @IsIn(RETURN_BASES)
  returnBasis?: (typeof RETURN_BASES)[number];

  /** Whether the person or somebody accompanying is stated to be a child. */
  @ApiPropertyOptional()
  @IsOptional()
  @TrueOrFalse()
  @IsBoolean()
  hasChild?: boolean;

  /** User id of the responsible officer or deputy; `me` for the caller; `nobody` where it is a program or an officer who is away. */
  @ApiPropertyOptional()
  @IsOptional()
  @IsString()
  @Length(1, 200)
  responsible?: string;

  @ApiPropertyOptional()
  @IsOptional()
  @IsString()
  @Length(1, 64)
  team?: string;

  /** Those alone whose first signature waits for the second (T-06), and is not the caller's own. */
  @ApiPropertyOptional()
  @IsOptional()
  @TrueOrFalse()
  @IsBoolean()
  awaitsSecondSignature?: boolean;

  /** Windows that end on this day or later. */
  @ApiPropertyOptional({ format: 'date' })
  @IsOptional()
  @IsDay()
  travelFrom?: string;

  /** Windows that begin on this day or earlier. */
  @ApiPropertyOptional({ format: 'date' })
  @IsOptional()
  @IsDay()
  travelUntil?: string;

  /** A case reference, the beginning of a file number, two words of a name, or a number of a document. */
  @ApiPropertyOptional({ minLength: 2, maxLength: 120 })
  @IsOptional()
  @IsString()
  @Length(2, 120)
  @Matches(/^[^\p{Cc}]+$/u)
  q?: string;

  /** With `number`: the one return of that file number. */
  @ApiPropertyOptional({ maxLength: 64 })
  @ValidateIf((query: ListQuery) => query.system !== undefined || query.number !== undefined)
  @IsString()
  @Length(1, 64)
  system?: string;

  @ApiPropertyOptional({ maxLength: 120 })
  @ValidateIf((query: ListQuery) => query.system !== undefined || query.number !== undefined)
  @IsString()
  @Length(1, 120)
  number?: string;

  @ApiPropertyOptional({
    enum: LIST_ORDERS,
    default: 'newest',
    description:
      "`due` groups returns by who must act: one of the caller's roles, then officers (if the caller is a senior officer), then " +
      'others, then nobody. Each group is sorted by due date, then by severity. The other values sort by one column, descending ' +
      'with `-`: `state` in the order of the process, `destination` by country code or by its name in `language`, `travel` by its ' +
      'first day, `level` by `knownLevel`, `deadline` by `dueOn`. Returns without a value come last.',
  })
  @IsOptional()
  @IsIn(LIST_ORDERS)
  order?: (typeof LIST_ORDERS)[number];

  /** Sorts destinations by their names in this language. */
  @ApiPropertyOptional({ enum: LIST_LANGUAGES })
  @IsOptional()
  @IsIn(LIST_LANGUAGES)
  language?: (typeof LIST_LANGUAGES)[number];

  /** Adds names for the authority's own officers, and logs an access to each person. Monitors get none. */
  @ApiPropertyOptional()
  @IsOptional()
  @TrueOrFalse()
  @IsBoolean()
  names?: boolean;

  @ApiPropertyOptional({ minimum: 1, maximum: 100, default: 50 })
  @IsOptional()
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(100)
  limit?: number;

  @ApiPropertyOptional()
  @IsOptional()
  @IsString()
  @Length(1, 400)
  cursor?: string;
}

export class IdentityQuery {
  /** What the identity is needed for (docs/concepts/data-protection.md); recorded. */
  @ApiProperty({ enum: PURPOSES })
  @IsIn(PURPOSES)
  purpose!: Purpose;
}

export class SearchBody extends IntersectionType(ListQuery, IdentityQuery) {}

/** Bodies are read field by field (`read-return.ts`), with pointers into the vocabulary; these classes document them. */
export class TravelWindowBody {
  @ApiProperty({ format: 'date' }) earliest!: string;
  @ApiProperty({ format: 'date' }) latest!: string;
}

export class IssuerBody {
  @ApiPropertyOptional({ maxLength: 200 }) name?: string;
  @ApiPropertyOptional({ maxLength: 200 }) organisation?: string;
  @ApiPropertyOptional({ maxLength: 200 }) registerNumber?: string;
  /** Of a `partner` in the directory. Without it the paper is in doubt whenever any partner at the destination has to keep away. */
  @ApiPropertyOptional({ format: 'uuid' }) partnerId?: string;
}

export class EvidenceBody {
  @ApiPropertyOptional({ enum: EVIDENCE_KIND_CODES }) kind?: string;
  /** Where one document serves several kinds. */
  @ApiPropertyOptional({ enum: EVIDENCE_KIND_CODES, isArray: true }) kinds?: string[];
  @ApiProperty({ enum: EVIDENCE_OUTCOMES }) outcome!: string;
  /** `issued` is for the issuer's own account; a document on file is `shown`. */
  @ApiProperty({ enum: EVIDENCE_BASES }) basis!: string;
  @ApiProperty({ enum: ISSUER_ROLES }) issuerRole!: string;
  @ApiPropertyOptional() issuer?: IssuerBody;
  /** Date on the document. */
  @ApiProperty({ format: 'date' }) validFrom!: string;
  /** Left out: as long as the kind is valid (docs/concepts/evidence.md). */
  @ApiPropertyOptional({ format: 'date', nullable: true, type: String }) validUntil?: string | null;
  /** EV-34 only: the safeguards the note answers. */
  @ApiPropertyOptional({ type: [String] }) safeguards?: string[];
  /** References or, in the request that names the persons, their keys. */
  @ApiPropertyOptional({ type: [String] }) persons?: string[];
  @ApiPropertyOptional({ maxLength: 200 }) document?: string;
}

export class PersonBody {
  @ApiPropertyOptional() key?: string;
  @ApiPropertyOptional({ format: 'uuid' }) personRef?: string;
  @ApiPropertyOptional({ enum: ['principal', 'accompanying'], default: 'principal' }) role?: string;
  @ApiPropertyOptional() relation?: string;
  /** Where nobody knows the birth date. */
  @ApiPropertyOptional() ageBand?: string;
  @ApiPropertyOptional() gender?: string;
  @ApiPropertyOptional() destinationAdmission?: string;
  @ApiPropertyOptional() travelFitness?: string;
  @ApiPropertyOptional() bestInterestsOutcome?: string;
  @ApiPropertyOptional() childHeard?: string;
  /** Class A: names, birthDate (YYYY, YYYY-MM or YYYY-MM-DD), birthPlace, numbers, documents, contact, inDoubt. */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) identity?: object;
}

export class ReturnBody {
  /** Facts by the names of docs/reference/generated/codes.md#facts; what is left out is unknown. */
  @ApiPropertyOptional({
    type: 'object',
    additionalProperties: true,
    example: { returnBasis: 'assisted-voluntary', destinationCountry: 'AL' },
  })
  facts?: object;
  /** Left out: nobody has said who travels along. */
  @ApiPropertyOptional({ type: [PersonBody] }) persons?: PersonBody[];
  /** `false`, where only the person is named: nobody has said yet who travels along, so children may. */
  @ApiPropertyOptional({ default: true }) companionsKnown?: boolean;
  @ApiPropertyOptional({ type: [EvidenceBody] }) evidence?: EvidenceBody[];
  @ApiPropertyOptional({ type: TravelWindowBody, nullable: true }) travelWindow?: TravelWindowBody | null;
  @ApiPropertyOptional({ type: [String] }) addedServices?: string[];
  @ApiPropertyOptional({ type: 'array', items: { type: 'object', additionalProperties: true } }) placesOfRisk?: object[];
  @ApiPropertyOptional({ type: 'array', items: { type: 'object', additionalProperties: true } }) externalReferences?: object[];
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) party?: object;
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) responsible?: object;
}

export class RegisterBody extends ReturnBody {
  /** A draft asks for nothing, sends nothing, and is erased after 30 idle days. */
  @ApiPropertyOptional({ default: false }) draft?: boolean;
}

export class PatchBody {
  /** Merged: `null` or `unknown` makes a fact unknown again. */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) facts?: object;
  /** Facts that somebody was asked for and nobody knows: they stay unknown, and no revision is made for it. */
  @ApiPropertyOptional({ type: [String], example: ['threatsReceived'] }) asked?: string[];
  /** For machines: those of `facts` that somebody has answered again as before. Never sent by routine. */
  @ApiPropertyOptional({ type: [String], example: ['appealStatus'] }) answeredAnew?: string[];
  /** Dangers that have happened again or got worse: each becomes `yes`, and outdates papers as a new one does. Never sent by routine. */
  @ApiPropertyOptional({ type: [String], example: ['threatsReceived'] }) happenedAgain?: string[];
  /**
   * Facts whose latest entry was a mistake. Each returns to its previous value, with the facts and evidence that it outdated. After 15
   * minutes, or for another user's entry, this needs a senior officer and `act.reasons`.
   */
  @ApiPropertyOptional({ type: [String], example: ['threatsReceived'] }) enteredInError?: string[];
  /** An `identity` with a name, birth date or number replaces the one on file, but for `contact.safeWay` and `inDoubt`, which stay. */
  @ApiPropertyOptional({ type: [PersonBody] }) persons?: PersonBody[];
  /** Where only the person is named: `true`, nobody travels along; `false`, children may. Left out, it stays as it is. */
  @ApiPropertyOptional() companionsKnown?: boolean;
  /** `true`: 409 `another-person` where somebody on file would be replaced or taken off, which cannot be undone. */
  @ApiPropertyOptional() correctionOnly?: boolean;
  @ApiPropertyOptional({ type: [EvidenceBody] }) evidence?: EvidenceBody[];
  @ApiPropertyOptional({ type: TravelWindowBody, nullable: true }) travelWindow?: TravelWindowBody | null;
  @ApiPropertyOptional({ type: [String] }) addedServices?: string[];
  /** All of them: `place` (ISO 3166-2) and `reason`. One named again without a reason keeps the one on record. */
  @ApiPropertyOptional({ type: 'array', items: { type: 'object', additionalProperties: true } }) placesOfRisk?: object[];
  /** whose, channel, happenedAt, onBehalfOf, document, reasons. */
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) act?: object;
}

export class AddEvidenceBody {
  @ApiProperty({ type: [EvidenceBody] }) evidence!: EvidenceBody[];
  @ApiPropertyOptional({ type: 'object', additionalProperties: true }) act?: object;
}

export class DraftQuery {
  /** As it was read: 412 where somebody has saved the draft since. A draft has no revisions for `If-Match` to name. */
  @ApiPropertyOptional() @IsOptional() @IsString() @Length(1, 64) draftVersion?: string;
}
