import { ApiProperty } from '@nestjs/swagger';
import { IsReasons } from '@safeguard/platform';
import { SAFEGUARD_CODES, SAFEGUARDS } from '@safeguard/contracts';
import type { SafeguardCode } from '@safeguard/contracts';
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsIn, IsString, IsUUID, Length } from 'class-validator';
import { ReadMarks } from '../../case/act/change-tokens.dto.js';

/** The safeguards of waiver class L1 (docs/concepts/decisions.md#waivers). No other safeguard can be waived. */
export const WAIVABLE_SAFEGUARDS: readonly SafeguardCode[] = SAFEGUARD_CODES.filter((code) => SAFEGUARDS[code].lift === 'L1');

export class LiftDto {
  @ApiProperty({ enum: WAIVABLE_SAFEGUARDS })
  @IsIn(WAIVABLE_SAFEGUARDS)
  safeguard!: SafeguardCode;

  /** The reasons for the waiver, in plain words. */
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;

  /** Reference of the person's own written request. */
  @ApiProperty({ maxLength: 200 })
  @IsString()
  @Length(1, 200)
  requestDocument!: string;

  /** How the representative was heard. */
  @ApiProperty({ minLength: 3, maxLength: 400 })
  @IsString()
  @Length(3, 400)
  representativeHeard!: string;

  /** The two independent counselling records (EV-13), the second after the first. */
  @ApiProperty({ type: [String], format: 'uuid' })
  @IsArray()
  @ArrayMinSize(2)
  @ArrayMaxSize(2)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  counselling!: string[];

  @ReadMarks()
  readMarks?: string[];
}

export class LiftSignatureDto {
  @ApiProperty({ enum: WAIVABLE_SAFEGUARDS })
  @IsIn(WAIVABLE_SAFEGUARDS)
  safeguard!: SafeguardCode;

  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;

  @ReadMarks()
  readMarks?: string[];
}
