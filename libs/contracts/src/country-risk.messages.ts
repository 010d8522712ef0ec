import { IsIn, IsInt, IsISO8601, IsOptional, IsString, Length, Min } from 'class-validator';
import { IsCountryCode, IsRegionCode } from './validators.js';
import { DESTINATION_LEVELS } from './vocabulary/process.js';
import type { DestinationLevel } from './vocabulary/process.js';

/** A destination's profile changed. Country-risk itself repeats the affected reviews. */
export class CountryRiskChanged {
  static readonly type: string = 'country-risk.changed';
  static readonly version: number = 1;
  static subjectOf(message: CountryRiskChanged): string {
    return message.country;
  }
  @IsCountryCode() country!: string;
  @IsOptional() @IsRegionCode() region!: string | null;
  @IsInt() @Min(1) profileVersion!: number;
  @IsIn(DESTINATION_LEVELS) from!: DestinationLevel;
  @IsIn(DESTINATION_LEVELS) to!: DestinationLevel;
  /** What changed the profile: an import, an event or an analyst's entry. */
  @IsString() @Length(1, 40) cause!: string;
  @IsISO8601() at!: string;
}
