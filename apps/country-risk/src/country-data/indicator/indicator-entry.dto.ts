import { ApiProperty } from '@nestjs/swagger';
import { IsDay } from '@safeguard/contracts';
import { IsOptional, IsString, Length, Matches } from 'class-validator';
import { WAITING_IMPORT } from './indicator-import.dto.js';

/**
 * One country-wide value with its source, entered by an analyst when no file is available. Regional values are not accepted, because a
 * single analyst could then lower a region's level.
 */
export class IndicatorEntryDto {
  @ApiProperty({ example: 'tip-tier' }) @IsString() @Matches(/^[a-z][a-z0-9-]{2,60}$/) indicator!: string;
  /** A number in the indicator's unit, or the publisher's class, as text. */
  @ApiProperty({ example: '2 Watch List' }) @IsString() @Length(1, 60) value!: string;
  @ApiProperty({ example: 'US State Department' }) @IsString() @Length(1, 300) publisher!: string;
  @ApiProperty({ example: 'TIP Report 2026' }) @IsString() @Length(1, 300) edition!: string;
  @ApiProperty({ example: 'April 2025 to March 2026' }) @IsString() @Length(1, 300) referencePeriod!: string;
  /** The last day of that period, from which the value's age is counted. */
  @ApiProperty({ format: 'date', example: '2026-03-31' }) @IsDay() referenceEnd!: string;
  @ApiProperty({ example: 'public domain' }) @IsString() @Length(1, 300) licence!: string;
  /** The URL or document from which the value was read. */
  @ApiProperty() @IsString() @Length(3, 300) source!: string;
  @ApiProperty({ required: false, description: 'The value in use, as text: needed to replace a worse one with the same `referenceEnd`' })
  @IsOptional()
  @IsString()
  @Length(1, 60)
  valueSeen?: string;
}
export class EnteredView {
  @ApiProperty() entryId!: string;
  /** Whether the profile changed. A value for an older period is stored, but changes nothing. */
  @ApiProperty() changed!: boolean;
  @ApiProperty(WAITING_IMPORT) waitingImportId!: string | null;
}
