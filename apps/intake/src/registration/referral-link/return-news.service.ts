import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { subjectOf } from '../../case/act/alert-messages.js';
import { ReferralFiles } from '../../referral/file/referral-files.service.js';
import { ReferralMatch } from './referral-match.entity.js';
import { lockReferralOf, matchesWithNews, travelOf } from './referral-match.queries.js';
import { newsOf } from './return-news.js';

const MATCH_BATCH_SIZE = 50;

const codeOf = (key: string): 'AL-71' | 'AL-72' => (key.endsWith('removed') ? 'AL-72' : 'AL-71');

/**
 * Notifies a referral of events on its linked return. It runs after the officer's action, which must neither wait for the referral nor
 * reveal it.
 */
@Injectable()
export class ReturnNewsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly referrals: ReferralFiles,
    private readonly clock: Clock,
  ) {}

  /** Announces the events of one batch of matches, and returns the number of matches. */
  async announceDue(portions: Portions): Promise<number> {
    const due = await this.transactions.run(SYSTEM, (tx) => portions.take(MATCH_BATCH_SIZE, (portion) => matchesWithNews(tx, portion)));
    for (const { caseRef: matchId } of due) {
      await this.transactions
        .run(SYSTEM, (tx) => this.announce(tx, matchId))
        .catch((error: unknown) => {
          portions.setAside(matchId, error);
        });
    }
    return due.length;
  }

  private async announce(tx: Tx, matchId: string): Promise<void> {
    const repository = tx.getRepository(ReferralMatch);
    // Locks the referral before its match, in the same order as every action on a referral.
    await lockReferralOf(tx, matchId);
    const match = await repository.findOne({ where: { matchId }, lock: { mode: 'pessimistic_write' } });
    if (match === null) return;
    const news = (await travelOf(tx, [matchId])).flatMap((travel) => newsOf(match, travel));
    const announced = news.map(({ key }) => key);
    await repository.update(matchId, { hasNews: false, announced });
    const newEvents = news.filter(({ key }) => !match.announced.includes(key));
    const endedKeys = match.announced.filter((key) => !announced.includes(key));
    if (newEvents.length === 0 && endedKeys.length === 0) return;
    const now = this.clock.now();
    const subject = (key: string): string => `${key}.${subjectOf(matchId)}`;
    for (const file of await this.referrals.load(tx, [match.referralId])) {
      for (const key of endedKeys) await this.referrals.clear(tx, file, codeOf(key), subject(key), now);
      for (const { event, key } of newEvents)
        await this.referrals.alert(tx, file, { code: codeOf(key), subject: subject(key), reasons: [`return-${event}`] }, now);
    }
    // After a possible removal, the traveller may be a different person, so nothing is recorded in the file yet.
    const records = newEvents.flatMap(({ event, travelDate }) =>
      event === 'possibly-removed' ? [] : { matchId, returnEvent: event, travelDate },
    );
    // An action without records would mark the links as due. That locks their returns after this match, which can deadlock.
    if (records.length === 0) return;
    await this.referrals.actIn(tx, SYSTEM, match.referralId, 'referral.link', ({ add }) => {
      for (const facts of records) add('return-event', facts);
    });
  }
}
