import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import { PassageSearchDto, PassageSearchView } from './search.dto.js';
import { SearchService } from './search.service.js';

@Controller('api/countries/:code/passages')
export class PassageSearchController {
  constructor(private readonly searches: SearchService) {}

  /** Searches a country's reports and brief by a question, a topic or both. It is a POST, so that the words appear in no address. */
  @Post('search')
  @HttpCode(200)
  @Allows('country.read')
  @ApiOkResponse({ type: PassageSearchView })
  @ApiProblems('not-found', 'invalid-fields')
  search(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() asked: PassageSearchDto): Promise<PassageSearchView> {
    return this.searches.search(caller, code, asked);
  }
}
