import { Controller, Get, Param, Query } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import { CountryListView, CountryQuery, CountryView, LevelHistoryView } from './country.dto.js';
import { CountryService } from './country.service.js';

@Controller('api/countries')
export class CountryController {
  constructor(private readonly countries: CountryService) {}

  /** Every destination with its level today. */
  @Get()
  @Allows('country.read')
  @ApiOkResponse({ type: CountryListView })
  list(): Promise<CountryListView> {
    return this.countries.list();
  }

  /** Returns a destination's profile, today or as of a given day, with the provenance and age of every value. */
  @Get(':code')
  @Allows('country.read')
  @ApiOkResponse({ type: CountryView })
  @ApiProblems('not-found', 'invalid-fields')
  read(@CurrentCaller() caller: Caller, @Param('code') code: string, @Query() query: CountryQuery): Promise<CountryView> {
    return this.countries.read(caller, code, query);
  }

  /** Lists the days on which the country's overall level changed under the current rulebook, latest first. */
  @Get(':code/levels')
  @Allows('country.read')
  @ApiOkResponse({ type: LevelHistoryView })
  @ApiProblems('not-found')
  levels(@Param('code') code: string): Promise<LevelHistoryView> {
    return this.countries.levels(code);
  }
}
