import { addDaysTo, addMonths } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import { activeObjections } from '../clearance/clearance.js';
import { awaitedAfterRefusal } from './after-refusal.js';
import type { CaseSnapshot } from './case-snapshot.js';

const { endedDays, arrivedMonths } = PROCESS_RULES.closingTask;

/**
 * Returns when follow-up ends, or null while visits continue. Support continues for a person who declines the visits, so the case stays
 * open for the usual time.
 */
function followUpEnd({ arrivals, current }: CaseSnapshot): Date | null {
  const arrival = arrivals.findLast(({ kind }) => kind === 'confirmed');
  if (arrival === undefined) return null;
  const visit = arrivals.findLast(({ kind, at }) => kind === 'follow-up' && at >= arrival.at);
  return visit?.endsVisits === true || current?.hasDeclinedVisits === true ? addMonths(arrival.at, arrivedMonths) : null;
}

/**
 * Returns when the task to close the case begins, or null while other work remains. The retention period starts only when the case is
 * closed.
 */
export function closingTaskAt(snapshot: CaseSnapshot, state: ReturnState): Date | null {
  if (activeObjections(snapshot).some(({ resolution }) => resolution === null)) return null;
  if (awaitedAfterRefusal(snapshot, state) !== null) return null;
  if (state === 'in-follow-up') return followUpEnd(snapshot);
  const endedAt = state === 'refused' ? snapshot.lastRefusedAt : state === 'withdrawn' ? snapshot.withdrawnAt : null;
  return endedAt === null ? null : addDaysTo(endedAt, endedDays);
}

export function hasClosingTask(snapshot: CaseSnapshot, state: ReturnState, at: Date): boolean {
  const from = closingTaskAt(snapshot, state);
  return from !== null && from <= at;
}
