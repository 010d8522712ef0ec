import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import type { AuthorityContactsView } from './contacts.dto.js';
import { Contacts } from './contacts.js';
import { knownAuthorities } from './contacts.queries.js';
import { StoredDecisionTexts } from './decision-texts.entity.js';
import { isComplete } from './decision-texts.js';

@Injectable()
export class ContactsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly contacts: Contacts,
  ) {}

  async list(caller: Caller): Promise<AuthorityContactsView[]> {
    const { known, stored } = await this.transactions.run(caller, async (tx) => ({
      known: await knownAuthorities(tx),
      stored: await tx.getRepository(StoredDecisionTexts).find(),
    }));
    return [...new Set([...known, ...this.contacts.authorities.keys()])].toSorted().map((authority) => ({
      authority,
      dutyNumber: this.contacts.dutyNumberOf(authority) ?? null,
      complaintsBody: this.contacts.complaintsBodyOf(authority) ?? null,
      hasDecisionTexts: stored.some(({ organisation, texts }) => organisation === authority && isComplete(texts)),
    }));
  }
}
