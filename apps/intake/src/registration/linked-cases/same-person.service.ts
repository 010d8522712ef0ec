import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import { requireIndependentOfStop } from '../../case/approval-rules/own-decision.service.js';
import { isAsShown, unreviewedCases } from './linked-case.js';
import type { EarlierFilesReviewDto, ReviewedFilesDto } from './same-person.dto.js';
import { hasFurtherFiles, insertFileReviews, isRegisteredBy, relatedFiles, activeLinkedCaseHolds } from './same-person.queries.js';

/**
 * Records a senior officer's review of linked cases, which ends the hold on a return (G-08). The database places that hold when a person
 * with an open, refused or suspended return is registered again. This stops a new case from bypassing a refusal.
 */
@Injectable()
export class SamePersonService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
  ) {}

  /**
   * Throws `nothing-held` (409) or `separation-of-duties` (403). Throws `outcomes-not-named` (409) with the cases that are missing or have
   * changed since they were read.
   */
  review(caller: Caller, caseRef: string, revision: number, dto: EarlierFilesReviewDto): Promise<ReviewedFilesDto> {
    return this.cases.perform(caller, { caseRef, revision, right: 'return.review-earlier-files' }, async (tx, snapshot) => {
      const { returnId } = snapshot;
      const holds = await activeLinkedCaseHolds(tx, [returnId]);
      if (holds.length === 0) throw new Problem('nothing-held', 409, 'This return is not on hold for a linked case.');
      if (await isRegisteredBy(tx, returnId, caller.userId))
        throw new Problem(
          'separation-of-duties',
          403,
          'The officer who registered the return cannot review its linked cases. Ask another senior officer.',
        );
      await requireIndependentOfStop(tx, caller, returnId);
      const files = await relatedFiles(tx, returnId);
      const missing = unreviewedCases(files, dto.files);
      if (missing.length > 0)
        throw new Problem('outcomes-not-named', 409, 'List every linked case with its current status.', {
          files: missing.map(({ fileRef, authority, outcome }) => ({ fileRef, authority, outcome })),
        });
      // Only current statuses are stored, so a reviewer cannot confirm a future status in advance.
      const open = dto.files.filter((named) => files.some((file) => isAsShown(file, named)));
      const furtherFiles = await hasFurtherFiles(tx, returnId, files);
      const recorded = await this.acts.record(tx, snapshot, {
        kind: 'review-earlier-files',
        caller,
        right: 'return.review-earlier-files',
        reasons: dto.reasons,
        payload: { files: open.map(({ fileRef, outcome, questions }) => ({ fileRef, outcome, questions })) },
        logged: { furtherFiles },
      });
      const { actId, recordedAt: at } = recorded;
      await insertFileReviews(tx, { returnId, actId, userId: caller.userId, at }, open);
      for (const { stopId } of furtherFiles ? [] : holds) {
        const ended = { stop_end_id: newId(), stop_id: stopId, ended_by: caller.userId, ended_role: recorded.role, ended_at: at };
        await this.acts.effect(tx, snapshot, recorded, 'stop_end', ended);
      }
      return { result: { actId, furtherFiles } };
    });
  }
}
