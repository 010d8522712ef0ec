import { Body, Controller, Get, HttpCode, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse, ApiTags } from '@nestjs/swagger';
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

@ApiTags('countries')
@Controller('api/countries/:code/region-overrides')
export class RegionOverrideController {
  constructor(private readonly overrides: RegionOverrideService) {}

  /** Those not ended, newest first, the unconfirmed among them. */
  @Get()
  @Allows('country.read')
  @ApiOkResponse({ type: RegionOverrideListView })
  @ApiProblems('not-found')
  async list(@Param('code') code: string): Promise<RegionOverrideListView> {
    return { items: await this.overrides.list(code) };
  }

  /** Raises a dimension of a region at once, or proposes to lower D1 by one step. Open returns it touches are reviewed again. */
  @Post()
  @Allows('country-event.record')
  @Idempotent()
  @ApiCreatedResponse({ type: EnteredOverrideView })
  @ApiProblems('not-found', 'invalid-fields')
  enter(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() entry: RegionOverrideDto): Promise<EnteredOverrideView> {
    return this.overrides.enter(caller, code, entry);
  }

  /** A second analyst agrees to lower D1: from then on it counts. */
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

  /** Ends it, with the reason. One that raises counts until a second analyst has ended it too. */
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

  /** Drops the request to end it, one's own or another's: that takes two analysts anew. */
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
    return this.overrides.keep(caller, code, overrideId);
  }
}
