import { Injectable } from '@nestjs/common';
import { dayOf, SupportStandingAnswer } from '@safeguard/contracts';
import type { SupportStandingQuestion } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { ArrivalTimeService } from '../arrival-time/arrival-time.service.js';
import { BarredPartnerService } from '../partner-search/barred-partner.service.js';
import { promiseObstacles } from '../../matching/continued-eligibility.js';
import { partnerObstacles } from '../../matching/partner-eligibility.js';
import { PartnerDirectory } from '../../matching/partner-directory.service.js';
import { housesElsewhere } from '../support-request/support-case.js';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { AuthorityConditionsService } from './authority-conditions.service.js';
import { partnersOut, reportsFromAbroad } from './freshness-check.queries.js';
import { standingReasons } from './freshness-check.js';

/** Answers from what is committed now; what commits after the answer is told by a message and suspends. */
@Injectable()
export class FreshnessCheckService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly directory: PartnerDirectory,
    private readonly hours: ArrivalTimeService,
    private readonly barring: BarredPartnerService,
    private readonly conditions: AuthorityConditionsService,
    private readonly clock: Clock,
  ) {}

  async answer(question: SupportStandingQuestion): Promise<SupportStandingAnswer> {
    // Also where only another of the family loses a promise by it: intake must hear of that before anybody leaves without her.
    if (await this.isBarredAnew(question))
      return Object.assign(new SupportStandingAnswer(), { stands: false, reasons: ['partner-barred'] });
    const answer = await this.look(question);
    // Where a promise cannot be kept any more others are asked, instead of a no that nothing follows from.
    if (!answer.stands) await this.askOthers(question.caseRef.toLowerCase());
    if (!(await this.conditions.tellUnheard(question))) return answer;
    return Object.assign(answer, { stands: false, reasons: ['conditions-not-heard', ...answer.reasons].slice(0, 50) });
  }

  /** The last net: for files that were found to be one person's by the database alone. */
  private async isBarredAnew(question: SupportStandingQuestion): Promise<boolean> {
    return (question.related ?? []).length > 0 && this.transactions.run(SYSTEM, (tx) => this.barring.passOn(tx, [question]));
  }

  private askOthers(caseRef: string): Promise<void> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const cases = [...(await this.cases.lock(tx, [caseRef])).values()].filter(({ confirmations }) => confirmations.length > 0);
      if (cases.length > 0) await this.cases.replan(tx, cases, this.clock.now(), {});
    });
  }

  private look(question: SupportStandingQuestion): Promise<SupportStandingAnswer> {
    return this.transactions.byKey.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const caseRef = question.caseRef.toLowerCase();
      // Without a lock: an answer never makes others wait, and whatever it misses is told by its own message.
      const each = (await this.cases.read(tx, [caseRef])).get(caseRef);
      await this.directory.refresh(tx, []);
      const reasons = standingReasons(question, each, at, (promise) => {
        const { placeId, services } = promise;
        const place = this.directory.place(placeId);
        if (place === undefined || each === undefined) return ['not-vetted'];
        const hasLeft = each.phase === 'departed';
        const against = promiseObstacles(place, { need: each.need, hasLeft }, services, dayOf(at));
        if (housesElsewhere(promise, each)) against.push('place');
        if (this.cases.keepsTooFew(promise, each.need)) against.push('units');
        // Before the journey the partner's papers are among these.
        return hasLeft ? [...partnerObstacles(place, dayOf(at)), ...against] : against;
      });
      // The approval may not have been heard of yet. An older intake does not say why it asks: of what is approved, it is to leave.
      const isLeaving = question.departing === true || each?.phase === 'approved';
      if (each !== undefined && isLeaving && (await this.hours.isOpen(tx, each))) reasons.push('arrival-hour');
      return Object.assign(new SupportStandingAnswer(), {
        stands: reasons.length === 0,
        reasons,
        ...(await partnersOut(tx, question, each?.need.country ?? null)),
        ...(await reportsFromAbroad(tx, question)),
      });
    });
  }
}
