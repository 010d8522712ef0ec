import { Controller, Get, Header, Param } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ReviewReasonsView } from './reasons.dto.js';
import { ReviewReasonsService } from './reasons.service.js';

@ApiTags('risk reviews')
@Controller('api/returns/:caseRef/reasons')
export class ReviewReasonsController {
  constructor(private readonly reasons: ReviewReasonsService) {}

  /** Why each safeguard that stands applies to this person: also for whoever was let into the case, and cannot read risk reviews. */
  @Get()
  @Allows('return.read-file')
  @Header('cache-control', 'no-store')
  @ApiOkResponse({ type: ReviewReasonsView })
  @ApiProblems('not-found', 'service-unavailable')
  read(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<ReviewReasonsView> {
    return this.reasons.read(caller, caseRef);
  }
}
