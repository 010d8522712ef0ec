import { Body, Controller } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Action } from '@safeguard/routes';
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
  @Action('', { right: 'arrival.record', answer: ArrivalView, problems: ['arrival-confirmed', 'arrival-called-off', 'arrival-too-early'] })
  record(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: ArrivalDto): Promise<ArrivalView> {
    return this.arrivals.record(caller, caseRef, dto);
  }

  /** Retracts an arrival that was confirmed by mistake. Its visits are cancelled, and the original deadline applies again. */
  @Action('retraction', { right: 'arrival.record', status: 200, answer: ArrivalRetractionView, problems: ['arrival-not-retractable'] })
  retract(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<ArrivalRetractionView> {
    return this.retractions.retract(caller, caseRef.toLowerCase());
  }
}
