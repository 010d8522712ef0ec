import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, newId, lruCapacity } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { AccountName } from './account.dto.js';
import { encryptedNames, isSamePerson, storeAccount, storePersonLink, linksOf, neverSeenOf } from './account.queries.js';
import type { AccountLink, Linked } from './account.queries.js';

const CACHED_ACCOUNTS = 10_000;
const MAX_LINKS = 500;

const gradeOf = ({ roles }: Caller): string | null => ['senior-officer', 'officer'].find((grade) => roles.includes(grade as never)) ?? null;

/** Tracks the people behind accounts. Two accounts of one person count as one signatory (docs/concepts/data-protection.md). */
@Injectable()
export class AccountService {
  private readonly known = new LRUCache<string, string>(lruCapacity(CACHED_ACCOUNTS));

  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
    private readonly vault: IdentityVault,
  ) {}

  /**
   * Records the caller's current account details before it acts. Each replica writes them once a day, and when they change. Machine
   * accounts are skipped, because they make no decisions.
   */
  async meet(caller: Caller): Promise<void> {
    if (caller.machine === true) return;
    const { userId, organisation, person, name } = caller;
    const grade = gradeOf(caller);
    const now = [organisation, grade, person, name, dayOf(this.clock.now())].join('\n');
    if (this.known.get(userId) === now) return;
    await this.transactions.run(caller, async (tx) => {
      const at = this.clock.now();
      await storeAccount(tx, { userId, organisation, grade, sealedName: this.vault.encryptAccountName(userId, name) }, at);
      if (person !== undefined) await storePersonLink(tx, [userId], `claim:${person}`, userId, at);
    });
    this.known.set(userId, now);
  }

  /**
   * Records that these accounts belong to one person. Links cannot be removed, because an operator could otherwise let one person sign
   * twice.
   */
  link(caller: Caller, accounts: readonly string[]): Promise<Linked> {
    const linkId = newId();
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      await storePersonLink(tx, accounts, `link:${linkId}`, caller.userId, at);
      await recordAudit(tx, { action: 'account.link', caller, subject: linkId, detail: { accounts } }, at);
      // Unknown accounts are reported but not rejected, because a second account is best linked before its first use.
      return { linkId, neverSeen: await neverSeenOf(tx, `link:${linkId}`) };
    });
  }

  /** Returns whether these accounts belong to one person, according to identity providers and operators. */
  areSamePerson(one: string, other: string): Promise<boolean> {
    return this.transactions.run(SYSTEM, (tx) => isSamePerson(tx, one, other));
  }

  /** Returns the names of these accounts. Omits an account that has never signed in, or that the caller does not work with. */
  async names(caller: Caller, users: readonly string[]): Promise<AccountName[]> {
    const found = await this.transactions.run(caller, (tx) => encryptedNames(tx, users));
    return found.flatMap(({ user, sealedName }) => {
      const name = unlessLost(() => this.vault.decryptAccountName(user, sealedName));
      return name === undefined || name === '' ? [] : { user, name };
    });
  }

  async links(caller: Caller): Promise<{ readonly links: readonly AccountLink[] }> {
    return { links: await this.transactions.run(caller, (tx) => linksOf(tx, MAX_LINKS)) };
  }
}
