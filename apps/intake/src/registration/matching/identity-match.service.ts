import { Injectable } from '@nestjs/common';
import { purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { raisedAlert, subjectOf } from '../../case/act/alert-messages.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import { requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { endedConsentAlerts } from '../../case/disclosure/deletion-notices.service.js';
import { RelatedCasesService } from '../linked-cases/related-cases.service.js';
import type { IdentityDecisionAnswerDto, IdentityDecisionDto, IdentityMatchListView } from './identity-match.dto.js';
import { identityMatches, insertIdentityDecision } from './identity-match.queries.js';

/** Shows a case's identity matches, and records whether two entries are the same person or different people. */
@Injectable()
export class IdentityMatchService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly related: RelatedCasesService,
    private readonly clock: Clock,
  ) {}

  list(caller: Caller, caseRef: string): Promise<IdentityMatchListView> {
    return this.transactions.run(caller, async (tx) => {
      const { returnId, roles } = await requireVisibleCase(tx, caller, caseRef, 'return.read-matches');
      const items = await identityMatches(tx, returnId);
      const detail = { purpose: purposeOf(roles), what: 'identity-matches' };
      await recordAudit(tx, { action: 'return.read', caller, subject: caseRef, detail }, this.clock.now());
      return { items };
    });
  }

  /**
   * Records a decision on a match. The database rejects an unknown or already decided match, and a confirmation by a user who may not give
   * it.
   */
  decide(caller: Caller, caseRef: string, matchId: string, { answer, reasons }: IdentityDecisionDto): Promise<IdentityDecisionAnswerDto> {
    const right = 'return.decide-identity';
    return this.cases.perform(caller, { caseRef, right }, async (tx, snapshot, now) => {
      const { returnId } = snapshot;
      const kind = answer === 'same' ? 'same-person' : 'different-people';
      const { actId } = await this.acts.record(tx, snapshot, { kind, caller, right, reasons, logged: { matchId } });
      const { inForce, needsSecondPerson } = await insertIdentityDecision(tx, { actId, returnId, matchId, answer, userId: caller.userId });
      const result = { actId, inForce };
      if (answer === 'different')
        return {
          result,
          alerts: inForce && needsSecondPerson ? [raisedAlert('AL-50', snapshot, { at: now, subject: subjectOf(actId) })] : [],
        };
      await this.related.announce(tx, { caseRef });
      return { result, alerts: await endedConsentAlerts(tx, [returnId], now) };
    });
  }
}
