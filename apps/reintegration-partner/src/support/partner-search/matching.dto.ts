import { ApiProperty } from '@nestjs/swagger';
import { SERVICE_CODES } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { IsUUID } from 'class-validator';
import type { ExplainedPartner } from '../../matching/explain-matching.js';
import type { ExcludedPartner } from '../../matching/match-partners.js';

type Named<P> = P & { readonly name: string };

class RankReasonsDto {
  @ApiProperty({ type: [String], description: 'First: specialisations that this need asks for' }) specialisations!: readonly string[];
  @ApiProperty({ description: 'Then: past outcomes, 0 to 1' }) outcomeScore!: number;
  @ApiProperty({ description: 'Then: usual hours to an answer' }) answerHours!: number;
  @ApiProperty({ description: 'Then: longest idle; empty = has taken no case yet' }) lastTakenAt!: string;
}
class AskedDto {
  @ApiProperty({ enum: SERVICE_CODES, isArray: true }) services!: readonly ServiceCode[];
  @ApiProperty({ enum: ['open', 'silent', 'confirmed', 'declined', 'withdrawn', 'released'] }) state!: string;
}
class ExplainedPartnerDto {
  @ApiProperty({ format: 'uuid' }) partnerId!: string;
  @ApiProperty() organisation!: string;
  @ApiProperty({ description: 'What it is called' }) name!: string;
  @ApiProperty({ format: 'uuid' }) placeId!: string;
  @ApiProperty({ type: Number, nullable: true, description: 'null: today it would not be asked' }) rank!: number | null;
  @ApiProperty({ type: RankReasonsDto, nullable: true }) reasons!: RankReasonsDto | null;
  @ApiProperty({ enum: SERVICE_CODES, isArray: true, description: 'What it could give of what is required' })
  gives!: readonly ServiceCode[];
  @ApiProperty({ type: AskedDto, nullable: true }) asked!: AskedDto | null;
}
class ExcludedPartnerDto {
  @ApiProperty({ format: 'uuid' }) partnerId!: string;
  @ApiProperty() organisation!: string;
  @ApiProperty({ description: 'What it is called' }) name!: string;
  @ApiProperty({ format: 'uuid' }) placeId!: string;
  @ApiProperty({ type: [String], example: ['vetting-expired', 'language'] }) obstacles!: readonly string[];
}
class ShortNoticeDto {
  @ApiProperty({ enum: SERVICE_CODES }) code!: ServiceCode;
  @ApiProperty({ format: 'date', description: 'The first day its usual notice allows' }) readyFrom!: string;
}

export class BarredPartnerDto {
  @ApiProperty({ format: 'uuid' }) @IsUUID() partnerId!: string;
}
export class BarredView {
  @ApiProperty({ type: [String], description: 'Partners that are kept from the case now' }) barred!: readonly string[];
}
class NamedPartnerDto {
  @ApiProperty({ format: 'uuid' }) partnerId!: string;
  @ApiProperty() name!: string;
}

/** Why these partners and not others, as of now. */
export class MatchingView {
  @ApiProperty({ format: 'uuid' }) supportRequestId!: string;
  @ApiProperty({ format: 'date-time', type: String }) asOf!: Date;
  @ApiProperty({ description: 'How many partners could give something of it today' }) suitable!: number;
  @ApiProperty({ type: [ExplainedPartnerDto], description: 'Those who were asked, then others by rank; the first 100' })
  partners!: readonly Named<ExplainedPartner>[];
  @ApiProperty({ description: 'How many partners there are excluded' }) notSuitable!: number;
  @ApiProperty({ type: [ExcludedPartnerDto], description: 'With every reason; the first 100' })
  excluded!: readonly Named<ExcludedPartner>[];
  @ApiProperty({ type: [NamedPartnerDto], description: 'Kept from this case by its authority; in none of the other lists' })
  barred!: readonly NamedPartnerDto[];
  @ApiProperty({ description: 'Partners in the country that serve other regions' }) elsewhere!: number;
  @ApiProperty({ type: [ShortNoticeDto], description: 'Services that are usually asked for earlier than this window allows' })
  shortNotice!: readonly ShortNoticeDto[];
}
