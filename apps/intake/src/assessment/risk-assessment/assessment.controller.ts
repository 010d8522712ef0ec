import { Body, Controller, Header, Param } from '@nestjs/common';
import { ApiParam } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, IfMatch } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { AssessmentDraftService } from './assessment-draft.service.js';
import { AssessmentSigningService } from './assessment-signing.service.js';
import { AssessmentViewService } from './assessment-view.service.js';
import {
  AssessmentPartDto,
  AssessmentSignatureDto,
  AssessmentSignedView,
  AssessmentView,
  DraftPartView,
  SignedAssessmentView,
} from './assessment.dto.js';

/** The written risk assessment of a return (docs/concepts/assessment.md). */
@Controller('api/returns/:caseRef/assessment')
export class AssessmentController {
  constructor(
    private readonly views: AssessmentViewService,
    private readonly drafts: AssessmentDraftService,
    private readonly signing: AssessmentSigningService,
  ) {}

  /** Returns the signed risk assessment, the form's parts and what is still required. An assessor also gets the draft. */
  @Read('', { right: 'return.read-assessment', answer: AssessmentView, problems: ['not-submitted', 'identity-unreadable'] })
  @Header('cache-control', 'no-store')
  read(@CurrentCaller() caller: Caller, @CaseRef() caseRef: string): Promise<AssessmentView> {
    return this.views.read(caller, caseRef);
  }

  /** Returns one signed version of the risk assessment. Only officers and assessors can read a retracted one. */
  @Read('versions/:version', { right: 'return.read-assessment', answer: SignedAssessmentView, problems: ['identity-unreadable'] })
  @Header('cache-control', 'no-store')
  @ApiParam({ name: 'version', type: 'integer', example: 1 })
  readVersion(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Param('version') version: string,
  ): Promise<SignedAssessmentView> {
    return this.views.readVersion(caller, caseRef, Number(version));
  }

  /** Saves one part of the draft, and freezes its new citations. It creates no revision. Repeating a save changes nothing. */
  @Action('parts/:partId', {
    method: 'put',
    right: 'return.assess',
    answer: DraftPartView,
    problems: ['not-submitted', 'not-before-departure', 'draft-changed', 'service-unavailable'],
  })
  @Header('cache-control', 'no-store')
  @ApiParam({ name: 'partId', example: 'account' })
  savePart(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @Param('partId') partId: string,
    @Body() dto: AssessmentPartDto,
  ): Promise<DraftPartView> {
    return this.drafts.save(caller, caseRef, partId, dto);
  }

  /** Signs the draft as the next version. It records the conclusion and files EV-01 as issued by the signer. */
  @Action('signature', {
    right: 'return.sign-assessment',
    answer: AssessmentSignedView,
    problems: [
      'not-submitted',
      'not-before-departure',
      'revision-required',
      'draft-changed',
      'assessment-incomplete',
      'senior-required',
      'too-much-evidence',
    ],
  })
  sign(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @IfMatch() revision: number,
    @Body() dto: AssessmentSignatureDto,
  ): Promise<AssessmentSignedView> {
    return this.signing.sign(caller, { caseRef, revision }, dto.draftDigest);
  }
}
