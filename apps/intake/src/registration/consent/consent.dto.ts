import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsCountryCode } from '@safeguard/contracts';
import { IsBoolean, IsIn, IsOptional, IsString, IsUUID, Length, Matches } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';
import { CaseAnswerDto } from '../../case/act/case-answer.dto.js';
import { CONSENT_CODES } from '../../person/consent-facts.js';
import type { ConsentCode } from '../../person/consent-facts.js';

export class ConsentDto extends ActDto {
  @ApiProperty({ format: 'uuid' }) @IsUUID() personRef!: string;

  @ApiProperty({ enum: CONSENT_CODES }) @IsIn(CONSENT_CODES) code!: ConsentCode;

  /** False means withdrawn or not given. Withdrawing must be as easy as consenting (GDPR Article 7). */
  @ApiProperty() @IsBoolean() given!: boolean;

  @ApiPropertyOptional({ maxLength: 40 }) @IsOptional() @IsString() @Length(1, 40) textVersion?: string;

  /** The destination that the caller last read. Consent to CN-03 is rejected if the destination has changed since. */
  @ApiPropertyOptional({ example: 'AL' }) @IsOptional() @IsCountryCode() readCountry?: string;

  /** The language in which the consent was explained. */
  @ApiPropertyOptional({ example: 'sq' })
  @IsOptional()
  @Matches(/^[a-z]{2,3}(-[A-Za-z0-9]{2,8}){0,2}$/)
  language?: string;

  /** The interpreter's organisation or register number. */
  @ApiPropertyOptional({ maxLength: 120 }) @IsOptional() @IsString() @Length(1, 120) interpreter?: string;
}

export class ConsentAnswerDto extends CaseAnswerDto {
  @ApiProperty({ format: 'uuid' }) consentId!: string;

  /** Whether this consent created a new revision. */
  @ApiProperty() changed!: boolean;

  /** The refusal is recorded, but without its document and interpreter, which could not be encrypted at the time. */
  @ApiProperty() wordsLost!: boolean;
}
