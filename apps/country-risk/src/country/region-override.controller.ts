import { Body, Controller, Param } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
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
  @Read('', { right: 'country.read', answer: RegionOverrideListView })
  async list(@Param('code') code: string): Promise<RegionOverrideListView> {
    return { items: await this.overrides.list(code) };
  }

  /** Raises a dimension of a region at once, or proposes to lower D1 by one step. Affected open returns are reviewed again. */
  @Action('', { right: 'country-event.record', answer: EnteredOverrideView })
  enter(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() entry: RegionOverrideDto): Promise<EnteredOverrideView> {
    return this.overrides.enter(caller, code, entry);
  }

  /** Confirms the lowering of D1 as the second analyst, which puts it into effect. */
  @Action(':overrideId/confirmation', {
    right: 'country-event.record',
    status: 200,
    answer: RegionOverrideView,
    problems: ['already-ended', 'override-stands', 'lowering-outdated', 'second-analyst'],
  })
  confirm(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @UuidParam('overrideId') overrideId: string,
  ): Promise<RegionOverrideView> {
    return this.overrides.confirm(caller, code, overrideId);
  }

  /** Ends an override, with a reason. An override that raises a level stays in effect until a second analyst also ends it. */
  @Action(':overrideId/end', {
    right: 'country-event.record',
    status: 200,
    answer: RegionOverrideView,
    problems: ['already-ended', 'second-analyst', 'revision-changed'],
  })
  end(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @UuidParam('overrideId') overrideId: string,
    @Body() { reason }: RegionOverrideEndDto,
  ): Promise<RegionOverrideView> {
    return this.overrides.end(caller, code, overrideId, reason);
  }

  /** Cancels a pending end request by any analyst. Ending the override later needs two analysts again. */
  @Action(':overrideId/keeping', { right: 'country-event.record', status: 200, answer: RegionOverrideView, problems: ['already-ended'] })
  keep(
    @CurrentCaller() caller: Caller,
    @Param('code') code: string,
    @UuidParam('overrideId') overrideId: string,
  ): Promise<RegionOverrideView> {
    return this.overrides.cancelEndRequest(caller, code, overrideId);
  }
}
