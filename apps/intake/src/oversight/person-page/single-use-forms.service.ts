import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { addDaysTo } from '@safeguard/contracts';
import { REPEAT_MS } from '@safeguard/pages';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { codeFrom } from '../complaint/codes.js';
import { deleteUsedForms, useForm } from './person-page.queries.js';

/** How long a used form is remembered. This is longer than browsers keep a posted page in their history. */
const REMEMBERED_DAYS = 180;

export class FormUsed extends Error {}

/**
 * Each form carries a random token that works once, so that the Back button replays neither a request nor a PIN. A late or changed repeat
 * throws `FormUsed`.
 */
@Injectable()
export class SingleUseForms {
  constructor(
    private readonly transactions: Transactions,
    @InjectTransactions('worker') private readonly background: Transactions,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  newToken(): string {
    return randomUUID();
  }

  /** Marks the form as used in the transaction of `work`, which a repeat skips. The caller then gives its first answer again. */
  once(form: URLSearchParams, work: (tx: Tx) => Promise<void> = () => Promise.resolve()): Promise<void> {
    return this.use(form, 'accepted', (tx, isRepeated) => (isRepeated ? Promise.resolve() : work(tx)));
  }

  /** Marks the form as used, and runs `read` for a repeat too. */
  read<T>(form: URLSearchParams, read: (tx: Tx, isRepeated: boolean) => Promise<T>): Promise<T> {
    return this.use(form, 'accepted', read);
  }

  /** Marks a rejected form as used. A repeat can then be rejected again, but never accepted. */
  discard(form: URLSearchParams): Promise<void> {
    return this.use(form, 'refused', () => Promise.resolve());
  }

  /** Derives the receipt from the form, so that a repeat shows the same receipt although none is stored. */
  receiptOf(form: URLSearchParams): string {
    return codeFrom(this.vault.keyedDigests('page-receipts')(form.toString()));
  }

  async deleteExpired(): Promise<number> {
    await this.background.run(SYSTEM, (tx) => deleteUsedForms(tx, addDaysTo(this.clock.now(), -REMEMBERED_DAYS)));
    return 0;
  }

  private use<T>(form: URLSearchParams, outcome: 'accepted' | 'refused', work: (tx: Tx, isRepeated: boolean) => Promise<T>): Promise<T> {
    const digest = this.vault.keyedDigests('page-forms');
    const use = { contentDigest: digest(`${outcome}:${form.toString()}`), usedAt: this.clock.now() };
    return this.transactions.run(SYSTEM, async (tx) => {
      const earlier = await useForm(tx, digest(form.get('token') ?? ''), use);
      if (earlier === undefined) return work(tx, false);
      if (earlier.contentDigest !== use.contentDigest || use.usedAt.getTime() - earlier.usedAt.getTime() > REPEAT_MS) throw new FormUsed();
      return work(tx, true);
    });
  }
}
