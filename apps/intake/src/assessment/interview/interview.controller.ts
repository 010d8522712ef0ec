import { Body, Controller, Header } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { InterviewFiling } from './interview-filing.service.js';
import type { InterviewFiled } from './interview-filing.service.js';
import { InterviewReading } from './interview-reading.service.js';
import { FiledInterviewDto, InterviewDto, InterviewView } from './interview.dto.js';

/** Serves the counsellor's interview of a person who asks to go home (docs/concepts/own-request.md). */
@Controller('api/returns/:caseRef/interview')
export class InterviewController {
  constructor(
    private readonly filing: InterviewFiling,
    private readonly reading: InterviewReading,
  ) {}

  /** Returns the counsellor's interview, with the person's own words. */
  @Read('', { right: 'return.interview', answer: InterviewView, problems: ['identity-unreadable'] })
  @Header('cache-control', 'no-store')
  read(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<InterviewView> {
    return this.reading.read(caller, caseRef);
  }

  /**
   * Files the counsellor's interview (EV-36). One revision records its facts, the counselling (EV-13), the safety plan (EV-02), the
   * person's choices (EV-30) and any signed consent (EV-12). It removes no risk that somebody else reported. An officer's entry counts as
   * the copy of a paper form.
   */
  @Action('', {
    right: 'return.interview',
    answer: FiledInterviewDto,
    problems: ['not-submitted', 'case-ended', 'too-much-evidence', 'word-of-the-person'],
  })
  file(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string, @Body() dto: InterviewDto): Promise<InterviewFiled> {
    return this.filing.fileRequest(caller, caseRef, dto);
  }
}
