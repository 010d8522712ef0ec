import { dayOf, HOUR_MS, OVERALL_LEVELS, startOf } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';
import { standingObjections } from '../clearance/clearance.js';
import { pendingFirst } from '../approval-rules/signature-obstacles.js';
import { CRITICAL_BEFORE_TRAVEL_HOURS, dueAt, firstFollowUpDueAt } from '../time/timers.js';
import { isBeforeDeparture } from './alert-conditions.js';
import type { ArrivalEvent, CaseSnapshot } from './case-snapshot.js';

/**
 * T-03: somebody was found unfit to travel, or nobody was examined. Counted from the revision that says so: whoever changes the file has it
 * in hand, and a file that nobody touches comes up again.
 */
function examinationDue({ review, current }: CaseSnapshot): number[] {
  const isAwaited = review?.safeguards.open.some(({ code, standing }) => code === 'SG-29' && standing !== 'unanswered') === true;
  return isAwaited && current !== null ? [dueAt('T-03', current.recordedAt).getTime()] : [];
}

/** T-11: sooner for a child, and where the risk is high or was not judged. */
export function firstVisitDue({ review }: CaseSnapshot, arrival: ArrivalEvent): Date {
  return firstFollowUpDueAt(arrival.at, review === null || review.child || ['high', 'critical'].includes(review.overallLevel));
}

/** Three days before travel. A case that is registered later than that is due at once, and was never overdue. */
function travelDue({ current, submittedAt }: CaseSnapshot): number[] {
  if (current?.window == null) return [];
  return [Math.max(startOf(current.window.earliest).getTime() - CRITICAL_BEFORE_TRAVEL_HOURS * HOUR_MS, submittedAt?.getTime() ?? 0)];
}

/** What somebody has to do by then: it stays due until it is done, however late. */
function tasks(standing: CaseSnapshot, at: number): number[] {
  const { current } = standing;
  const overdueReview = current === null || standing.review !== null ? Infinity : dueAt('T-01', current.recordedAt).getTime();
  const objections = standingObjections(standing).filter(({ resolution }) => resolution === null);
  return [
    ...travelDue(standing),
    ...objections.map(({ lodgedAt }) => dueAt('T-07', lodgedAt).getTime()),
    ...examinationDue(standing),
    // Reviews come by themselves: only one that does not is anybody's business.
    ...(overdueReview <= at ? [overdueReview] : []),
  ];
}

/** What ends by then; once it has, the state says so, and nothing is due any more. */
function ends(standing: CaseSnapshot, at: number): number[] {
  const { review, approval, current, confirmations } = standing;
  const pending = pendingFirst(standing);
  const days = Object.values(current?.evidenceEnds ?? {}).filter((end) => end !== null);
  return [
    ...days.map((end) => startOf(end).getTime()),
    ...(review === null ? [] : [review.validUntil.getTime()]),
    ...confirmations.map(({ validUntil }) => validUntil.getTime()),
    ...(pending === null ? [] : [pending.lapsesAt.getTime()]),
    ...(approval === null ? [] : [dueAt('T-16', approval.grantedAt).getTime()]),
  ].filter((end) => end > at);
}

/**
 * By when a return needs somebody, for worklists: the day of its first deadline, and as its hour how grave it is, so that of one day the
 * gravest comes first. null where nothing waits for the authority.
 */
export function worklistDue(standing: CaseSnapshot, state: ReturnState, at: Date): Date | null {
  const now = at.getTime();
  const arrival = state === 'arrived' ? standing.arrivals.findLast(({ kind }) => kind === 'confirmed') : undefined;
  const deadlines = isBeforeDeparture(state)
    ? [...tasks(standing, now), ...ends(standing, now)]
    : arrival === undefined
      ? []
      : [firstVisitDue(standing, arrival).getTime()];
  if (deadlines.length === 0) return null;
  // A risk that nobody has judged is not a small one.
  const level = standing.review?.overallLevel ?? 'critical';
  const gravestFirst = OVERALL_LEVELS.length - 1 - OVERALL_LEVELS.indexOf(level);
  return new Date(startOf(dayOf(new Date(Math.min(...deadlines)))).getTime() + gravestFirst * HOUR_MS);
}
