import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { DecisionTextsDto, DecisionTextsView } from './decision-texts.dto.js';
import { StoredDecisionTexts } from './decision-texts.entity.js';
import { NO_DECISION_TEXTS } from './decision-texts.js';
import type { DecisionTexts } from './decision-texts.js';
import { loadStandardRemedies } from './standard-remedies.loader.js';

/** Keeps each authority's letterhead and remedies texts. */
@Injectable()
export class DecisionTextsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async of(tx: Tx, organisation: string): Promise<DecisionTexts> {
    return (await tx.getRepository(StoredDecisionTexts).findOneBy({ organisation }))?.texts ?? NO_DECISION_TEXTS;
  }

  async read(caller: Caller): Promise<DecisionTextsView> {
    const texts = await this.transactions.run(caller, (tx) => this.of(tx, caller.organisation));
    return { ...texts, standards: await loadStandardRemedies() };
  }

  async save(caller: Caller, { letterhead, forced, voluntary, refusal }: DecisionTextsDto): Promise<DecisionTextsView> {
    const { organisation } = caller;
    const texts: DecisionTexts = {
      letterhead: letterhead == null ? null : { name: letterhead.name, address: letterhead.address, contact: letterhead.contact ?? null },
      forced: forced ?? null,
      voluntary: voluntary ?? null,
      refusal: refusal ?? null,
    };
    const standards = await loadStandardRemedies();
    return this.transactions.answer(caller, async (tx) => {
      await tx
        .createQueryBuilder()
        .insert()
        .into(StoredDecisionTexts)
        .values({ organisation, texts })
        .orUpdate(['texts'], ['organisation'])
        .execute();
      await recordAudit(tx, { action: 'decision-texts.set', caller, subject: organisation, detail: {} }, this.clock.now());
      return { ...texts, standards };
    });
  }
}
