import { addDaysTo, addWorkingDays, dayOf, startOf } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';
import type { CaseSnapshot } from './case-snapshot.js';

const { notifyWorkingDays, outcomeDays } = PROCESS_RULES.afterRefusal;

/** What the authority still owes the person after a refusal. */
export interface AwaitedStep {
  readonly step: 'notification' | 'protection';
  /** The start of the last day on which the step is in time. */
  readonly dueAt: Date;
  readonly overdueAt: Date;
}

/** Returns the step for which the person waits after a refusal, or null. Withdrawing the refused return ends no duty to the person. */
export function awaitedAfterRefusal({ afterRefusal }: CaseSnapshot, state: ReturnState): AwaitedStep | null {
  if (afterRefusal === undefined || (state !== 'refused' && state !== 'withdrawn')) return null;
  const { refusedAt, graceUntil, isNotified, failedAttempts, isReferred, outcome } = afterRefusal;
  const awaited = (step: AwaitedStep['step'], due: Date): AwaitedStep => {
    const dueAt = startOf(dayOf(graceUntil !== null && graceUntil > due ? graceUntil : due));
    return { step, dueAt, overdueAt: addDaysTo(dueAt, 1) };
  };
  if (!isNotified && failedAttempts === null) return awaited('notification', addWorkingDays(refusedAt, notifyWorkingDays));
  return isReferred && outcome === null ? awaited('protection', addDaysTo(refusedAt, outcomeDays)) : null;
}
