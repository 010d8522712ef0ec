import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { DANGERS } from '@safeguard/contracts';
import { Type } from 'class-transformer';
import { IsIn, IsOptional, IsUUID, ValidateNested } from 'class-validator';
import { ToldDto } from '../arrival/arrival.dto.js';
import { SIGNS } from './follow-up-findings.js';

/** Something is wrong now. Coded, as everywhere: what it is about is told to people, by telephone. */
export class ConcernDto {
  @ApiProperty({ enum: DANGERS }) @IsIn(DANGERS) safety!: (typeof DANGERS)[number];
  @ApiPropertyOptional({ enum: SIGNS, default: 'unknown' }) @IsOptional() @IsIn(SIGNS) retrafficking?: (typeof SIGNS)[number];
  @ApiPropertyOptional({ type: ToldDto }) @IsOptional() @ValidateNested() @Type(() => ToldDto) told?: ToldDto;
  /** A liaison says whose word it is. Left out: of the partner that leads where that has no account, else of another that has none. */
  @ApiPropertyOptional({ format: 'uuid' }) @IsOptional() @IsUUID() partnerId?: string;
}

export class ConcernView {
  @ApiProperty({ format: 'uuid' }) concernId!: string;
}
