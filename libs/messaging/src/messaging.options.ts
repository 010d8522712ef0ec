import type { ServiceName } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** Limits and timings. Tests shorten them, and services rarely change them. */
export interface MessagingTuning {
  /** The delays between attempts, each with its own queue. After the last one, the message becomes a dead letter. */
  readonly ladderMs: readonly number[];
  /** How often a message may be delivered without being settled, as when it crashes its consumer, before the broker dead-letters it. */
  readonly deliveryLimit: number;
  /** The maximum number of messages of one type in one transaction. A batch never waits to fill up. */
  readonly batchSize: number;
  /** The number of concurrent batches per queue. */
  readonly parallelBatches: number;
  /**
   * How long a publisher may hold outbox rows before another replica takes them. Together with the sweep interval, it stays under two
   * seconds.
   */
  readonly leaseMs: number;
  readonly sweepEveryMs: number;
  /** A message that the broker has not confirmed within this time counts as not sent, and its row remains in the outbox. */
  readonly confirmWithinMs: number;
  /** The time allowed for work in progress at shutdown. */
  readonly graceMs: number;
  /** A handler that takes longer counts as failed and frees its slot. If it still finishes, the inbox prevents duplicate effects. */
  readonly handleWithinMs: number;
  /** How long a lane waits for an unreachable database. Its messages are then requeued without counting an attempt. */
  readonly holdMs: number;
  readonly housekeepEveryMs: number;
  /** Inbox entries older than this are deleted. */
  readonly inboxDays: number;
  /** Confirmed messages are kept this long, to be sent again. Keep it below `inboxDays`, or they would be handled twice. */
  readonly sentDays: number;
  /** How often a service checks whether the broker has lost its data, or an operator has requested a resend. */
  readonly checkMarkerEveryMs: number;
  /** Settled dead letters are kept this long for the record. */
  readonly deadLetterDays: number;
}

export const DEFAULT_TUNING: MessagingTuning = {
  ladderMs: [1_000, 10_000, 60_000, 600_000],
  deliveryLimit: 20,
  batchSize: 128,
  parallelBatches: 2,
  leaseMs: 1_000,
  sweepEveryMs: 400,
  confirmWithinMs: 10_000,
  graceMs: 15_000,
  handleWithinMs: 300_000,
  holdMs: 300_000,
  housekeepEveryMs: 60_000,
  inboxDays: 7,
  sentDays: 5,
  checkMarkerEveryMs: 5_000,
  deadLetterDays: 90,
};

/** Returns the authority of each case. */
export type AuthoritiesOf = (tx: Tx, caseRefs: readonly string[]) => Promise<ReadonlyMap<string, string>>;

/** Filters `caseRefs` to the cases whose person was erased. */
export type ErasedAmong = (tx: Tx, caseRefs: readonly string[]) => Promise<ReadonlySet<string>>;

/**
 * Decides whether a dead letter survives an erasure. Must not assume that `fields` are valid, because the message may have been
 * dead-lettered for being malformed.
 */
export type OutlastsErasure = (type: string, fields: Readonly<Record<string, unknown>>) => boolean;

export interface MessagingModuleOptions {
  readonly service: ServiceName;
  /** amqp:// or amqps://, with the virtual host as path. */
  readonly url: string;
  /** The name of the `Transactions` for the inbox, outbox relay and dead letters. If omitted, the default ones are used. */
  readonly transactions?: string;
  /** Needed by a service that receives messages which name a case but not its authority. */
  readonly authoritiesOf?: AuthoritiesOf;
  /** Needed by a service that receives messages about cases, so that dead letters about erased cases are deleted. */
  readonly erasedAmong?: ErasedAmong;
  /**
   * Selects the dead letters that survive an erasure because they still protect somebody. They stay until they are replayed or discarded.
   */
  readonly outlastsErasure?: OutlastsErasure;
  readonly tuning?: Partial<MessagingTuning>;
}

/** The options with all defaults applied. */
export class Messaging {
  readonly service: ServiceName;
  readonly url: string;
  readonly authoritiesOf: AuthoritiesOf;
  readonly erasedAmong: ErasedAmong;
  readonly outlastsErasure: OutlastsErasure;
  readonly tuning: MessagingTuning;

  constructor(options: MessagingModuleOptions) {
    this.service = options.service;
    this.url = options.url;
    this.authoritiesOf = options.authoritiesOf ?? (() => Promise.resolve(new Map()));
    this.erasedAmong = options.erasedAmong ?? (() => Promise.resolve(new Set()));
    this.outlastsErasure = options.outlastsErasure ?? (() => false);
    this.tuning = { ...DEFAULT_TUNING, ...options.tuning };
  }
}
