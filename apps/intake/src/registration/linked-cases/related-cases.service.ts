import { Injectable } from '@nestjs/common';
import { messageOf, MAX_RELATED, ReturnRelated } from '@safeguard/contracts';
import type { FactsOnRecord } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { removedRelativeMessages } from '../../case/projections/support/removed-relatives.service.js';
import { relatedCases, relatedCasesOfEach } from './same-person.queries.js';

/**
 * Tells other services which cases are related, because only intake knows this. A partner barred from one case must also be barred from the
 * other cases of the person and their family.
 */
@Injectable()
export class RelatedCasesService {
  constructor(private readonly outbox: Outbox) {}

  /**
   * Returns the related cases. If there are too many, it returns one more than a message can hold, so that a query is refused rather than
   * given an incomplete result.
   */
  of(tx: Tx, caseRef: string): Promise<string[]> {
    return relatedCases(tx, caseRef, MAX_RELATED + 1);
  }

  /**
   * Adds the related cases to revision messages that are stored but not yet sent. A separate message might arrive after partners have been
   * asked. Removed relatives are reported too, because a new or corrected identity may belong to a removed relative or to their former
   * family.
   */
  async addToMessages(tx: Tx, unsent: readonly { readonly returnId: string; readonly facts: FactsOnRecord }[]): Promise<void> {
    if (unsent.length === 0) return;
    const returnIds = unsent.map(({ returnId }) => returnId);
    const found = await relatedCasesOfEach(tx, returnIds, MAX_RELATED);
    for (const { returnId, facts } of unsent) {
      const related = found.get(returnId) ?? [];
      if (related.length > 0) facts.related = related;
      // Removes stale references, because a rolled-back batch may have left references to its cases here.
      else if (facts.related !== undefined) delete facts.related;
    }
    await this.outbox.add(tx, await removedRelativeMessages(tx, returnIds));
  }

  /** Sends the related cases, if any, to reintegration-partner. `partnerId` is the partner that was just barred from the case. */
  async announce(tx: Tx, about: Pick<ReturnRelated, 'caseRef' | 'partnerId'>): Promise<void> {
    const related = await relatedCases(tx, about.caseRef, MAX_RELATED);
    if (related.length > 0) await this.outbox.add(tx, [messageOf(ReturnRelated, { ...about, related })]);
  }
}
