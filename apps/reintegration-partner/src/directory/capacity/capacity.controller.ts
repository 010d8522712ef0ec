import { Body, Controller, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { CapacityView, CountedView, DaysQueryDto, FreePlacesDto } from './capacity.dto.js';
import { CapacityService } from './capacity.service.js';

@Controller('api/partners/:id')
export class CapacityController {
  constructor(private readonly capacity: CapacityService) {}

  /** Returns a service's total and free places for each day. */
  @Read('services/:serviceId/free-places', { right: 'partner.read', answer: CapacityView })
  read(
    @CurrentCaller() caller: Caller,
    @UuidParam('id') id: string,
    @UuidParam('serviceId') serviceId: string,
    @Query() query: DaysQueryDto,
  ): Promise<CapacityView> {
    return this.capacity.read(caller, id, serviceId, query);
  }

  /** Sets the number of free places, for given days or from now on, because others use the beds too. Reserved places stay reserved. */
  @Action('services/:serviceId/free-places', { right: 'partner.write', status: 200, answer: CapacityView, problems: ['revision-changed'] })
  setFree(
    @CurrentCaller() caller: Caller,
    @UuidParam('id') id: string,
    @UuidParam('serviceId') serviceId: string,
    @Body() dto: FreePlacesDto,
  ): Promise<CapacityView> {
    return this.capacity.setFree(caller, id, serviceId, dto);
  }

  /** Confirms that all capacity figures are still correct. The partner is asked again after 14 days. */
  @Action('counted', { right: 'partner.write', status: 200, answer: CountedView })
  counted(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<CountedView> {
    return this.capacity.counted(caller, id);
  }
}
