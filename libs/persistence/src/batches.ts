import { currentTrace, runInTrace, traceFrom } from '@safeguard/platform';
import type { Trace } from '@safeguard/platform';
import type { AccessContext } from './access-context.js';

/** What became of one entry of a batch. */
export type Outcome<R> = { readonly value: R } | { readonly error: unknown };

/** An entry with the trace of the request that brought it. */
export type Traced<T> = T & { readonly trace: Trace };

interface Waiting<T, R> {
  readonly entry: Traced<T>;
  readonly resolve: (value: R) => void;
  readonly reject: (error: unknown) => void;
}

/** Entries of one transaction at most. */
const LARGEST = 128;
/** Batches of different callers at once: none waits for another's, and the pool keeps connections for everybody else. */
const SIDE_BY_SIDE = 4;

/**
 * Handles "whatever arrived while the last batch ran", never waiting for more: under light load a batch is one entry, under
 * heavy load hot rows are locked once a batch instead of once an entry. When a batch fails as a whole its entries are tried one
 * by one, so that one of them cannot fail the others.
 */
export class Batches<T extends { readonly caller: AccessContext }, R> {
  /** What waits, of every owner that waits or is being handled. */
  private readonly waiting = new Map<string, Waiting<T, R>[]>();
  /** Owners whose turn comes, longest waiting first. */
  private readonly turns: string[] = [];
  private running = 0;

  /**
   * `handle` answers in the order of its entries. They are of one caller, since a transaction has one context, and from one network,
   * which the audit log takes from the trace it runs in: that of the first.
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
      if (this.running < SIDE_BY_SIDE) void this.drain();
    });
  }

  private async drain(): Promise<void> {
    this.running += 1;
    for (let owner = this.turns.shift(); owner !== undefined; owner = this.turns.shift()) {
      const theirs = this.waiting.get(owner) ?? [];
      await this.settle(theirs.splice(0, LARGEST));
      if (theirs.length > 0) this.turns.push(owner);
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
