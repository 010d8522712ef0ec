import { Body, Controller, Header } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
import { CaseAction } from '../../case/act/case-action.decorator.js';
import type { ActAnswerDto } from '../../case/act/case-answer.dto.js';
import { CallReportService } from './call-report.service.js';
import { CallViewService } from './call-view.service.js';
import { CallChoiceDto, CallReportDto, CallTimesDto, CallView } from './call.dto.js';
import { CallService } from './call.service.js';

const PROBLEMS = ['not-before-departure', 'too-many-call-steps'];

@Controller('api/returns/:caseRef/call')
export class CallController {
  constructor(
    private readonly calls: CallService,
    private readonly reports: CallReportService,
    private readonly views: CallViewService,
  ) {}

  /** Shows the call between the person and the lead partner: its state, times and reports. */
  @Read('', { right: 'call.read', answer: CallView })
  @Header('cache-control', 'no-store')
  read(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<CallView> {
    return this.views.read(caller, caseRef);
  }

  /** Asks the lead partner to propose times, because the person wants a call. It needs consent CN-02, and replaces any earlier times. */
  @CaseAction('request', { right: 'call.arrange', problems: [...PROBLEMS, 'call-not-possible'] })
  request(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<ActAnswerDto> {
    return this.calls.request(caller, caseRef);
  }

  /** Records that the person wants no call, and cancels a pending one. This changes no safeguard. */
  @CaseAction('decline', { right: 'call.arrange', problems: PROBLEMS })
  decline(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<ActAnswerDto> {
    return this.calls.decline(caller, caseRef);
  }

  /** Proposes times for a requested call, as the lead partner. They replace any earlier or chosen time. */
  @CaseAction('times', { right: 'call.propose', problems: [...PROBLEMS, 'call-not-pending'] })
  propose(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: CallTimesDto): Promise<ActAnswerDto> {
    return this.calls.propose(caller, caseRef, dto);
  }

  /** Chooses one of the proposed times, and tells the partner. */
  @CaseAction('choice', { right: 'call.arrange', problems: [...PROBLEMS, 'call-not-possible'] })
  choose(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: CallChoiceDto): Promise<ActAnswerDto> {
    return this.calls.choose(caller, caseRef, dto);
  }

  /** Records whether the call took place, and what it changed. Each side reports for itself. */
  @CaseAction('report', { right: 'call.report', problems: ['case-ended', 'too-many-call-steps', 'call-not-pending'] })
  report(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: CallReportDto): Promise<ActAnswerDto> {
    return this.reports.report(caller, caseRef, dto);
  }
}
