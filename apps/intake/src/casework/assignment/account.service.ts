import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, newId, roomFor } from '@safeguard/platform';
import { LRUCache } from 'lru-cache';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { isSamePerson, keepAccount, keepPerson, linksOf, neverSeenOf } from './account.queries.js';
import type { AccountLink, Linked } from './account.queries.js';

const KNOWN = 10_000;
const MOST_LINKS = 500;

const gradeOf = ({ roles }: Caller): string | null => ['senior-officer', 'officer'].find((grade) => roles.includes(grade as never)) ?? null;

/** Who is behind the accounts that act here: two accounts of one person are one pair of eyes (docs/concepts/data-protection.md). */
@Injectable()
export class AccountService {
  private readonly known = new LRUCache<string, string>(roomFor(KNOWN));

  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
    private readonly vault: IdentityVault,
  ) {}

  /** Before an account does anything: what it is now. Written once a day and replica, and when it changed. Machines decide nothing. */
  async meet(caller: Caller): Promise<void> {
    if (caller.machine === true) return;
    const { userId, organisation, person, name } = caller;
    const grade = gradeOf(caller);
    const now = [organisation, grade, person, name, dayOf(this.clock.now())].join('\n');
    if (this.known.get(userId) === now) return;
    await this.transactions.run(caller, async (tx) => {
      const at = this.clock.now();
      await keepAccount(tx, { userId, organisation, grade, sealedName: this.vault.sealAccountName(userId, name) }, at);
      if (person !== undefined) await keepPerson(tx, [userId], `claim:${person}`, userId, at);
    });
    this.known.set(userId, now);
  }

  /** Says that these accounts are one person's. Only ever added to: an operator who could part them could lend somebody a second vote. */
  link(caller: Caller, accounts: readonly string[]): Promise<Linked> {
    const linkId = newId();
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      await keepPerson(tx, accounts, `link:${linkId}`, caller.userId, at);
      await recordAudit(tx, { action: 'account.link', caller, subject: linkId, detail: { accounts } }, at);
      // Told, not refused: a second account is best linked before it is first used.
      return { linkId, neverSeen: await neverSeenOf(tx, `link:${linkId}`) };
    });
  }

  /** Whether these accounts are one person's, by what issuers and operators said. */
  areOne(one: string, other: string): Promise<boolean> {
    return this.transactions.run(SYSTEM, (tx) => isSamePerson(tx, one, other));
  }

  async links(caller: Caller): Promise<{ readonly links: readonly AccountLink[] }> {
    return { links: await this.transactions.run(caller, (tx) => linksOf(tx, MOST_LINKS)) };
  }
}
