import { Body, Controller } from '@nestjs/common';
import { ApiBody, ApiCreatedResponse } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { CaseRef, IfMatch, OptionalIfMatch, UuidParam } from '@safeguard/platform';
import { Action } from '@safeguard/routes';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { AddEvidenceBody } from '../create/planned-return.dto.js';
import { RevisionService } from '../revision/revision.service.js';
import type { Revised } from '../revision/revision-record.service.js';
import { evidenceBody } from './evidence-body.js';
import { RecordedEvidenceDto, RetractEvidenceDto } from './evidence.dto.js';

/** Records the evidence of a case. A record is never edited, but it can be retracted (docs/concepts/evidence.md). */
@Controller('api/returns/:caseRef/evidence')
export class EvidenceController {
  constructor(private readonly revisions: RevisionService) {}

  /** Records evidence. Each record creates a revision, and an adverse finding also sets the related fact. */
  @Action('', {
    right: 'return.evidence',
    answer: RecordedEvidenceDto,
    problems: ['invalid-fields', 'revision-required', 'case-ended', 'too-much-evidence'],
  })
  @ApiBody({
    type: AddEvidenceBody,
    description: 'Adding evidence creates a revision. An adverse finding also sets the related fact.',
    examples: {
      assessment: {
        summary: 'An individual risk assessment that the officer has on file',
        value: {
          evidence: [
            {
              kind: 'EV-01',
              outcome: 'favourable',
              basis: 'shown',
              issuerRole: 'assessor',
              validFrom: '2027-01-02',
              document: 'RA-2027-0042',
            },
          ],
        },
      },
    },
  })
  add(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @OptionalIfMatch() revision: number | undefined,
    @Body() body: unknown,
  ): Promise<Revised & CaseAnswer> {
    const of = { caseRef, ...(revision === undefined ? {} : { revision }) };
    return this.revisions.revise(caller, of, { right: 'return.evidence', kind: 'add-evidence' }, evidenceBody(body));
  }

  /** Retracts an evidence record. It stays on file but no longer counts. */
  @Action(':evidenceId/retraction', {
    right: 'return.evidence',
    problems: ['not-own-side', 'senior-required', 'revision-required', 'case-ended'],
  })
  @ApiCreatedResponse({ description: 'caseRef, revision, state, reasons' })
  retract(
    @CurrentCaller() caller: Caller,
    @CaseRef() caseRef: string,
    @UuidParam('evidenceId') evidenceId: string,
    @IfMatch() revision: number,
    @Body() dto: RetractEvidenceDto,
  ): Promise<Revised & CaseAnswer> {
    const revising = { right: 'return.evidence', kind: 'retract-evidence', retracts: [evidenceId] } as const;
    return this.revisions.revise(caller, { caseRef, revision }, revising, { act: dto });
  }
}
