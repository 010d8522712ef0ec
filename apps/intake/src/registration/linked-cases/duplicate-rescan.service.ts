import { Injectable, Optional } from '@nestjs/common';
import { Outbox } from '@safeguard/messaging';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, SystemClock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { endedConsentAlerts } from '../../case/disclosure/deletion-notices.service.js';
import { MatchScoringService } from '../matching/match-scoring.service.js';
import { actsBetween, linkAndHoldCases, lastRescanStart, recordRescan } from './same-person.queries.js';

/** How far back each rescan looks. It is longer than any action takes to commit. */
const LOOK_BACK_MS = 90_000;
const PAGE = 2_000;

interface Rescan {
  readonly begunAt: Date;
  afterId: string;
}

/**
 * Repeats duplicate detection for the cases registered or changed since the last rescan. It selects cases by their actions rather than
 * their age, because a draft can be submitted at any time.
 */
@Injectable()
export class DuplicateRescanService {
  private rescan: Rescan | undefined;

  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    private readonly matching: MatchScoringService,
    /** Uses the host's clock, because actions are found by their ids, which begin with the host's time. */
    @Optional() private readonly hostClock: SystemClock = new SystemClock(),
  ) {}

  /** Processes one batch. Returns 1 while there may be more, and 0 at the end of a rescan. A rescan that skipped a case is repeated. */
  async next(portions: Portions): Promise<number> {
    const rescan = (this.rescan ??= await this.begin());
    const lastId = firstIdAt(rescan.begunAt.getTime() + LOOK_BACK_MS);
    const acts = await this.worker.run(SYSTEM, (tx) => portions.take(PAGE, (portion) => actsBetween(tx, rescan.afterId, lastId, portion)));
    await this.link([...new Set(acts.map(({ returnId }) => returnId))].sort());
    if (portions.mayBeMore) {
      rescan.afterId = acts.at(-1)?.actId ?? rescan.afterId;
      return 1;
    }
    if (portions.except.length === 0) await this.worker.run(SYSTEM, (tx) => recordRescan(tx, rescan.begunAt));
    this.rescan = undefined;
    return 0;
  }

  private async begin(): Promise<Rescan> {
    const begunAt = this.hostClock.now();
    const last = await this.worker.run(SYSTEM, lastRescanStart);
    return { begunAt, afterId: firstIdAt(Math.min(last.getTime(), begunAt.getTime()) - LOOK_BACK_MS) };
  }

  private async link(returnIds: readonly string[]): Promise<void> {
    if (returnIds.length === 0) return;
    await this.worker.run(SYSTEM, (tx) => linkAndHoldCases(tx, returnIds));
    await this.matching.scoreWaiting();
    // Checks for ended consent again, because a concurrent refusal and link cannot see each other's changes. The check runs in a separate
    // transaction, so that it delays no hold.
    await this.worker.run(SYSTEM, async (tx) => this.outbox.add(tx, await endedConsentAlerts(tx, returnIds, this.clock.now())));
  }
}

/** Returns the lowest id for this time. Ids begin with a timestamp (RFC 9562, version 7). */
function firstIdAt(milliseconds: number): string {
  const hex = milliseconds.toString(16).padStart(12, '0');
  return `${hex.slice(0, 8)}-${hex.slice(8)}-7000-8000-000000000000`;
}
