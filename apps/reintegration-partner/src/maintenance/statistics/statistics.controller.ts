import { Controller, Get, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows } from '@safeguard/identity';
import { DestinationStatisticsList, StatisticsQueryDto } from './statistics.dto.js';
import { StatisticsService } from './statistics.service.js';

@ApiTags('statistics')
@Controller('api/statistics/reintegration-partner')
export class StatisticsController {
  constructor(private readonly statistics: StatisticsService) {}

  /** Support, arrivals and follow-ups by destination, of a quarter that is over; small numbers are suppressed. */
  @Get()
  @Allows('statistics.read')
  @ApiOkResponse({ type: DestinationStatisticsList })
  destinations(@Query() { quarter }: StatisticsQueryDto): Promise<DestinationStatisticsList> {
    return this.statistics.destinations(quarter);
  }
}
