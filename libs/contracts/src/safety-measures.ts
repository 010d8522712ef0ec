import { ArrayUnique, IsArray, IsBoolean, IsIn } from 'class-validator';
import { SERVICE_CODES } from './vocabulary/services.js';
import type { ServiceCode } from './vocabulary/services.js';

/** The services that a safety plan expects of partners, by the report that asks about them. Neither risks nor text are included. */
export class SafetyMeasures {
  @IsArray() @ArrayUnique() @IsIn(SERVICE_CODES, { each: true }) onArrival!: ServiceCode[];
  @IsArray() @ArrayUnique() @IsIn(SERVICE_CODES, { each: true }) onFollowUp!: ServiceCode[];
}

/** A partner's answer about one measure of the safety plan. */
export class CheckedMeasure {
  @IsIn(SERVICE_CODES) service!: ServiceCode;
  @IsBoolean() inPlace!: boolean;
}
