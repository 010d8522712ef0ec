import { HOUR_MS, LONGEST_JOURNEY_HOURS } from '@safeguard/contracts';

export interface TooLong {
  readonly rule: 'journey-length';
  readonly detail: string;
}

/**
 * Limits a journey's length. The arrival time limit (T-10) runs from the scheduled arrival, so a mistyped year would hide a missing person.
 */
export function journeyTooLong(leftAt: Date, arrivesAt: Date): TooLong | null {
  if (arrivesAt.getTime() - leftAt.getTime() <= LONGEST_JOURNEY_HOURS * HOUR_MS) return null;
  return { rule: 'journey-length', detail: `must be at most ${String(LONGEST_JOURNEY_HOURS)} hours after the departure` };
}
