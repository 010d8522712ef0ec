import { Injectable, Logger } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { Outbox } from '@safeguard/messaging';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { refusedElsewhere } from '../../case/disclosure/deletion-notices.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { SearchToken } from '../../vault/identity-vault/search-words.js';
import { isUnreadable } from '../../vault/key-store/key-store.service.js';
import { RootSecret } from '../../vault/key-store/root-secret.service.js';
import { catchUpTokens, identitiesToCatchUp, identitiesToIndex, linkUnreadable, restoreTokens } from './blind-index.queries.js';
import type { SealedIdentity } from './blind-index.queries.js';

const RETURNS_AT_ONCE = 500;
const PERSONS_AT_ONCE = 200;

/** null where a key is gone for good or damaged; what is only away for now still fails. */
async function ifReadable<T>(open: () => T | Promise<T>): Promise<T | null> {
  try {
    return await open();
  } catch (error) {
    if (isUnreadable(error)) return null;
    throw error;
  }
}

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
    const { unlinked, ...count } = await this.transactions.run(SYSTEM, (tx) => this.restore(tx));
    if (count.persons > 0) this.logger.warn(count, 'the blind index was missing, and is made anew from the sealed identities');
    if (count.unreadable > 0)
      this.logger.error(count, 'persons without a key are not in the blind index: erased, or the key store is too old');
    if (unlinked.length > 0)
      this.logger.error({ caseRefs: unlinked }, 'a no on a file without a key may no longer count on these cases: ask again');
  }

  /** One portion of those who were on file before names were compared as they are now; says how many. */
  catchUp(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const rows = await identitiesToCatchUp(tx, PERSONS_AT_ONCE);
      if (rows.length === 0) return 0;
      const opened = await this.tokensOf(rows);
      const unreadable = opened.filter((tokens) => tokens === null).length;
      if (unreadable > 0) this.logger.warn({ unreadable }, 'persons without a key are found as before, and not by a joined name');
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

  private async restore(tx: Tx): Promise<{ readonly persons: number; readonly unreadable: number; readonly unlinked: string[] }> {
    let persons = 0;
    const unreadable: string[] = [];
    let rows = await identitiesToIndex(tx, undefined, RETURNS_AT_ONCE);
    while (rows.length > 0) {
      const opened = await this.tokensOf(rows);
      persons += opened.filter((tokens) => tokens !== null).length;
      unreadable.push(...rows.filter((_, index) => opened[index] === null).map(({ personRef }) => personRef));
      await restoreTokens(
        tx,
        rows.flatMap(({ returnId, personRef }, index) => (opened[index] ?? []).map((token) => ({ ...token, returnId, personRef }))),
      );
      rows = await identitiesToIndex(tx, rows.at(-1)?.returnId, RETURNS_AT_ONCE);
    }
    if (persons === 0 && unreadable.length > 0 && !this.rootSecret.followsALoss)
      throw new Error(
        'The blind index is missing, and the key store opens nobody to make it from: restore the key store of this database.',
      );
    return {
      persons,
      unreadable: unreadable.length,
      unlinked: persons + unreadable.length === 0 ? [] : await linkUnreadable(tx, unreadable),
    };
  }

  /** Of each person; null of whoever has no key, being erased since the dump. */
  private async tokensOf(rows: readonly SealedIdentity[]): Promise<(SearchToken[] | null)[]> {
    const ofAll = await ifReadable(() => this.vault.openPersons(rows.map(({ personRef }) => personRef)));
    const tokens = [];
    // One damaged key opens none of those asked for with it: then each is asked for alone.
    for (const row of rows)
      tokens.push(await ifReadable(async () => this.opened(ofAll ?? (await this.vault.openPersons([row.personRef])), row)));
    return tokens;
  }

  /** In the order in which they were first written. What was sealed before a key was lost is left out. */
  private async opened(keys: CaseVault, { personRef, sealed, formerTokens }: SealedIdentity): Promise<SearchToken[]> {
    const former = await Promise.all(formerTokens.map((each) => ifReadable(() => keys.open(`tokens:${personRef}`, each))));
    return [...former.flatMap((each) => each ?? []), ...this.vault.searchTokens(keys.open(`person:${personRef}`, sealed))];
  }
}
