import { Injectable } from '@nestjs/common';
import { addDays, dayOf } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { afterCommit } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { endOfDay } from '../../catalogue/calendar/days.js';
import { CatalogueService } from '../../catalogue/catalogue.service.js';
import { partnerObstacles } from '../../matching/partner-eligibility.js';
import type { SupportNeed, Window } from '../../catalogue/need/support-need.js';
import { PartnerDirectory } from '../../matching/partner-directory.service.js';
import { answerTimes } from './answer-times.js';
import { coverageGaps } from './coverage.js';
import type { Doubted } from './reaffirmation.queries.js';
import { holdFrom, markMoved } from './moved-dates.queries.js';
import { isClosed } from './support-case.js';
import type { CasePhase, ConfirmationRow, SupportCase } from './support-case.js';
import { answersIn, attentionRaised, reaffirmKey, supportEnded } from './support-messages.js';
import { SupportOutbox } from './support-outbox.service.js';
import { lastMomentToSpeak } from './validity.js';
import type { Validity } from './validity.js';

/**
 * Places follow a date that moved out of the days a partner has confirmed, if it has them free then. A promise is not made for
 * somebody else: until the partner has said that it stands on the new days too, it counts for nothing (docs/concepts/support.md).
 */
@Injectable()
export class MovedDatesService {
  constructor(
    private readonly catalogues: CatalogueService,
    private readonly directory: PartnerDirectory,
    private readonly outbox: SupportOutbox,
  ) {}

  /** The confirmations of a case as they are for its new need, and the offers whose partners are to be written to. */
  async follow(
    tx: Tx,
    before: SupportCase,
    need: SupportNeed,
    phase: CasePhase,
    at: Date,
  ): Promise<{ readonly confirmations: readonly ConfirmationRow[]; readonly asked: readonly string[] }> {
    const { window } = need;
    const today = dayOf(at);
    if (window === null || window.latest < today || isClosed(phase) || phase === 'departed') return { ...before, asked: [] };
    const confirmations: ConfirmationRow[] = [];
    const asked: string[] = [];
    for (const confirmation of before.confirmations) {
      const moved = this.mayMove(confirmation, need, window, today) ? await this.move(tx, confirmation, need, window, at) : null;
      confirmations.push(moved ?? confirmation);
      if (moved === null) continue;
      asked.push(...before.offers.filter((offer) => offer.partnerId === moved.partnerId).map((offer) => offer.offerId));
      await this.say(tx, before, confirmation, moved, at);
    }
    return { confirmations, asked };
  }

  /** Whoever is removed before the days that were promised needs the places at once. Answers the promises that have none free then. */
  async holdSooner(tx: Tx, cases: readonly SupportCase[], at: Date): Promise<Set<string>> {
    const without = new Set<string>();
    for (const { need, confirmations } of cases) {
      const { leftOn = null } = need;
      if (leftOn === null) continue;
      const from = leftOn > dayOf(at) ? leftOn : dayOf(at);
      for (const { confirmationId, coversFrom } of confirmations)
        if (from < coversFrom && !(await this.hold(tx, confirmationId, from))) without.add(confirmationId);
    }
    return without;
  }

  /**
   * Promises on which somebody has left although their partners may not be ready: those in doubt, and those needed before their days. Whoever
   * leads hears of the departure anyway, and is asked only where it has closed a service since.
   */
  unready({ caseRef, need: { leftOn = null }, confirmations }: SupportCase): Doubted[] {
    const isSooner = ({ coversFrom }: ConfirmationRow): boolean => leftOn !== null && leftOn < coversFrom;
    return confirmations
      .filter((each) => each.state === 'standing' && (each.inDoubt || (isSooner(each) && (!each.lead || this.hasClosed(each)))))
      .map(({ confirmationId }) => ({ caseRef, confirmationId }));
  }

  private hasClosed({ placeId, services }: ConfirmationRow): boolean {
    return this.directory.place(placeId)?.closed.some(({ code }) => services.includes(code)) === true;
  }

  private async hold(...holding: Parameters<typeof holdFrom>): Promise<boolean> {
    const held = await holdFrom(...holding);
    if (held === null) return false;
    afterCommit(holding[0], () => {
      this.directory.moved(held);
    });
    return true;
  }

  private mayMove(confirmation: ConfirmationRow, need: SupportNeed, window: Window, today: string): boolean {
    const place = this.directory.place(confirmation.placeId);
    // Places that may not be there would be left behind as free.
    if (confirmation.isShort) return false;
    if (this.hasClosed(confirmation)) return false;
    if (confirmation.state === 'awaiting-call-back' || coverageGaps(confirmation, need).join() !== 'date') return false;
    return place !== undefined && partnerObstacles(place, today, window.latest).length === 0;
  }

  private async move(tx: Tx, confirmation: ConfirmationRow, need: SupportNeed, window: Window, at: Date): Promise<ConfirmationRow | null> {
    const validity = this.validityOf(confirmation.placeId, window, at);
    const until = Object.fromEntries(confirmation.services.map((code) => [code, this.keptUntil(code, need, window)]));
    if (!(await this.hold(tx, confirmation.confirmationId, window.earliest, until))) return null;
    await markMoved(tx, confirmation.confirmationId, window, validity);
    return {
      ...confirmation,
      state: 'moved',
      version: confirmation.version + 1,
      coversFrom: window.earliest,
      coversTo: window.latest,
      validUntil: validity.validUntil.toISOString(),
      reaffirmBy: validity.reaffirmBy?.toISOString() ?? null,
    };
  }

  private keptUntil(code: ServiceCode, { heads }: SupportNeed, { latest }: Window): string {
    return addDays(latest, this.catalogues.terms(code, heads).keptDays - 1);
  }

  /** T-04 as for a first request, as far as the days of travel leave time. */
  private validityOf(placeId: string, window: Window, at: Date): Validity {
    const { catalogue } = this.catalogues;
    const travel = lastMomentToSpeak(window, at);
    const { remindAt, answerDueAt } = answerTimes(at, catalogue, this.directory.calendarAt(placeId));
    const reaffirmBy = answerDueAt < travel ? answerDueAt : travel;
    return {
      validUntil: endOfDay(addDays(window.latest, catalogue.confirmation.validDaysAfterWindow)),
      reaffirmBy,
      dueAt: remindAt < reaffirmBy ? remindAt : reaffirmBy,
    };
  }

  /** Intake learns that it counts no more for now; the partner is asked for its word. */
  private async say(tx: Tx, of: SupportCase, before: ConfirmationRow, moved: ConfirmationRow, at: Date): Promise<void> {
    const { caseRef, authority, need } = of;
    const audience = answersIn(of, moved.organisation);
    const attention = {
      code: 'AL-09',
      severity: 'warning',
      caseRef,
      authority,
      country: need.country,
      audience,
      reasons: ['moved'],
    } as const;
    const dueAt = moved.reaffirmBy === null ? {} : { dueAt: new Date(moved.reaffirmBy) };
    await this.outbox.add(tx, [
      ...(before.state === 'standing' ? [supportEnded({ confirmation: before, caseRef, withdrawn: null }, at)] : []),
      attentionRaised({ ...attention, ...dueAt, dedupeKey: reaffirmKey(moved.confirmationId) }, at),
    ]);
  }
}
