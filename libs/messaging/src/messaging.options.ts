import type { ServiceName } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** What tests shorten, and services seldom need to touch. */
export interface MessagingTuning {
  /** Waits between attempts; after the last the message is a dead letter. One queue each. */
  readonly ladderMs: readonly number[];
  /** Deliveries a message survives without being settled (a consumer that dies on it) before the broker sets it aside. */
  readonly deliveryLimit: number;
  /** Messages of one type handled in one transaction at most; never waited for (measured: 128 is where throughput levels off). */
  readonly batchSize: number;
  /** Batches of one queue at a time. */
  readonly parallelBatches: number;
  /** How long a publisher may hold outbox rows before another replica takes them. With the sweep below two seconds. */
  readonly leaseMs: number;
  readonly sweepEveryMs: number;
  /** A broker that has not confirmed by then has not got it; the row stays. */
  readonly confirmWithinMs: number;
  /** Time for what is in hand when the process is told to stop. */
  readonly graceMs: number;
  /** A handler that takes longer has failed: its place is needed, and whatever it still does meets its own inbox marks. */
  readonly handleWithinMs: number;
  /** A pause for a database that is away is given up after this: messages go back to the queue, uncounted. */
  readonly holdMs: number;
  readonly housekeepEveryMs: number;
  /** Inbox marks older than this are removed. */
  readonly inboxDays: number;
  /** Confirmed messages are kept this long, to be sent again. Keep it below `inboxDays`, or they would be handled twice. */
  readonly sentDays: number;
  /** How often a service checks whether the broker has lost its data, or an operator has asked for the kept messages. */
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

/** By case, the authority that has it. */
export type AuthoritiesOf = (tx: Tx, caseRefs: readonly string[]) => Promise<ReadonlyMap<string, string>>;

/** Those of the cases whose person was erased. */
export type ErasedAmong = (tx: Tx, caseRefs: readonly string[]) => Promise<ReadonlySet<string>>;

/** Nothing says that the `fields` are what they should be: the message may have been given up because they are not. */
export type OutlastsErasure = (type: string, fields: Readonly<Record<string, unknown>>) => boolean;

export interface MessagingModuleOptions {
  readonly service: ServiceName;
  /** amqp:// or amqps://, with the virtual host as path. */
  readonly url: string;
  /** Name of the `Transactions` used by inbox, outbox relay and dead letters; the default ones without. */
  readonly transactions?: string;
  /** For a service that is sent messages which name a case and not its authority. */
  readonly authoritiesOf?: AuthoritiesOf;
  /** For a service that is sent messages about cases: none of an erased one stays among its dead letters. */
  readonly erasedAmong?: ErasedAmong;
  /** But for these, which still protect somebody: they stay until they are replayed or discarded. */
  readonly outlastsErasure?: OutlastsErasure;
  readonly tuning?: Partial<MessagingTuning>;
}

/** Options as the library uses them: complete. */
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
