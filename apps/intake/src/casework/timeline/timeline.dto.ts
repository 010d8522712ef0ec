import { ApiPropertyOptional } from '@nestjs/swagger';
import { PageQuery, TrueOrFalse } from '@safeguard/platform';
import { IsBoolean, IsOptional } from 'class-validator';

export class TimelineQuery extends PageQuery {
  /** Lists the latest entries first instead of the oldest. A cursor is valid only for the sort order that produced it. */
  @ApiPropertyOptional({ default: false })
  @IsOptional()
  @TrueOrFalse()
  @IsBoolean()
  newestFirst?: boolean;
}
