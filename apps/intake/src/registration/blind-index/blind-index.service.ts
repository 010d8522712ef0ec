import { Injectable, Logger } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { Outbox } from '@safeguard/messaging';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { refusedElsewhere } from '../../case/disclosure/deletion-notices.service.js';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { SearchToken } from '../../vault/identity-vault/search-words.js';
import { RootSecret } from '../../vault/key-store/root-secret.service.js';
import { catchUpTokens, identitiesToCatchUp, identitiesToIndex, restoreTokens } from './blind-index.queries.js';
import type { SealedIdentity } from './blind-index.queries.js';

const RETURNS_AT_ONCE = 500;
const PERSONS_AT_ONCE = 200;

/** Makes the blind index anew where the database was restored from a dump without it (ADR 0025), and adds to it after an upgrade. */
@Injectable()
export class BlindIndexService implements OnModuleInit {
  private readonly logger = new Logger('BlindIndex');

  constructor(
    @InjectTransactions('worker') private readonly transactions: Transactions,
    private readonly vault: IdentityVault,
    private readonly rootSecret: RootSecret,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Before anything is registered, and all of it or nothing: without the index nobody would be known as refused before. */
  async onModuleInit(): Promise<void> {
    const count = await this.transactions.run(SYSTEM, (tx) => this.restore(tx));
    if (count.persons > 0) this.logger.warn(count, 'the blind index was missing, and is made anew from the sealed identities');
    if (count.unreadable > 0)
      this.logger.error(count, 'persons without a key are not in the blind index: erased, or the key store is too old');
  }

  /** One portion of those who were on file before names were compared as they are now; says how many. */
  catchUp(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const rows = await identitiesToCatchUp(tx, PERSONS_AT_ONCE);
      if (rows.length === 0) return 0;
      const opened = await this.tokensOf(rows);
      const unreadable = opened.filter((tokens) => tokens === null).length;
      if (unreadable > 0) this.logger.warn({ unreadable }, 'persons without a key are found as before, and not by newer tokens');
      await catchUpTokens(
        tx,
        rows.map(({ personRef }) => personRef),
        rows.flatMap(({ personRef }, index) => (opened[index] ?? []).map((token) => ({ ...token, personRef }))),
      );
      const returnIds = rows.map(({ returnId }) => returnId);
      await this.outbox.add(tx, await refusedElsewhere(tx, returnIds, this.clock.now()));
      return rows.length;
    });
  }

  private async restore(tx: Tx): Promise<{ readonly persons: number; readonly unreadable: number }> {
    let persons = 0;
    let unreadable = 0;
    let rows = await identitiesToIndex(tx, undefined, RETURNS_AT_ONCE);
    while (rows.length > 0) {
      const opened = await this.tokensOf(rows);
      persons += opened.filter((tokens) => tokens !== null).length;
      unreadable += opened.filter((tokens) => tokens === null).length;
      await restoreTokens(
        tx,
        rows.flatMap(({ returnId, personRef }, index) => (opened[index] ?? []).map((token) => ({ ...token, returnId, personRef }))),
      );
      rows = await identitiesToIndex(tx, rows.at(-1)?.returnId, RETURNS_AT_ONCE);
    }
    if (persons === 0 && unreadable > 0 && !this.rootSecret.followsALoss)
      throw new Error(
        'The blind index is missing, and the key store opens nobody to make it from: restore the key store of this database.',
      );
    return { persons, unreadable };
  }

  /** Of each person; null of whoever has no key, being erased since the dump. */
  private async tokensOf(rows: readonly SealedIdentity[]): Promise<(SearchToken[] | null)[]> {
    const keys = await this.vault.openReadablePersons(rows.map(({ personRef }) => personRef));
    return rows.map((row) => unlessLost(() => this.opened(keys, row)) ?? null);
  }

  /** Each token once, as it was first written. What was encrypted before a key was lost is left out. */
  private opened(keys: CaseVault, { personRef, sealed, formerTokens, mayBeChild }: SealedIdentity): SearchToken[] {
    const former = formerTokens
      .flatMap((each) => unlessLost(() => keys.open(`tokens:${personRef}`, each)) ?? [])
      .map(({ token, identifying, tentative, undated }) => ({ token, identifying, tentative: tentative ?? undated ?? false }));
    const all = [...former, ...this.vault.searchTokens(keys.open(`person:${personRef}`, sealed), { mayBeChild })];
    return [...new Map(all.reverse().map((each) => [each.token, each])).values()];
  }
}
