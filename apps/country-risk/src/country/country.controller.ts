import { Controller, Get, Param, Query } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import { CountryListView, CountryQuery, CountryView, LevelHistoryView } from './country.dto.js';
import { CountryService } from './country.service.js';

@ApiTags('countries')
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

  /** A destination's profile: every value with its provenance and age, today or as it stood on a day. */
  @Get(':code')
  @Allows('country.read')
  @ApiOkResponse({ type: CountryView })
  @ApiProblems('not-found', 'invalid-fields')
  read(@CurrentCaller() caller: Caller, @Param('code') code: string, @Query() query: CountryQuery): Promise<CountryView> {
    return this.countries.read(caller, code, query);
  }

  /** The days on which the level of the whole country became another, the latest first, as the rulebook in force reads them. */
  @Get(':code/levels')
  @Allows('country.read')
  @ApiOkResponse({ type: LevelHistoryView })
  @ApiProblems('not-found')
  levels(@Param('code') code: string): Promise<LevelHistoryView> {
    return this.countries.levels(code);
  }
}
