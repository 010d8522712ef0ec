import { dayOf, nextDay, readyFrom, startOf } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';
import { standingObjections } from '../../case/clearance/clearance.js';
import type { SupportCover } from '../../case/projections/support/support-cover.js';
import { decisionWeight } from '../../case/approval-rules/signature-obstacles.js';
import { daysToObject, objectionWindowWorkingDays } from '../notified/objection-window.js';
import type { DaysToObject } from '../notified/objection-window.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { dueAt } from '../../case/time/timers.js';

/** Something that takes its time, and the first day on which it no longer keeps the person here. */
export interface Hold {
  /** A timer of docs/reference/generated/codes.md#time-limits, a service nobody has promised yet, `travel-window` or `support`. */
  readonly code: string;
  readonly day: string;
}

export interface EarliestDeparture {
  readonly day: string;
  /** What the day follows from, the latest first. */
  readonly holds: readonly Hold[];
  /** Evidence that ends before that day and has to be renewed. */
  readonly renew: readonly { readonly kind: string; readonly endsOn: string }[];
  /** The travel window ends before that day: it has to be moved. */
  readonly isAfterWindow: boolean;
}

export interface KnownTimes {
  readonly cover: SupportCover;
  /** Null: somebody has still to be told. */
  readonly toObject: DaysToObject | null;
  /** Of the authority. */
  readonly calendar: OrganisationCalendar;
  readonly coolingOffEnd: Date | null;
}

const latestOf = (days: readonly string[], now: Date): string => [dayOf(now), ...days].sort().at(-1) ?? dayOf(now);

/** What comes before a decision: partners answer, objections are resolved, a withdrawn consent is left to rest. */
function beforeDecision(standing: CaseSnapshot, { cover, coolingOffEnd }: KnownTimes, now: Date): Hold[] {
  const unresolved = standingObjections(standing).filter(({ resolution }) => resolution === null);
  return [
    ...(cover.uncovered.length === 0 ? [] : [{ code: 'T-04', day: dayOf(dueAt('T-04', now)) }]),
    ...unresolved.map(({ lodgedAt }) => ({ code: 'T-07', day: dayOf(dueAt('T-07', lodgedAt)) })),
    ...(coolingOffEnd === null ? [] : [{ code: 'T-09', day: dayOf(coolingOffEnd) }]),
  ];
}

/**
 * The earliest day on which the person could leave if everybody took no longer than they may, from the timers, the support that is
 * promised, the notice that other services need, the travel window and the life of the evidence. What safeguards still ask of people has no time of its own.
 */
export function earliestDeparture(standing: CaseSnapshot, times: KnownTimes, now: Date): EarliestDeparture {
  const window = standing.current?.window ?? null;
  const before = beforeDecision(standing, times, now);
  const decided = startOf(
    latestOf(
      before.map(({ day }) => day),
      now,
    ),
  );
  const toObject = times.toObject ?? daysToObject(decided, objectionWindowWorkingDays(decisionWeight(standing)), times.calendar);
  const supportFrom = standing.confirmations.map(({ coversFrom }) => coversFrom).sort();
  const all: Hold[] = [
    ...before,
    { code: 'T-08', day: nextDay(toObject.lastDay) },
    ...times.cover.uncovered.map((service) => ({ code: service, day: readyFrom(service, dayOf(now)) })),
    ...supportFrom.slice(-1).map((day) => ({ code: 'support', day })),
    ...(window === null ? [] : [{ code: 'travel-window', day: window.earliest }]),
  ];
  const day = latestOf(
    all.map((hold) => hold.day),
    now,
  );
  return {
    day,
    holds: all.filter((hold) => hold.day > dayOf(now)).sort((a, b) => (a.day < b.day ? 1 : -1)),
    renew: Object.entries(standing.current?.evidenceEnds ?? {})
      .flatMap(([kind, endsOn]) => (endsOn !== null && endsOn >= dayOf(now) && endsOn < day ? [{ kind, endsOn }] : []))
      .sort((a, b) => (a.endsOn < b.endsOn ? -1 : 1)),
    isAfterWindow: window !== null && window.latest < day,
  };
}
