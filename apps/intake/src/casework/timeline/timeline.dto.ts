import { ApiPropertyOptional } from '@nestjs/swagger';
import { PageQuery, TrueOrFalse } from '@safeguard/platform';
import { IsBoolean, IsOptional } from 'class-validator';

export class TimelineQuery extends PageQuery {
  /** The latest first; left out, the oldest. A cursor belongs to the order it came from. */
  @ApiPropertyOptional({ default: false })
  @IsOptional()
  @TrueOrFalse()
  @IsBoolean()
  newestFirst?: boolean;
}
