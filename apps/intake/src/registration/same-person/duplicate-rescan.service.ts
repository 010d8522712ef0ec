import { Injectable, Optional } from '@nestjs/common';
import { Outbox } from '@safeguard/messaging';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, SystemClock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { refusedElsewhere } from '../../case/disclosure/deletion-notices.service.js';
import { MatchScoringService } from '../matching/match-scoring.service.js';
import { actsBetween, holdForEarlierFiles, lastSecondLook, noteSecondLook } from './same-person.queries.js';

/** Longer than any act takes to commit. */
const LOOK_BACK_MS = 90_000;
const PAGE = 2_000;

interface Look {
  readonly begunAt: Date;
  afterId: string;
}

/** Links once more what was registered or acted on since the last look, however long ago that was: a draft is as old as it likes when it is submitted. */
@Injectable()
export class DuplicateRescanService {
  private look: Look | undefined;

  constructor(
    @InjectTransactions('worker') private readonly worker: Transactions,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
    private readonly matching: MatchScoringService,
    /** Actions are found by their ids, which begin with the host's time. */
    @Optional() private readonly hostClock: SystemClock = new SystemClock(),
  ) {}

  /** Returns 1 while there may be more, 0 at the end of a look. One that left a case out is made again. */
  async next(portions: Portions): Promise<number> {
    const look = (this.look ??= await this.begin());
    const lastId = firstIdAt(look.begunAt.getTime() + LOOK_BACK_MS);
    const acts = await this.worker.run(SYSTEM, (tx) => portions.take(PAGE, (portion) => actsBetween(tx, look.afterId, lastId, portion)));
    await this.link([...new Set(acts.map(({ returnId }) => returnId))].sort());
    if (portions.mayBeMore) {
      look.afterId = acts.at(-1)?.actId ?? look.afterId;
      return 1;
    }
    if (portions.except.length === 0) await this.worker.run(SYSTEM, (tx) => noteSecondLook(tx, look.begunAt));
    this.look = undefined;
    return 0;
  }

  private async begin(): Promise<Look> {
    const begunAt = this.hostClock.now();
    const last = await this.worker.run(SYSTEM, lastSecondLook);
    return { begunAt, afterId: firstIdAt(Math.min(last.getTime(), begunAt.getTime()) - LOOK_BACK_MS) };
  }

  private async link(returnIds: readonly string[]): Promise<void> {
    if (returnIds.length === 0) return;
    await this.worker.run(SYSTEM, (tx) => holdForEarlierFiles(tx, returnIds));
    await this.matching.scoreWaiting();
    // A no and a link of the same moment did not see each other. Apart, so that no halt waits for it.
    await this.worker.run(SYSTEM, async (tx) => this.outbox.add(tx, await refusedElsewhere(tx, returnIds, this.clock.now())));
  }
}

/** Ids begin with the time (RFC 9562, version 7). */
function firstIdAt(milliseconds: number): string {
  const hex = milliseconds.toString(16).padStart(12, '0');
  return `${hex.slice(0, 8)}-${hex.slice(8)}-7000-8000-000000000000`;
}
