import { Controller, Get } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CheckedCountriesView } from './checked-countries.dto.js';
import { ReadinessService } from './readiness.service.js';

@Controller('api/readiness/checked-countries')
export class CheckedCountriesController {
  constructor(private readonly readiness: ReadinessService) {}

  /** The countries for which all of an analyst's checks are current. */
  @Get()
  @Allows('health.read')
  @ApiOkResponse({ type: CheckedCountriesView })
  async read(@CurrentCaller() caller: Caller): Promise<CheckedCountriesView> {
    const { destinations } = await this.readiness.read(caller);
    const checked = destinations.filter(({ checks }) => checks.every(({ status }) => status === 'current' || status === 'expiring'));
    // Sort alphabetically, because the original order would reveal where returns are planned.
    return { countries: checked.map(({ country }) => country).sort() };
  }
}
