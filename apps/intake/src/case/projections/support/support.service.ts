import { Injectable } from '@nestjs/common';
import type {
  BarsChanged,
  PartnerOut,
  SupportConfirmed,
  SupportDeclined,
  SupportLapsed,
  SupportRequested,
  SupportWithdrawn,
} from '@safeguard/contracts';
import { Inbox, Outbox } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { leadChanged } from '../../disclosure/deletion-notices.service.js';
import { AnswerService } from '../answer.service.js';
import type { RecordAnswers } from '../answer.service.js';
import { CaseStateService } from '../../state/case-state.service.js';
import { endLinksUntil, followBars, followPartnersBack, followPartnersOut, putOutUnheard } from './partner-exclusion.queries.js';
import { partnersPapers } from './partner-evidence.queries.js';
import { holdForDangers } from './reported-danger.queries.js';
import type { Reports } from './reported-danger.queries.js';
import { storeConfirmations, storeDeclines, storeEnds, storeRequests } from './support.queries.js';

/** Cases whose standing is held in memory together: one partner may have written about thousands. */
const AT_ONCE = 200;

/** What reintegration-partner asked for and what partners keep open: a confirmation needs no second review, a lost one re-opens at once. */
@Injectable()
export class SupportService {
  constructor(
    private readonly answers: AnswerService,
    private readonly inbox: Inbox,
    private readonly outbox: Outbox,
    @InjectTransactions('projections') private readonly projections: Transactions,
    private readonly states: CaseStateService,
    private readonly clock: Clock,
  ) {}

  requested(batch: readonly Received<SupportRequested>[]): Promise<void> {
    return this.answers.record(batch, storeRequests);
  }

  confirmed(batch: readonly Received<SupportConfirmed>[]): Promise<void> {
    return this.recordPromises(batch, storeConfirmations, ({ lead }) => lead);
  }

  declined(batch: readonly Received<SupportDeclined>[]): Promise<void> {
    return this.answers.record(batch, storeDeclines);
  }

  ended(batch: readonly Received<SupportLapsed | SupportWithdrawn>[]): Promise<void> {
    return this.recordPromises(batch, storeEnds, () => true);
  }

  private recordPromises<T extends Pick<SupportConfirmed, 'caseRef' | 'confirmationId'>>(
    batch: readonly Received<T>[],
    write: RecordAnswers<T>,
    mayBeOfLead: (message: T) => boolean,
  ): Promise<void> {
    const ids = batch.flatMap(({ data }) => (mayBeOfLead(data) ? [data.confirmationId] : []));
    return this.answers.record(batch, write, async (tx, cases, at) => {
      const standings = cases.map(({ standing }) => standing);
      await this.outbox.add(tx, await leadChanged(tx, ids, standings, at));
    });
  }

  barsChanged(batch: readonly Received<BarsChanged>[]): Promise<void> {
    return this.answers.record(batch, followBars);
  }

  async partnerOut(batch: readonly Received<PartnerOut>[]): Promise<void> {
    await this.inbox.batch(batch, async (tx, fresh) => {
      const [backs, outs] = [fresh.filter(({ admitted }) => admitted === true), fresh.filter(({ admitted }) => admitted !== true)];
      const halted = (await followPartnersOut(tx, outs, this.clock.now())).map(({ return_id }) => return_id);
      await followPartnersBack(tx, backs, outs);
      const at = this.clock.now();
      for (let from = 0; from < halted.length; from += AT_ONCE) await this.states.rederive(tx, halted.slice(from, from + AT_ONCE), at);
    });
  }

  /** What a live question says of partners' papers, and the `files` that hold them, with any authority: the case itself comes first. */
  async issuersFor(caseRef: string, related: readonly string[]): Promise<{ issuerIds: string[]; issuersNamed: boolean; files: string[] }> {
    const papers = await this.projections.run(SYSTEM, (tx) => partnersPapers(tx, caseRef, related));
    return {
      issuerIds: [...new Set(papers.flatMap(({ partnerId }) => partnerId ?? []))],
      issuersNamed: papers.every(({ partnerId }) => partnerId !== null),
      files: [...new Set([caseRef, ...papers.map((paper) => paper.caseRef)])],
    };
  }

  /** Who a live answer says is out of a case: the message about it may be on its way or a dead letter, and their papers would count. */
  async saidToBeOut(caseRef: string, partnerIds: readonly string[], lastOutAt?: string): Promise<void> {
    if (partnerIds.length === 0) return;
    await this.projections.run(SYSTEM, async (tx) => {
      const halted = await putOutUnheard(tx, caseRef, partnerIds, lastOutAt === undefined ? null : new Date(lastOutAt), this.clock.now());
      const at = this.clock.now();
      for (const { return_id } of halted) await this.states.rederive(tx, [return_id], at);
    });
  }

  /** Before a signature or departure: `reports` may be on the way or dead letters, and a halt that only the guard found would be undone with the act. */
  async haltForDanger(caseRef: string, related: readonly string[], reports: Reports): Promise<void> {
    if (related.length === 0 && reports.dangers === undefined && reports.arrivals === undefined) return;
    await this.projections.run(SYSTEM, async (tx) =>
      this.states.rederive(tx, await holdForDangers(tx, caseRef, reports), this.clock.now()),
    );
  }

  /** A live answer says that a partner which was sent a link at `askedAt` is out of the case. */
  endLinks(caseRef: string, askedAt: Date): Promise<void> {
    return this.projections.run(SYSTEM, (tx) => endLinksUntil(tx, caseRef, askedAt, this.clock.now()));
  }
}
