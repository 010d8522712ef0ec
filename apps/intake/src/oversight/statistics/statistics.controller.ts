import { Controller, Get } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { QuarterListView } from './statistics.dto.js';
import { StatisticsService } from './statistics.service.js';

@ApiTags('statistics')
@Controller('api/statistics/intake')
export class StatisticsController {
  constructor(private readonly statistics: StatisticsService) {}

  /** Registrations, outcomes, safeguards and time to answer, by quarter; small numbers are suppressed. */
  @Get()
  @Allows('statistics.read')
  @ApiOkResponse({ type: QuarterListView })
  async list(@CurrentCaller() caller: Caller): Promise<QuarterListView> {
    return { items: await this.statistics.list(caller) };
  }
}
