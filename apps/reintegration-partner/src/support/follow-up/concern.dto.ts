import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { DANGERS, TRAFFICKING_SIGNS } from '@safeguard/contracts';
import { Type } from 'class-transformer';
import { IsIn, IsOptional, IsUUID, ValidateNested } from 'class-validator';
import { ToldDto } from '../arrival/arrival.dto.js';

/** Something is wrong now. Coded, as everywhere: what it is about is told to people, by telephone. */
export class ConcernDto {
  @ApiProperty({ enum: DANGERS }) @IsIn(DANGERS) safety!: (typeof DANGERS)[number];
  @ApiPropertyOptional({ enum: TRAFFICKING_SIGNS, default: 'unknown' })
  @IsOptional()
  @IsIn(TRAFFICKING_SIGNS)
  retrafficking?: (typeof TRAFFICKING_SIGNS)[number];
  @ApiPropertyOptional({ type: ToldDto }) @IsOptional() @ValidateNested() @Type(() => ToldDto) told?: ToldDto;
  /** A liaison says whose word it is. Left out: of the partner that leads where that has no account, else of another that has none. */
  @ApiPropertyOptional({ format: 'uuid' }) @IsOptional() @IsUUID() partnerId?: string;
}

export class ConcernView {
  @ApiProperty({ format: 'uuid' }) concernId!: string;
}
