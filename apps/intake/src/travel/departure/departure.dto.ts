import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { IsInstant, IsReasons } from '@safeguard/platform';
import { IsBoolean, IsIn, IsOptional, IsString, IsUUID, Length } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';
import { ReadMarks } from '../../case/act/change-tokens.dto.js';

export class DepartureDto extends ActDto {
  /** The journey the person left on; left out: the one that serves this return. */
  @ApiPropertyOptional({ format: 'uuid' })
  @IsOptional()
  @IsUUID()
  journeyId?: string;
}

export const LEFT_BY = ['person', 'authority', 'police', 'other-authority', 'unknown'] as const;
export const KNOWN_THROUGH = ['own-record', 'carrier', 'border', 'representative', 'partner', 'person', 'press', 'other'] as const;

/** The person left or was removed without clearance: what is known, for a record that approves nothing. */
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
  /** The partner that leads reads it in the handover. */
  @ApiProperty({ maxLength: 80 })
  @IsString()
  @Length(1, 80)
  place!: string;

  /** New T-10 counts from it. */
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

  /** On a child's return: the reference of the parent it leaves with. Needed where anybody of the family stays behind, or no adult of it is of an age to be taken for the parent. */
  @ApiPropertyOptional({ format: 'uuid' })
  @IsOptional()
  @IsUUID()
  parent?: string;

  /** false: only the `parent` is named, and everybody still waits for everybody. */
  @ApiPropertyOptional({ default: true })
  @IsOptional()
  @IsBoolean()
  separates?: boolean;

  @ReadMarks()
  readMarks?: string[];
}

/** Two returns belong to one family. */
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

/** Its reasons are kept on this file alone. */
export class FamilyRemovalDto extends PickType(SeparationDto, ['reasons', 'guardianHeard'] as const) {
  /** The reference of the return that is taken out: an adult's, with no child on it. */
  @ApiProperty({ format: 'uuid' })
  @IsUUID()
  remove!: string;
}
