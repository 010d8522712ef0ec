import { Body, Controller, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ArrivalDto, ArrivalView } from './arrival.dto.js';
import { ArrivalReportService } from './arrival-report.service.js';

@ApiTags('arrival and follow-up')
@Controller('api/returns/:caseRef/arrival')
export class ArrivalController {
  constructor(private readonly arrivals: ArrivalReportService) {}

  /** The leading partner met the person, met somebody in trouble, or met nobody. */
  @Post()
  @Allows('arrival.record')
  @Idempotent()
  @ApiCreatedResponse({ type: ArrivalView })
  @ApiProblems('not-found', 'arrival-confirmed', 'arrival-called-off', 'arrival-too-early')
  record(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: ArrivalDto): Promise<ArrivalView> {
    return this.arrivals.record(caller, caseRef, dto);
  }
}
