import { ApiProperty } from '@nestjs/swagger';
import { IsDay } from '@safeguard/contracts';
import { IsOptional, IsString, Length, Matches } from 'class-validator';

/**
 * One value of a country with its source, entered by an analyst where no file can be had. A region has none of its own: one analyst would
 * lower it alone.
 */
export class IndicatorEntryDto {
  @ApiProperty({ example: 'tip-tier' }) @IsString() @Matches(/^[a-z][a-z0-9-]{2,60}$/) indicator!: string;
  /** A number in the indicator's unit, or the publisher's class, as text. */
  @ApiProperty({ example: '2 Watch List' }) @IsString() @Length(1, 60) value!: string;
  @ApiProperty({ example: 'US State Department' }) @IsString() @Length(1, 300) publisher!: string;
  @ApiProperty({ example: 'TIP Report 2026' }) @IsString() @Length(1, 300) edition!: string;
  @ApiProperty({ example: 'April 2025 to March 2026' }) @IsString() @Length(1, 300) referencePeriod!: string;
  /** Last day of that period: the age of the value runs from here. */
  @ApiProperty({ example: '2026-03-31' }) @IsDay() referenceEnd!: string;
  @ApiProperty({ example: 'public domain' }) @IsString() @Length(1, 300) licence!: string;
  /** Address or document it was read from. */
  @ApiProperty() @IsString() @Length(3, 300) source!: string;
  @ApiProperty({ required: false, description: 'The value in use, as text: needed to replace a worse one with the same `referenceEnd`' })
  @IsOptional()
  @IsString()
  @Length(1, 60)
  valueSeen?: string;
}
export class EnteredView {
  @ApiProperty() entryId!: string;
  /** Whether the profile reads differently now; a value of an older period is kept and changes nothing. */
  @ApiProperty() changed!: boolean;
}
