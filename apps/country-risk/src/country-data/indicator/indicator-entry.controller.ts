import { Body, Controller, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems } from '@safeguard/platform';
import { EnteredView, IndicatorEntryDto } from './indicator-entry.dto.js';
import { IndicatorEntryService } from './indicator-entry.service.js';

@Controller('api/countries/:code/indicators')
export class IndicatorEntryController {
  constructor(private readonly entries: IndicatorEntryService) {}

  /** Enters one value with its source. Affected open returns are reviewed again. */
  @Post()
  @Allows('indicator.import')
  @Idempotent()
  @ApiCreatedResponse({ type: EnteredView })
  @ApiProblems('not-found', 'invalid-fields', 'revision-changed')
  enter(@CurrentCaller() caller: Caller, @Param('code') code: string, @Body() entry: IndicatorEntryDto): Promise<EnteredView> {
    return this.entries.enter(caller, code, entry);
  }
}
