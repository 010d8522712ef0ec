import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { usualEnd } from '../../person/facts/evidence-in-force.js';
import { NO_PATCH } from '../../registration/revision/read-patch.js';
import { RevisionService } from '../../registration/revision/revision.service.js';
import type { DisclosureCheckDto } from './disclosure-check.dto.js';

const RIGHT = 'return.check-disclosure';

/**
 * Records the disclosure check (EV-29): what was sent to whom, and on which basis. It is the only statement that a data protection officer
 * makes on a case.
 */
@Injectable()
export class DisclosureCheckService {
  constructor(
    private readonly cases: CaseActService,
    private readonly revisions: RevisionService,
  ) {}

  record(caller: Caller, caseRef: string, dto: DisclosureCheckDto): Promise<CaseAnswer & { readonly evidenceIds: readonly string[] }> {
    return this.cases.perform(caller, { caseRef, right: RIGHT }, async (tx, snapshot, now) => {
      const { outcome, ...act } = dto;
      const validFrom = dayOf(now);
      const issuerRole = 'data-protection-officer' as const;
      const check = { kind: 'EV-29', outcome, basis: 'issued', issuerRole, validFrom, validUntil: usualEnd('EV-29', validFrom) } as const;
      const patch = { ...NO_PATCH, evidence: [check], act };
      const { result, ...more } = await this.revisions.change(tx, caller, snapshot, { right: RIGHT, kind: 'add-evidence' }, patch, now);
      return { ...more, result: { evidenceIds: result.evidenceIds } };
    });
  }
}
