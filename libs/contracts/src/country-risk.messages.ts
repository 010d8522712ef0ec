import { ArrayMaxSize, IsArray, IsIn, IsInt, IsISO8601, IsOptional, IsString, Length, Min } from 'class-validator';
import { Message } from './message.js';
import { IsCountryCode, IsRegionCode } from './validators.js';
import { DESTINATION_LEVELS } from './vocabulary/process.js';
import type { DestinationLevel } from './vocabulary/process.js';

/** A destination's profile changed. Country-risk itself repeats the affected reviews. */
export class CountryRiskChanged extends Message {
  static readonly type: string = 'country-risk.changed';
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

/** Two analysts lowered a destination's level, or ended a warning there. For 30 days, neither may sign a return to it. */
export class DestinationMadeSafer extends Message {
  static readonly type: string = 'country-risk.made-safer';
  static subjectOf(message: DestinationMadeSafer): string {
    return message.country;
  }
  @IsCountryCode() country!: string;
  /** The user ids of the analyst who proposed the change and of the one who confirmed it. */
  @IsArray() @ArrayMaxSize(2) @IsString({ each: true }) @Length(1, 2_000, { each: true }) analysts!: string[];
  @IsISO8601() at!: string;
}
