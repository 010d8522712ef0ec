import { Body, Controller, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { DisclosureCheckAnswerDto, DisclosureCheckDto } from './disclosure-check.dto.js';
import { DisclosureCheckService } from './disclosure-check.service.js';

@Controller('api/returns/:caseRef/disclosure-check')
export class DisclosureCheckController {
  constructor(private readonly checks: DisclosureCheckService) {}

  /** Records the data protection officer's disclosure check (EV-29). It is valid for 30 days. */
  @Post()
  @Allows('return.check-disclosure')
  @Idempotent()
  @ApiCreatedResponse({ type: DisclosureCheckAnswerDto })
  @ApiProblems('not-found', 'not-submitted', 'case-ended', 'invalid-fields')
  check(
    @CurrentCaller() caller: Caller,
    @Param('caseRef', UuidPipe) caseRef: string,
    @Body() dto: DisclosureCheckDto,
  ): Promise<DisclosureCheckAnswerDto> {
    return this.checks.record(caller, caseRef, dto);
  }
}
