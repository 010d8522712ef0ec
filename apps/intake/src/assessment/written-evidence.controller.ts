import { Body, Controller, Header } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, IfMatch } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { RecordedEvidenceDto } from '../registration/evidence/evidence.dto.js';
import { SafetyPlanDto, SafetyPlanView } from './safety-plan/safety-plan.dto.js';
import { SafetyPlanService } from './safety-plan/safety-plan.service.js';
import { SeniorReviewDto, SeniorReviewsView } from './senior-review/senior-review.dto.js';
import { SeniorReviewService } from './senior-review/senior-review.service.js';
import type { Filed } from './written-evidence.service.js';

const FILING = [
  'invalid-fields',
  'not-found',
  'not-submitted',
  'revision-changed',
  'revision-required',
  'case-ended',
  'too-much-evidence',
] as const;

/** Serves the safety plan and the senior review (docs/concepts/evidence.md). */
@Controller('api/returns/:caseRef')
export class WrittenEvidenceController {
  constructor(
    private readonly plans: SafetyPlanService,
    private readonly reviews: SeniorReviewService,
  ) {}

  /** Returns the written safety plan, and the risks that it must answer. */
  @Read('safety-plan', { right: 'return.read', answer: SafetyPlanView, problems: ['identity-unreadable'] })
  @Header('cache-control', 'no-store')
  readPlan(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<SafetyPlanView> {
    return this.plans.read(caller, caseRef);
  }

  /** Files a safety plan (EV-02). It creates a revision, and requests the services that its measures name. */
  @Action('safety-plan', { right: 'return.safety-plan', answer: RecordedEvidenceDto, problems: [...FILING] })
  writePlan(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: SafetyPlanDto,
  ): Promise<Filed> {
    return this.plans.write(caller, caseRef, revision, dto);
  }

  /** Lists the written senior reviews. */
  @Read('senior-review', { right: 'return.read', answer: SeniorReviewsView, problems: ['identity-unreadable'] })
  @Header('cache-control', 'no-store')
  listReviews(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<SeniorReviewsView> {
    return this.reviews.list(caller, caseRef);
  }

  /** Files a senior review (EV-34) with reasons for each safeguard. It creates a revision. */
  @Action('senior-review', { right: 'return.senior-review', answer: RecordedEvidenceDto, problems: [...FILING] })
  writeReview(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: SeniorReviewDto,
  ): Promise<Filed> {
    return this.reviews.write(caller, caseRef, revision, dto);
  }
}
