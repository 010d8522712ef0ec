import { Body, Controller, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ConcernDto, ConcernView } from './concern.dto.js';
import { ConcernService } from './concern.service.js';

@ApiTags('arrival and follow-up')
@Controller('api/returns/:caseRef/concern')
export class ConcernController {
  constructor(private readonly concerns: ConcernService) {}

  /** The person is not safe, on the way or afterwards: a critical alert leaves at once. */
  @Post()
  @Allows('concern.raise')
  @Idempotent()
  @ApiCreatedResponse({ type: ConcernView })
  @ApiProblems('not-found')
  raise(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: ConcernDto): Promise<ConcernView> {
    return this.concerns.raise(caller, caseRef, dto);
  }
}
