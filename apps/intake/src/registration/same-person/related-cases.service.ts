import { Injectable } from '@nestjs/common';
import { messageOf, MOST_RELATED, ReturnRelated } from '@safeguard/contracts';
import type { FactsOnRecord } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { relatedCases, relatedCasesOfEach } from './same-person.queries.js';

/** Who belongs to whom is known here alone: a partner that is kept from one case is to be kept from her family's and her other files too. */
@Injectable()
export class RelatedCasesService {
  constructor(private readonly outbox: Outbox) {}

  /** Where there are too many, one more than a message holds: a question is then refused, instead of answered for some of them. */
  of(tx: Tx, caseRef: string): Promise<string[]> {
    return relatedCases(tx, caseRef, MOST_RELATED + 1);
  }

  /** Adds them to facts that are about to be sent, once these are on record: a message of its own might come after partners were asked. */
  async nameIn(tx: Tx, unsent: readonly { readonly returnId: string; readonly facts: FactsOnRecord }[]): Promise<void> {
    if (unsent.length === 0) return;
    const returnIds = unsent.map(({ returnId }) => returnId);
    const found = await relatedCasesOfEach(tx, returnIds, MOST_RELATED);
    for (const { returnId, facts } of unsent) {
      const related = found.get(returnId) ?? [];
      if (related.length > 0) facts.related = related;
      // A batch that was rolled back may have named others of itself.
      else if (facts.related !== undefined) delete facts.related;
    }
  }

  /** Names them to reintegration-partner, where there are any; `partnerId`: who has just been kept from the case. */
  async announce(tx: Tx, about: Pick<ReturnRelated, 'caseRef' | 'partnerId'>): Promise<void> {
    const related = await relatedCases(tx, about.caseRef, MOST_RELATED);
    if (related.length > 0) await this.outbox.add(tx, [messageOf(ReturnRelated, { ...about, related })]);
  }
}
