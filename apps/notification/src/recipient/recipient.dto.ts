import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsIn, IsObject, IsOptional, IsString, Length, Matches, ValidateIf, ValidateNested } from 'class-validator';
import { LANGUAGES } from '../text/catalogue.js';
import type { Language } from '../text/catalogue.js';

const CLOCK = /^([01][0-9]|2[0-3]):[0-5][0-9]$/;

export class QuietHoursDto {
  /** On the clock of `timeZone`, `22:00`. */
  @ApiProperty({ pattern: CLOCK.source }) @Matches(CLOCK) from!: string;
  /** Of the next day when it is before `from`. */
  @ApiProperty({ pattern: CLOCK.source }) @Matches(CLOCK) to!: string;
}

export class RecipientDto {
  /** Of mails and text messages. */
  @ApiPropertyOptional({ enum: LANGUAGES }) @IsOptional() @IsIn(LANGUAGES) language?: Language;
  /** IANA name, `Europe/Chisinau`. */
  @ApiPropertyOptional() @IsOptional() @IsString() @Length(1, 64) timeZone?: string;
  /** Nothing but what is critical, or high and escalated, is sent then; null = never quiet. */
  @ApiPropertyOptional({ type: QuietHoursDto, nullable: true })
  @ValidateIf((dto: RecipientDto) => dto.quietHours !== undefined && dto.quietHours !== null)
  @IsObject()
  @ValidateNested()
  @Type(() => QuietHoursDto)
  quietHours?: QuietHoursDto | null;
}

export class RecipientView {
  @ApiProperty({ enum: LANGUAGES }) language!: Language;
  @ApiProperty() timeZone!: string;
  @ApiProperty({ type: QuietHoursDto, nullable: true }) quietHours!: QuietHoursDto | null;
}
