import { Injectable } from '@nestjs/common';
import { MINUTE_MS } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { Any, IsNull, LessThanOrEqual, Not } from 'typeorm';
import { CountryRiskConfig } from '../../country-risk.config.js';
import { FetchedImportService } from '../indicator/fetched-import.service.js';
import type { WaitingImport } from '../indicator/fetched-import.service.js';
import { SourcesService } from '../indicator/sources.service.js';
import { feedAlerts } from './feed-alerts.js';
import { configuredFeeds } from './feed-settings.js';
import type { Feed } from './feed-settings.js';
import { FeedState } from './feed-state.entity.js';

/** The right of one replica to fetch one feed. */
export interface Lease {
  readonly feed: Feed;
  readonly leaseId: string;
}

export interface FeedStatus {
  readonly feed: Feed;
  /** Absent if the feed has never been turned on. */
  readonly state: FeedState | undefined;
  readonly waiting: WaitingImport | null;
}

/** The lease lasts longer than a fetch may take. If a replica dies, another replica takes over after this time. */
const LEASE_MS = 10 * MINUTE_MS;
const FOR_UPDATE = { mode: 'pessimistic_write' } as const;

/** Keeps the schedule of the feeds, shares them between replicas, and raises and clears their alerts. */
@Injectable()
export class FeedStateService {
  private readonly feeds: readonly Feed[];
  readonly enabled: readonly Feed[];

  constructor(
    config: CountryRiskConfig,
    sources: SourcesService,
    private readonly transactions: Transactions,
    private readonly imports: FetchedImportService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {
    this.feeds = configuredFeeds(sources.list(), config);
    this.enabled = this.feeds.filter(({ enabled }) => enabled);
  }

  /**
   * Runs at startup. New and failed feeds become due at once, since a setting may have been corrected. The alerts of disabled feeds are
   * cleared.
   */
  async prepare(): Promise<void> {
    await this.transactions.run(SYSTEM, async (tx) => {
      const states = tx.getRepository(FeedState);
      const now = this.clock.now();
      const rows = this.enabledNames().map((source) => ({ source, dueAt: now, unassigned: [] }));
      if (rows.length > 0) await states.createQueryBuilder().insert().values(rows).orIgnore().execute();
      for (const state of await states.find({ order: { source: 'ASC' }, lock: FOR_UPDATE })) {
        if (!this.enabledNames().includes(state.source))
          await this.update(tx, state, { failure: null, failureDetail: null, unassigned: [] });
        else if (state.failure !== null && state.leaseId === null) await this.update(tx, state, { dueAt: state.retryAfter ?? now });
      }
    });
  }

  /** Leases a feed that is due, the most frequent first. */
  async lease(): Promise<Lease | null> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const now = this.clock.now();
      const due = await tx.getRepository(FeedState).find({
        where: { source: Any(this.enabledNames()), dueAt: LessThanOrEqual(now) },
        lock: { ...FOR_UPDATE, onLocked: 'skip_locked' },
      });
      const feed = this.enabled.find(({ source }) => due.some((state) => state.source === source.source));
      if (feed === undefined) return null;
      const leaseId = newId();
      await tx.getRepository(FeedState).update(feed.source.source, { leaseId, dueAt: new Date(now.getTime() + LEASE_MS) });
      return { feed, leaseId };
    });
  }

  /** Ends a lease. The writes of `work`, the new state and its alerts commit together. Does nothing if another replica has taken over. */
  async release(
    { feed, leaseId }: Lease,
    work: (tx: Tx, state: FeedState) => Promise<Partial<FeedState>> | Partial<FeedState>,
  ): Promise<void> {
    await this.transactions.run(SYSTEM, async (tx) => {
      const state = await tx.getRepository(FeedState).findOne({ where: { source: feed.source.source, leaseId }, lock: FOR_UPDATE });
      if (state !== null) await this.update(tx, state, { ...(await work(tx, state)), leaseId: null });
    });
  }

  /** Clears the alerts of waiting imports that an analyst has applied. */
  async clearApplied(): Promise<void> {
    await this.transactions.run(SYSTEM, async (tx) => {
      const lock = { ...FOR_UPDATE, onLocked: 'skip_locked' } as const;
      for (const state of await tx.getRepository(FeedState).find({ where: { waitingImportId: Not(IsNull()) }, lock }))
        if ((await this.imports.waiting(tx, state.waitingImportId)) === null) await this.update(tx, state, { waitingImportId: null });
    });
  }

  async statuses(): Promise<FeedStatus[]> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const states = await tx.getRepository(FeedState).find();
      const statuses: FeedStatus[] = [];
      for (const feed of this.feeds) {
        const state = states.find(({ source }) => source === feed.source.source);
        statuses.push({ feed, state, waiting: await this.imports.waiting(tx, state?.waitingImportId ?? null) });
      }
      return statuses;
    });
  }

  private enabledNames(): string[] {
    return this.enabled.map(({ source }) => source.source);
  }

  private async update(tx: Tx, state: FeedState, change: Partial<FeedState>): Promise<void> {
    await tx.getRepository(FeedState).update(state.source, change);
    const { failure = state.failure, waitingImportId = state.waitingImportId, unassigned = state.unassigned } = change;
    await this.outbox.add(tx, feedAlerts(state.source, state, { failure, waitingImportId, unassigned }, this.clock.now()));
  }
}
