import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { asSystem, recordAudit, Transactions } from '@safeguard/persistence';
import { Clock, invalidField, NotFoundOrDenied } from '@safeguard/platform';
import { CaseEffectsService } from '../support-request/case-effects.service.js';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { caseOfRequest, formerLeadOf } from './matching.queries.js';

/**
 * Ends the access of a former lead partner that keeps looking after a departed person until another takes over. Unlike a bar, this puts no
 * evidence in doubt and affects no other case.
 */
@Injectable()
export class FormerLeadService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly effects: CaseEffectsService,
    private readonly clock: Clock,
  ) {}

  endAccess(caller: Caller, requestId: string, partnerId: string): Promise<{ readonly partnerId: string }> {
    return this.transactions.answer(caller, async (tx) => {
      const caseRef = await caseOfRequest(tx, requestId);
      const each = caseRef === undefined ? undefined : (await this.cases.lock(tx, [caseRef])).get(caseRef);
      if (each?.authority !== caller.organisation)
        throw new NotFoundOrDenied('The support request was not found, or you do not have access to it.');
      if ((await asSystem(tx, () => formerLeadOf(tx, each.caseRef))) !== partnerId)
        throw invalidField('#/partnerId', 'former-lead', 'must be the former lead partner that still has access');
      const at = this.clock.now();
      await asSystem(tx, () => this.effects.releaseFormerLead(tx, each, partnerId, at));
      const detail = { supportRequestId: each.requestId, partnerId };
      await recordAudit(tx, { action: 'support-request.end-access', caller, subject: each.caseRef, detail }, at);
      return { partnerId };
    });
  }
}
