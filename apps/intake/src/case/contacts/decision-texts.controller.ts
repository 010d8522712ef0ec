import { Body, Controller, Get, Put } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems } from '@safeguard/platform';
import { DecisionTextsDto, DecisionTextsView } from './decision-texts.dto.js';
import { DecisionTextsService } from './decision-texts.service.js';

@Controller('api/decision-texts')
export class DecisionTextsController {
  constructor(private readonly texts: DecisionTextsService) {}

  /** Returns the letterhead and remedies texts of the caller's authority, and the States' standard texts. */
  @Get()
  @Allows('decision-texts.read')
  @ApiOkResponse({ type: DecisionTextsView })
  read(@CurrentCaller() caller: Caller): Promise<DecisionTextsView> {
    return this.texts.read(caller);
  }

  /** Sets the letterhead and remedies texts of the authority's future decisions. Signed decisions keep theirs. */
  @Put()
  @Allows('decision-texts.set')
  @Idempotent()
  @ApiOkResponse({ type: DecisionTextsView })
  @ApiProblems('invalid-fields')
  save(@CurrentCaller() caller: Caller, @Body() dto: DecisionTextsDto): Promise<DecisionTextsView> {
    return this.texts.save(caller, dto);
  }
}
