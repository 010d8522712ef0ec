import { Controller, Get } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows } from '@safeguard/identity';
import { DeliveryLog } from './delivery-log.service.js';
import { DeliveryOverview } from './delivery-overview.dto.js';

@Controller('api/deliveries')
export class DeliveryOverviewController {
  constructor(private readonly log: DeliveryLog) {}

  /** Returns the waiting, sent and abandoned deliveries per channel, and the failing receivers. It contains no addresses or contents. */
  @Get()
  @Allows('health.read')
  @ApiOkResponse({ type: DeliveryOverview })
  overview(): Promise<DeliveryOverview> {
    return this.log.overview();
  }
}
