import { currentTrace, runInTrace, traceFrom } from '@safeguard/platform';
import type { Trace } from '@safeguard/platform';
import type { AccessContext } from './access-context.js';

/** The result of one entry of a batch. */
export type Outcome<R> = { readonly value: R } | { readonly error: unknown };

/** An entry with the trace of the request that brought it. */
export type Traced<T> = T & { readonly trace: Trace };

interface Waiting<T, R> {
  readonly entry: Traced<T>;
  readonly resolve: (value: R) => void;
  readonly reject: (error: unknown) => void;
}

/** The maximum number of entries in one transaction. */
const MAX_BATCH_SIZE = 128;
/**
 * The number of concurrent batches of different callers. Callers do not wait for each other, and the pool keeps connections for other work.
 */
const MAX_PARALLEL_BATCHES = 4;

/**
 * Handles whatever arrived while the last batch ran, without waiting for more. Under light load a batch is one entry. Under heavy load, hot
 * rows are locked once per batch instead of once per entry. A failed batch is retried entry by entry, so that one cannot fail the others.
 */
export class Batches<T extends { readonly caller: AccessContext }, R> {
  /** The waiting entries of each owner that is queued or being handled. */
  private readonly waiting = new Map<string, Waiting<T, R>[]>();
  /** The owners in the order of their turn, longest waiting first. */
  private readonly turns: string[] = [];
  private running = 0;

  /**
   * `handle` returns outcomes in the order of its entries. The entries of a batch share one caller, because a transaction has one context.
   * They also share one client network, which the audit log takes from the first entry's trace.
   */
  constructor(private readonly handle: (entries: readonly Traced<T>[]) => Promise<readonly Outcome<R>[]>) {}

  add(given: T): Promise<R> {
    const entry = { ...given, trace: currentTrace() ?? traceFrom(undefined) };
    const owner = JSON.stringify([entry.caller.userId, entry.caller.organisation, entry.caller.roles, entry.trace.client]);
    return new Promise((resolve, reject) => {
      const before = this.waiting.get(owner);
      if (before === undefined) {
        this.waiting.set(owner, [{ entry, resolve, reject }]);
        this.turns.push(owner);
      } else before.push({ entry, resolve, reject });
      if (this.running < MAX_PARALLEL_BATCHES) void this.drain();
    });
  }

  private async drain(): Promise<void> {
    this.running += 1;
    for (let owner = this.turns.shift(); owner !== undefined; owner = this.turns.shift()) {
      const ownerQueue = this.waiting.get(owner) ?? [];
      await this.settle(ownerQueue.splice(0, MAX_BATCH_SIZE));
      if (ownerQueue.length > 0) this.turns.push(owner);
      else this.waiting.delete(owner);
    }
    this.running -= 1;
  }

  private async settle(batch: readonly Waiting<T, R>[]): Promise<void> {
    const [first] = batch;
    if (first === undefined) return;
    try {
      const outcomes = await runInTrace(first.entry.trace, () => this.handle(batch.map(({ entry }) => entry)));
      for (const [index, each] of batch.entries()) {
        const outcome = outcomes[index] ?? { error: new Error('a batch forgot one of its entries') };
        if ('value' in outcome) each.resolve(outcome.value);
        else each.reject(outcome.error);
      }
    } catch (error) {
      if (batch.length === 1) first.reject(error);
      else for (const each of batch) await this.settle([each]);
    }
  }
}
