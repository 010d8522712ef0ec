import { DAY_MS, HOUR_MS, startOf } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';
import { standingObjections } from '../clearance/clearance.js';
import { pendingFirst } from '../approval-rules/signature-obstacles.js';
import { CRITICAL_BEFORE_TRAVEL_HOURS, dueAt, EVIDENCE_WARNING_DAYS, PLANNED_DATE_WARNING_DAYS } from '../time/timers.js';
import { windowEnd } from '../time/window-end.js';
import { isBeforeDeparture } from './alert-conditions.js';
import type { CaseSnapshot } from './case-snapshot.js';
import { firstVisitDue } from './due.js';
import { silentFrom, unrecordedFrom } from './overdue-arrival.js';

const dayAfter = (day: string): number => startOf(day).getTime() + DAY_MS;

function ofPlan({ current }: CaseSnapshot): number[] {
  if (current?.window === undefined || current.window === null) return [];
  const { earliest } = current.window;
  const first = startOf(earliest).getTime();
  const candidates = [
    first - PLANNED_DATE_WARNING_DAYS * DAY_MS,
    first - CRITICAL_BEFORE_TRAVEL_HOURS * HOUR_MS,
    windowEnd(current.window).getTime(),
  ];
  for (const end of Object.values(current.evidenceEnds)) {
    if (end !== null) candidates.push(dayAfter(end) - (EVIDENCE_WARNING_DAYS + 1) * DAY_MS, dayAfter(end));
  }
  return candidates;
}

function beforeDeparture(standing: CaseSnapshot): number[] {
  const { review, approval, current } = standing;
  const pending = pendingFirst(standing);
  return [
    ...ofPlan(standing),
    ...(review !== null ? [review.validUntil.getTime()] : []),
    ...(current !== null && review === null ? [dueAt('T-01', current.recordedAt).getTime()] : []),
    ...standing.confirmations.map(({ validUntil }) => validUntil.getTime()),
    ...standingObjections(standing).map(({ lodgedAt }) => dueAt('T-07', lodgedAt).getTime()),
    ...(pending !== null ? [pending.lapsesAt.getTime()] : []),
    ...standing.asked.flatMap(({ until }) => (until === null ? [] : [until.getTime()])),
    ...(approval !== null ? [dueAt('T-16', approval.grantedAt).getTime()] : []),
  ];
}

/** The first instant after `at` at which the state, an alert or whose turn it is may change without anybody doing anything. */
export function nextChangeAt(standing: CaseSnapshot, state: ReturnState, at: Date): Date | null {
  let candidates: number[] = [];
  if (isBeforeDeparture(state)) candidates = beforeDeparture(standing);
  if ((state === 'departed' || state === 'departed-outside') && standing.departure !== null) {
    candidates = [silentFrom(standing.departure).getTime()];
  }
  if (state === 'arrived') {
    const arrival = standing.arrivals.findLast(({ kind }) => kind === 'confirmed');
    if (arrival !== undefined) candidates = [firstVisitDue(standing, arrival).getTime()];
  }
  candidates.push(unrecordedFrom(standing)?.getTime() ?? Infinity);
  const now = at.getTime();
  const next = candidates.reduce((least, candidate) => (candidate > now && candidate < least ? candidate : least), Infinity);
  return next === Infinity ? null : new Date(next);
}
