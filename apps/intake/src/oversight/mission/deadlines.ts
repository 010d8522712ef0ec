import { addDays, addWorkingDays, dayOf } from '@safeguard/contracts';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';

const { reportWorkingDays, answerDays } = PROCESS_RULES.monitoring;

export interface Schedule {
  readonly openedAt: Date;
  readonly arrivesAt: Date;
  readonly isJourneyCancelled: boolean;
  /** The mission has an observation that belongs in a report. */
  readonly isObserved: boolean;
  readonly cancelledAt: Date | null;
}

/**
 * Returns when the report is due, or null if none is required. No report is required for a cancelled mission, or for an unobserved journey
 * that was cancelled or already over when the mission was opened.
 */
export function reportDueAt({ openedAt, arrivesAt, isJourneyCancelled, isObserved, cancelledAt }: Schedule): Date | null {
  const isOwed = cancelledAt === null && (isObserved || (!isJourneyCancelled && openedAt < arrivesAt));
  return isOwed ? addWorkingDays(arrivesAt, reportWorkingDays) : null;
}

/** Returns the last day for responding to a recommendation that was issued at this time. */
export const answerDueOn = (issuedAt: Date): string => addDays(dayOf(issuedAt), answerDays);
