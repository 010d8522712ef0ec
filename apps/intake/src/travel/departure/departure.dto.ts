import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { IsInstant, IsReasons } from '@safeguard/platform';
import { IsBoolean, IsIn, IsOptional, IsString, IsUUID, Length } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';
import { ReadMarks } from '../../case/act/change-tokens.dto.js';

export class DepartureDto extends ActDto {
  /** The journey on which the person departed. Defaults to the journey booked for this return. */
  @ApiPropertyOptional({ format: 'uuid' })
  @IsOptional()
  @IsUUID()
  journeyId?: string;
}

export const LEFT_BY = ['person', 'authority', 'police', 'other-authority', 'unknown'] as const;
export const KNOWN_THROUGH = ['own-record', 'carrier', 'border', 'representative', 'partner', 'person', 'press', 'other'] as const;

/** The known details of a departure or removal without clearance. Recording them approves nothing. */
export class DepartureOutsideDto extends ActDto {
  @ApiProperty({ enum: LEFT_BY })
  @IsIn(LEFT_BY)
  by!: (typeof LEFT_BY)[number];

  @ApiProperty({ enum: KNOWN_THROUGH })
  @IsIn(KNOWN_THROUGH)
  knownThrough!: (typeof KNOWN_THROUGH)[number];

  @ApiProperty({ minLength: 3, maxLength: 4000 })
  @IsString()
  @Length(3, 4000)
  account!: string;

  @ApiPropertyOptional({ format: 'date-time' })
  @IsOptional()
  @IsInstant()
  scheduledArrivalAt?: string;
}

export class AfterDepartureDto extends ActDto {
  @ApiProperty({ minLength: 3, maxLength: 4000 })
  @IsString()
  @Length(3, 4000)
  reasons!: string;
}

export class DiversionDto extends AfterDepartureDto {
  /** The new place of arrival, which the lead partner sees in the handover. */
  @ApiProperty({ maxLength: 80 })
  @IsString()
  @Length(1, 80)
  place!: string;

  /** The new arrival time, from which the time limit for confirming the arrival (T-10) runs. */
  @ApiProperty({ format: 'date-time' })
  @IsInstant()
  scheduledArrivalAt!: string;
}

/** A family travels apart only by a recorded, reasoned decision (G-14). */
export class SeparationDto extends ActDto {
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;

  /** How the guardian was heard, where a child is concerned. */
  @ApiPropertyOptional({ minLength: 3, maxLength: 400 })
  @IsOptional()
  @IsString()
  @IsReasons(3, 400)
  guardianHeard?: string;

  /**
   * On a child's return, the case reference of the parent with whom the child leaves. Required if any family member stays behind, or no
   * adult in the family is old enough to be the parent.
   */
  @ApiPropertyOptional({ format: 'uuid' })
  @IsOptional()
  @IsUUID()
  parent?: string;

  /** If false, only the `parent` is named, and the family must still travel together. */
  @ApiPropertyOptional({ default: true })
  @IsOptional()
  @IsBoolean()
  separates?: boolean;

  @ReadMarks()
  readMarks?: string[];
}

/** A statement that two returns belong to one family. */
export class FamilyDto {
  /** The reference of the other return. */
  @ApiProperty({ format: 'uuid' })
  @IsUUID()
  with!: string;

  /** How they are related, and how that is known. */
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;
}

/** Removes a return from a family group. The reasons are stored only on this case. */
export class FamilyRemovalDto extends PickType(SeparationDto, ['reasons', 'guardianHeard'] as const) {
  /** The case reference of the return to remove. It must be an adult's return that includes no child. */
  @ApiProperty({ format: 'uuid' })
  @IsUUID()
  remove!: string;
}
