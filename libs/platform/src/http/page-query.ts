import { ApiPropertyOptional } from '@nestjs/swagger';
import { Type } from 'class-transformer';
import { IsInt, IsOptional, IsString, Length, Max, Min } from 'class-validator';

/** A cursor may hold a name: 160 characters of several bytes each, in base64. */
const LONGEST_CURSOR = 2_000;

/** The paging parameters of every list. */
export class PageQuery {
  @ApiPropertyOptional({ minimum: 1, maximum: 200, default: 50 })
  @IsOptional()
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(200)
  limit?: number;
  /** The cursor from the previous page. */
  @ApiPropertyOptional() @IsOptional() @IsString() @Length(1, LONGEST_CURSOR) cursor?: string;
}
