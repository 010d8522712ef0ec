import { protectedThrough } from '../file/person.js';
import { recordsOf } from '../file/referral-file.js';
import type { ReferralFile } from '../file/referral-file.js';
import { afterDay, latestDay } from '../mechanism/duration.js';
import type { FactsOf } from '../record/record-kinds.js';
import type { Round } from './steps.js';

export const PERMIT_STATUSES = ['none', 'requested', 'valid', 'ended'] as const;

export interface Permit {
  readonly status: (typeof PERMIT_STATUSES)[number];
  /** Null if no permit was granted, or if it does not expire. */
  readonly validUntil: string | null;
}

type PermitEvent = FactsOf<'permit'> & { readonly position: number };

const grantedBySteps = ({ steps }: Round, file: ReferralFile): PermitEvent[] =>
  steps.flatMap(({ step, decision }) =>
    step.permit === undefined || decision?.facts.outcome !== 'positive'
      ? []
      : [{ event: 'granted', position: decision.position, validUntil: protectedThrough(file, decision.happenedAt, step.permit) }],
  );

/** Returns the state of the person's permit. Requesting a renewal, or having a renewal refused, does not end a valid permit. */
export function permitOf(file: ReferralFile, rounds: readonly Round[], now: Date): Permit {
  const events = [
    ...rounds.flatMap((round) => grantedBySteps(round, file)),
    ...recordsOf(file, 'permit').map(({ facts, position }) => ({ ...facts, position })),
  ].toSorted((a, b) => a.position - b.position);
  const grants = events.slice(events.findLastIndex(({ event }) => event === 'ended') + 1).filter(({ event }) => event === 'granted');
  const lastDays = grants.flatMap(({ validUntil }) => validUntil ?? []);
  if (lastDays.length < grants.length) return { status: 'valid', validUntil: null };
  const validUntil = lastDays.length === 0 ? null : latestDay(lastDays);
  if (validUntil !== null && now < afterDay(validUntil, file.mechanism.calendar.timeZone)) return { status: 'valid', validUntil };
  if (events.at(-1)?.event === 'requested') return { status: 'requested', validUntil };
  return { status: events.length === 0 ? 'none' : 'ended', validUntil };
}
