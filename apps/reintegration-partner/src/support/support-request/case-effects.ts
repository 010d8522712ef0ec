import { addHours, dayOf, LATEST_ARRIVAL_HOURS } from '@safeguard/contracts';
import type { DeclineReason, ServiceCode } from '@safeguard/contracts';
import type { ServiceCatalogue } from '../../catalogue/service-catalogue.js';
import { hasLeftOutside } from '../../catalogue/need/support-need.js';
import { batchEnd, isUrgent } from './amendment.js';
import { urgentAnswerTimes } from './answer-times.js';
import type { AnswerTimes } from './answer-times.js';
import { needFromNow } from './remaining-need.js';
import type { RequestPlan } from './plan-request.js';
import { housesElsewhere, isClosed, isLeading } from './support-case.js';
import type { ConfirmationRow, OfferRow, SupportCase } from './support-case.js';
import {
  answersIn,
  attentionCleared,
  attentionRaised,
  callBackKey,
  doubtOver,
  furtherLossKey,
  hourRefusedKey,
  hourToldOf,
  lossKey,
  newNeedKey,
  reaffirmKey,
  silenceOver,
  supportConfirmed,
  supportEnded,
} from './support-messages.js';
import { movedWithin } from './validity.js';

export type Plan = RequestPlan<ConfirmationRow, OfferRow> & {
  /** Everything that is needed is promised, and every promise of it counts. */
  readonly covered: boolean;
};

/** A case with what is to be done about it. */
export interface Step {
  readonly of: Pick<
    SupportCase,
    'caseRef' | 'authority' | 'phase' | 'requestId' | 'supportLost' | 'need' | 'offers' | 'barred' | 'provisional'
  >;
  readonly plan: Plan;
  /** What somebody who has left has just come to need, and nobody has promised. */
  readonly newly?: readonly ServiceCode[];
  /** Promises that end besides, and are no loss to her. */
  readonly needless?: readonly ConfirmationRow[];
  /** Confirmations taken back by their partner, with the reason; the others that end lapse. */
  readonly withdrawn?: ReadonlyMap<string, DeclineReason>;
  /** The loss is nobody's decision at the authority: AL-10 (docs/reference/generated/alerts.md). */
  readonly lossIsNews?: boolean;
  /** What ends promises that nobody takes back, while the case goes on. */
  readonly endedBy: 'time' | 'revised';
}

export interface ConfirmationEnd {
  readonly confirmationId: string;
  readonly state: 'withdrawn' | 'lapsed' | 'released';
  readonly reason: string;
}

export interface OfferSettled {
  readonly offerId: string;
  readonly state: 'confirmed' | 'declined' | 'withdrawn' | 'released' | 'open' | 'silent';
  /** What it still asks for; absent = unchanged. */
  readonly services?: readonly string[];
  readonly declineReason?: DeclineReason;
}

export interface OfferWrite {
  readonly caseRef: string;
  readonly requestId: string;
  readonly partnerId: string;
  readonly organisation: string;
  readonly placeId: string;
  readonly services: readonly ServiceCode[];
  readonly rank: number;
  readonly rankReasons: object;
  /** null: the request is provisional, and no deadline runs. */
  readonly dueAt: Date | null;
  readonly answerDueAt: Date;
  /** When a partner that is already asked hears of this change; null: at once. */
  readonly notifyAt: Date | null;
}

export interface ValidityMove {
  readonly confirmationId: string;
  readonly validUntil: Date;
  readonly reaffirmBy: Date | null;
  readonly dueAt: Date;
}

/** Who leads somebody that has left; null: nobody. */
export interface Led {
  readonly caseRef: string;
  readonly partnerId: string | null;
  readonly organisation: string | null;
}

/** Somebody abroad is looked after by another partner than before; null: by nobody. */
export interface HandedOver {
  readonly caseRef: string;
  readonly from: string | null;
  readonly to: string | null;
}

/** What the plans of a batch write and say. */
export interface Effects {
  readonly ends: ConfirmationEnd[];
  /** Promises of those who led: nobody awaits their word on an hour of arrival any more. */
  readonly leadsEnded: string[];
  readonly moves: ValidityMove[];
  readonly offers: OfferWrite[];
  readonly settled: OfferSettled[];
  /** Cases that lost support now, and those that have it all again. */
  readonly lost: string[];
  readonly found: string[];
  /** Abroad without it, as after a removal outside clearance: wanted like what was lost, but no loss to tell of. */
  readonly neverHad: string[];
  readonly led: Led[];
  /** Where nobody suitable was found. */
  readonly nobody: { readonly authority: string; readonly country: string; readonly services: readonly ServiceCode[] }[];
  readonly messages: object[];
}

/** What cannot be read from the cases themselves. */
export interface Surroundings {
  readonly catalogue: ServiceCatalogue;
  /** For whoever is asked now, by place. */
  readonly answerTimesAt: (placeId: string) => AnswerTimes;
  readonly keptDaysOf: (code: ServiceCode) => number;
  readonly isOut: (partnerId: string) => boolean;
}

export function effectsOf(steps: readonly Step[], at: Date, around: Surroundings): Effects {
  const effects: Effects = {
    ends: [],
    leadsEnded: [],
    moves: [],
    offers: [],
    settled: [],
    lost: [],
    found: [],
    neverHad: [],
    led: [],
    nobody: [],
    messages: [],
  };
  for (const step of steps) {
    endings(step, at, around, effects);
    const { needless = [] } = step;
    if (needless.length > 0) endings({ ...step, plan: { ...step.plan, ended: needless }, lossIsNews: false }, at, around, effects);
    moves(step, at, around.catalogue, effects);
    offers(step, at, around, effects);
    losses(step, at, around, effects);
    newNeeds(step, at, around, effects);
    leads(step, effects);
    const { country } = step.of.need;
    // A provisional request names services that the person may not need. Of a host request, intake tells the counsellor.
    if (step.plan.nobodyFor.length > 0 && country !== null && !step.of.provisional && step.of.need.host === undefined) {
      effects.nobody.push({ authority: step.of.authority, country, services: step.plan.nobodyFor });
    }
  }
  return effects;
}

function endings({ of, plan, withdrawn, lossIsNews, endedBy }: Step, at: Date, { isOut }: Surroundings, effects: Effects): void {
  const askedAgain = new Set(plan.asked.map((partner) => partner.partnerId));
  // Who does not leave arrives at no hour, whether or not somebody leads.
  if (isClosed(of.phase) || plan.ended.some(({ lead }) => lead)) effects.messages.push(attentionCleared(hourRefusedKey(of.caseRef), at));
  for (const confirmation of plan.ended) {
    const reason = withdrawn?.get(confirmation.confirmationId) ?? null;
    const state = reason !== null ? 'withdrawn' : lossIsNews === true ? 'lapsed' : 'released';
    effects.ends.push({
      confirmationId: confirmation.confirmationId,
      state,
      reason: reason ?? (isClosed(of.phase) ? 'closed' : endedBy),
    });
    // What it said of an hour is over with its promise: whoever leads after it is asked anew.
    if (confirmation.lead) {
      effects.leadsEnded.push(confirmation.confirmationId);
      effects.messages.push(attentionCleared(callBackKey(hourToldOf(confirmation.confirmationId)), at));
    }
    effects.messages.push(...doubtOver(confirmation, at));
    if (confirmation.reaffirmBy !== null) effects.messages.push(attentionCleared(reaffirmKey(confirmation.confirmationId), at));
    if (confirmation.state === 'awaiting-call-back') effects.messages.push(attentionCleared(callBackKey(confirmation.confirmationId), at));
    // One that waited for its call-back was never announced.
    if (confirmation.state === 'standing')
      effects.messages.push(
        supportEnded({ confirmation, caseRef: of.caseRef, withdrawn: reason, partnerOut: isOut(confirmation.partnerId) }, at),
      );
    const offer = of.offers.find((each) => each.partnerId === confirmation.partnerId);
    if (offer !== undefined && !askedAgain.has(offer.partnerId) && offer.state === 'confirmed') {
      effects.settled.push(settledAs(reason, offer, plan));
    }
  }
}

/** Whoever holds a promise keeps its offer: by it the partner sees the case, and can take the promise back. */
function settledAs(reason: DeclineReason | null, { offerId, partnerId }: OfferRow, { kept }: Plan): OfferSettled {
  const services = kept.filter((confirmation) => confirmation.partnerId === partnerId).flatMap((confirmation) => confirmation.services);
  if (services.length > 0) return { offerId, state: 'confirmed', services };
  // Why it withdrew counts like the reason of a no: with a conflict of interest it is asked nothing more of the case.
  return reason === null ? { offerId, state: 'released' } : { offerId, state: 'withdrawn', declineReason: reason };
}

/** A window that moved inside what is covered moves the validity with it, and intake is told. */
function moves({ of, plan }: Step, at: Date, catalogue: ServiceCatalogue, effects: Effects): void {
  const { window } = of.need;
  if (window === null || of.phase === 'departed') return;
  for (const confirmation of plan.kept) {
    // What was moved has a time of its own, until its partner has spoken.
    if (confirmation.state === 'moved') continue;
    const validity = movedWithin(window, confirmation, at, catalogue.confirmation);
    if (validity === null) continue;
    effects.moves.push({ confirmationId: confirmation.confirmationId, ...validity });
    if (confirmation.state !== 'standing') continue;
    if (confirmation.reaffirmBy !== null && validity.reaffirmBy === null && !confirmation.inDoubt)
      effects.messages.push(attentionCleared(reaffirmKey(confirmation.confirmationId), at));
    effects.messages.push(
      supportConfirmed({ ...confirmation, version: confirmation.version + 1, caseRef: of.caseRef, validUntil: validity.validUntil }),
    );
  }
}

function offers({ of, plan }: Step, at: Date, { answerTimesAt, catalogue }: Surroundings, effects: Effects): void {
  for (const partner of plan.asked) {
    const { remindAt, answerDueAt } = of.need.host?.urgent === true ? urgentAnswerTimes(at) : answerTimesAt(partner.placeId);
    effects.offers.push({
      caseRef: of.caseRef,
      requestId: of.requestId,
      partnerId: partner.partnerId,
      organisation: partner.organisation,
      placeId: partner.placeId,
      services: partner.services,
      rank: partner.rank,
      rankReasons: partner.reasons,
      dueAt: of.provisional ? null : remindAt,
      answerDueAt,
      notifyAt: isUrgent(of, at) ? null : batchEnd(at, catalogue),
    });
  }
  effects.settled.push(...plan.released.map((offer) => settledAs(null, offer, plan)));
  const asked = new Set(plan.asked.map((partner) => partner.partnerId));
  const over = of.offers.filter((offer) => offer.reminded && (plan.released.includes(offer) || asked.has(offer.partnerId)));
  effects.messages.push(...over.flatMap((offer) => silenceOver(offer.offerId, at)));
}

/** Without what was done long ago, like the reception of somebody who has been there for months. */
function servicesLost(of: Step['of'], gone: readonly ConfirmationRow[], at: Date, { keptDaysOf }: Surroundings): ServiceCode[] {
  const promised = [...new Set(gone.flatMap((each) => each.services))];
  if (of.phase !== 'departed') return promised;
  const { services } = needFromNow(of.need, dayOf(addHours(at, -LATEST_ARRIVAL_HOURS)), keptDaysOf);
  const owed = promised.filter((code) => services.some((each) => each.code === code));
  return owed.length > 0 ? owed : promised;
}

function losses({ of, plan, lossIsNews, withdrawn }: Step, at: Date, around: Surroundings, effects: Effects): void {
  const isOver = plan.covered || isClosed(of.phase);
  if (of.supportLost && isOver) {
    effects.found.push(of.caseRef);
    effects.messages.push(attentionCleared(lossKey(of.caseRef), at), attentionCleared(newNeedKey(of.caseRef), at));
  }
  const isUnprepared = of.phase === 'departed' && (hasLeftOutside(of.need) || !plan.kept.some(isLeading));
  if (isUnprepared && !isOver && !of.supportLost) effects.neverHad.push(of.caseRef);
  const gone = plan.ended.filter((confirmation) => confirmation.state === 'standing');
  if (lossIsNews !== true || isOver || gone.length === 0) return;
  effects.lost.push(of.caseRef);
  // Abroad nothing else tells of it, and whoever took on the first loss would not hear of this one.
  const isFurther = of.phase === 'departed' && of.supportLost;
  // By the alert whoever must not come near her would see when somebody else does, and could take it on.
  const told = gone.filter(
    (each) =>
      !of.barred.includes(each.partnerId) &&
      !around.isOut(each.partnerId) &&
      withdrawn?.get(each.confirmationId) !== 'conflict-of-interest',
  );
  // Who meets her would take her to a bed that is gone. Before the departure intake tells those whose promises stand.
  if (of.phase === 'departed') told.push(...plan.kept.filter((each) => isLeading(each) && !around.isOut(each.partnerId)));
  const hasMoved = gone.some((each) => housesElsewhere(each, of));
  effects.messages.push(
    attentionRaised(
      {
        code: 'AL-10',
        severity: isUrgent(of, at) ? 'critical' : 'high',
        // Not the key of intake's critical alert, which is for the partners that stay: of two under one key, one is told to nobody.
        dedupeKey: isFurther ? furtherLossKey(gone[0]?.confirmationId ?? of.caseRef) : lossKey(of.caseRef),
        caseRef: of.caseRef,
        authority: of.authority,
        // Who promised for another country does not learn where she is.
        country: told.every(({ country }) => country === of.need.country) ? of.need.country : null,
        audience: [
          { role: 'officer', organisation: of.authority },
          // Whoever is there already has nobody else to notice that nobody looks after them.
          ...(of.phase === 'departed' ? [{ role: 'monitor' }] : []),
          ...[...new Set(told.map((each) => each.organisation))].flatMap((organisation) => answersIn(of, organisation)),
        ],
        reasons: [...(hasMoved ? ['site-changed'] : []), ...servicesLost(of, gone, at, around)].slice(0, 60),
      },
      at,
    ),
  );
}

/** Before the departure a missing service keeps her from leaving. Afterwards nothing waits for it, and nobody would notice. */
function newNeeds({ of, plan, newly = [] }: Step, at: Date, { keptDaysOf }: Surroundings, effects: Effects): void {
  if (plan.covered || of.need.services.every(({ since }) => since === undefined)) return;
  const { caseRef, authority, need } = of;
  // What she has declined may stay unpromised for months.
  const later = needFromNow(need, dayOf(at), keptDaysOf).services.filter(({ since }) => since !== undefined);
  if (later.every(({ code }) => plan.kept.some(({ state, services }) => state === 'standing' && services.includes(code))))
    effects.messages.push(attentionCleared(newNeedKey(caseRef), at));
  if (newly.length === 0) return;
  const audience = [{ role: 'officer', organisation: authority }, { role: 'monitor' }];
  const about = { caseRef, authority, country: need.country, audience, reasons: ['newly-needed', ...newly] };
  effects.neverHad.push(caseRef);
  effects.messages.push(attentionRaised({ code: 'AL-10', severity: 'high', dedupeKey: newNeedKey(caseRef), ...about }, at));
}

/** Who travels or has arrived is met and visited by whoever leads now. */
function leads({ of, plan }: Step, effects: Effects): void {
  if (of.phase !== 'departed') return;
  const lead = plan.kept.find(isLeading);
  effects.led.push({ caseRef: of.caseRef, partnerId: lead?.partnerId ?? null, organisation: lead?.organisation ?? null });
}
