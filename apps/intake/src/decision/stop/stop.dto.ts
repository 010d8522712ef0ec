import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsReasons } from '@safeguard/platform';
import { ArrayMaxSize, IsArray, IsIn, IsOptional, IsString, IsUUID, Length } from 'class-validator';
import { ActDto } from '../../case/act/act.dto.js';
import { ReadMarks } from '../../case/act/change-tokens.dto.js';

export const STOP_CAUSES = ['stop', 'person-missing'] as const;

/** Short on purpose: who stops a boarding has seconds. */
export class StopDto extends ActDto {
  @ApiProperty({ minLength: 3, maxLength: 4000 })
  @IsString()
  @Length(3, 4000)
  reasons!: string;

  /** `person-missing`: a protection incident first (AL-20), never "absconding" by default. */
  @ApiPropertyOptional({ enum: STOP_CAUSES, default: 'stop' })
  @IsOptional()
  @IsIn(STOP_CAUSES)
  cause?: (typeof STOP_CAUSES)[number];
}

export class StopEndDto {
  @ApiProperty({ minLength: 20, maxLength: 4000 })
  @IsString()
  @IsReasons(20, 4000)
  reasons!: string;

  /** The stops that these reasons answer; needed where more than one stands. */
  @ApiPropertyOptional({ type: String, format: 'uuid', isArray: true, maxItems: 1000 })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(1000)
  @IsUUID('all', { each: true })
  stopIds?: string[];

  @ReadMarks()
  readMarks?: string[];
}
