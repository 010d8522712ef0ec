import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import {
  EnteredOverrideView,
  RegionOverrideDto,
  RegionOverrideEndDto,
  RegionOverrideListView,
  RegionOverrideView,
} from './region-override.dto.js';
import { RegionOverrideService } from './region-override.service.js';

@Controller('api/countries/:code/region-overrides')
export class RegionOverrideController {
  constructor(private readonly overrides: RegionOverrideService) {}

  /** Lists the overrides that have not ended, including unconfirmed ones, newest first. */
  @Get()
  @Allows('country.read')
  @ApiOkResponse({ type: RegionOverrideListView })
  @ApiProblems('not-found')
  async list(@Param('code') code: string): Promise<RegionOverrideListView> {
    return { items: await this.overrides.list(code) };
  }

  /** Raises a dimension of a region at once, or proposes to lower D1 by one step. Affected open returns are reviewed again. */
  @Post()
  @Allows('country-event.record')
  @Idempotent()
  @ApiCreatedResponse({ type: EnteredOverrideView })
  @ApiProblems('not-found', 'invalid-fields')
  enter(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() entry: RegionOverrideDto): Promise<EnteredOverrideView> {
    return this.overrides.enter(caller, code, entry);
  }

  /** Confirms the lowering of D1 as the second analyst, which puts it into effect. */
  @Post(':overrideId/confirmation')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: RegionOverrideView })
  @ApiProblems('not-found', 'already-ended', 'override-stands', 'lowering-outdated', 'second-analyst')
  confirm(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @Param('overrideId', UuidPipe) overrideId: string,
  ): Promise<RegionOverrideView> {
    return this.overrides.confirm(caller, code, overrideId);
  }

  /** Ends an override, with a reason. An override that raises a level stays in effect until a second analyst also ends it. */
  @Post(':overrideId/end')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: RegionOverrideView })
  @ApiProblems('not-found', 'already-ended', 'second-analyst', 'revision-changed')
  end(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @Param('overrideId', UuidPipe) overrideId: string,
    @Body() { reason }: RegionOverrideEndDto,
  ): Promise<RegionOverrideView> {
    return this.overrides.end(caller, code, overrideId, reason);
  }

  /** Cancels a pending end request by any analyst. Ending the override later needs two analysts again. */
  @Post(':overrideId/keeping')
  @HttpCode(200)
  @Allows('country-event.record')
  @Idempotent()
  @ApiOkResponse({ type: RegionOverrideView })
  @ApiProblems('not-found', 'already-ended')
  keep(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @Param('overrideId', UuidPipe) overrideId: string,
  ): Promise<RegionOverrideView> {
    return this.overrides.cancelEndRequest(caller, code, overrideId);
  }
}
