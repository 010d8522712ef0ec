import { Controller, Get, Header, Param } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ReviewReasonsView } from './reasons.dto.js';
import { ReviewReasonsService } from './reasons.service.js';

@Controller('api/returns/:caseRef/reasons')
export class ReviewReasonsController {
  constructor(private readonly reasons: ReviewReasonsService) {}

  /** Explains why each open safeguard applies to this person, and what set the risk levels. Also available to invited users, who cannot read risk reviews. */
  @Get()
  @Allows('return.read-reasons')
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ type: ReviewReasonsView })
  @ApiProblems('not-found', 'service-unavailable')
  read(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<ReviewReasonsView> {
    return this.reasons.read(caller, caseRef);
  }
}
