import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ArrivalDto, ArrivalRetractionView, ArrivalView } from './arrival.dto.js';
import { ArrivalReportService } from './arrival-report.service.js';
import { ArrivalRetractionService } from './arrival-retraction.service.js';

@Controller('api/returns/:caseRef/arrival')
export class ArrivalController {
  constructor(
    private readonly arrivals: ArrivalReportService,
    private readonly retractions: ArrivalRetractionService,
  ) {}

  /** Records the lead partner's report that the person arrived safely, arrived with a concern, or did not arrive. */
  @Post()
  @Allows('arrival.record')
  @Idempotent()
  @ApiCreatedResponse({ type: ArrivalView })
  @ApiProblems('not-found', 'arrival-confirmed', 'arrival-called-off', 'arrival-too-early')
  record(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string, @Body() dto: ArrivalDto): Promise<ArrivalView> {
    return this.arrivals.record(caller, caseRef, dto);
  }

  /** Retracts an arrival that was confirmed by mistake. Its visits are cancelled, and the original deadline applies again. */
  @Post('retraction')
  @HttpCode(200)
  @Allows('arrival.record')
  @Idempotent()
  @ApiOkResponse({ type: ArrivalRetractionView })
  @ApiProblems('not-found', 'arrival-not-retractable')
  retract(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<ArrivalRetractionView> {
    return this.retractions.retract(caller, caseRef.toLowerCase());
  }
}
