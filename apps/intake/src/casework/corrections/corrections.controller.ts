import { Controller, Get, Param } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { CorrectionsView } from './corrections.dto.js';
import { CorrectionsService } from './corrections.service.js';

@Controller('api/returns/:caseRef/corrections')
export class CorrectionsController {
  constructor(private readonly corrections: CorrectionsService) {}

  /** Lists facts that were entered in error, and facts that can still be marked as errors with `enteredInError`. */
  @Get()
  @Allows('return.read')
  @ApiOkResponse({ type: CorrectionsView })
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<CorrectionsView> {
    return this.corrections.read(caller, caseRef);
  }
}
