import { Controller, Get, Param } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { TravelProgressView } from './travel-progress.dto.js';
import { TravelProgressService } from './travel-progress.service.js';

@Controller('api/returns/:caseRef/travel')
export class TravelProgressController {
  constructor(private readonly progress: TravelProgressService) {}

  /** Shows who did what from the decision to the follow-ups, who meets the person, and which partners need a call. */
  @Get()
  @Allows('return.read')
  @ApiOkResponse({ type: TravelProgressView })
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<TravelProgressView> {
    return this.progress.read(caller, caseRef);
  }
}
