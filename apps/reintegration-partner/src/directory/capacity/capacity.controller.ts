import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { CapacityView, CountedView, DaysQueryDto, FreePlacesDto } from './capacity.dto.js';
import { CapacityService } from './capacity.service.js';

@Controller('api/partners/:id')
export class CapacityController {
  constructor(private readonly capacity: CapacityService) {}

  /** Returns a service's total and free places for each day. */
  @Get('services/:serviceId/free-places')
  @Allows('partner.read')
  @ApiOkResponse({ type: CapacityView })
  @ApiProblems('not-found')
  read(
    @CurrentCaller() caller: Caller,
    @Param('id', UuidPipe) id: string,
    @Param('serviceId', UuidPipe) serviceId: string,
    @Query() query: DaysQueryDto,
  ): Promise<CapacityView> {
    return this.capacity.read(caller, id, serviceId, query);
  }

  /** Sets the number of free places, for given days or from now on, because others use the beds too. Reserved places stay reserved. */
  @Post('services/:serviceId/free-places')
  @HttpCode(200)
  @Allows('partner.write')
  @Idempotent()
  @ApiOkResponse({ type: CapacityView })
  @ApiProblems('not-found', 'revision-changed')
  setFree(
    @CurrentCaller() caller: Caller,
    @Param('id', UuidPipe) id: string,
    @Param('serviceId', UuidPipe) serviceId: string,
    @Body() dto: FreePlacesDto,
  ): Promise<CapacityView> {
    return this.capacity.setFree(caller, id, serviceId, dto);
  }

  /** Confirms that all capacity figures are still correct. The partner is asked again after 14 days. */
  @Post('counted')
  @HttpCode(200)
  @Allows('partner.write')
  @Idempotent()
  @ApiOkResponse({ type: CountedView })
  @ApiProblems('not-found')
  counted(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<CountedView> {
    return this.capacity.counted(caller, id);
  }
}
