import { IsArray, IsOptional, IsString, IsUUID, Length } from 'class-validator';
import { CaseMessage } from './message.js';
import { ListOf } from './nested-fields.js';
import { IsCountryCode } from './validators.js';

/** Asks which partners in a country may get a local enquiry about a case (docs/concepts/enquiries.md). */
export class LocalPartnersQuestion extends CaseMessage {
  static readonly type: string = 'partner.local';
  @IsUUID() caseRef!: string;
  @IsCountryCode() country!: string;
}

export class LocalPartner {
  @IsUUID() partnerId!: string;
  @IsString() @Length(1, 64) organisation!: string;
  @IsString() @Length(1, 500) name!: string;
  /** The regions that it serves. Empty means the whole country. */
  @IsArray() @IsString({ each: true }) regions!: string[];
  @IsArray() @IsString({ each: true }) languages!: string[];
  /** Its address for requests. Null if it answers only from its account. */
  @IsOptional() @IsString() @Length(3, 254) email!: string | null;
}

export class LocalPartnersAnswer {
  /** The vetted partners that can be reached and are not excluded from the case. */
  @ListOf(LocalPartner) partners!: LocalPartner[];
}
