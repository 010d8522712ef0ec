import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { FACT_NAMES } from '@safeguard/contracts';
import { IsReasons } from '@safeguard/platform';
import { ArrayMaxSize, IsArray, IsIn, IsOptional, IsString } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';

export const RESOLUTION_OUTCOMES = ['upheld', 'partly-upheld', 'dismissed', 'answered'] as const;
export type ResolutionOutcome = (typeof RESOLUTION_OUTCOMES)[number];

export class ObjectionDto extends ActDto {
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  grounds!: string;
}

/** What a change of can answer an objection: facts, and parts of the record. */
const ABOUT = [...FACT_NAMES, 'travelWindow', 'persons', 'addedServices', 'excludedPlaces'];

export class ResolutionDto {
  /** `answered` comes after `upheld` or `partly-upheld`, and after new evidence or a change of what the objection is about. */
  @ApiProperty({ enum: RESOLUTION_OUTCOMES })
  @IsIn(RESOLUTION_OUTCOMES)
  outcome!: ResolutionOutcome;

  /** Of an objection that is upheld: facts or parts of the record whose change can answer it; new evidence always can. */
  @ApiPropertyOptional({ type: [String], maxItems: 20, example: ['destinationRegion'] })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(20)
  @IsIn(ABOUT, { each: true })
  about?: string[];

  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;
}
