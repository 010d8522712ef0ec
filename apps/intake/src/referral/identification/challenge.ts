import { protectedThrough } from '../file/person.js';
import { recordsOf } from '../file/referral-file.js';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import { afterDay, workingDayFrom } from '../mechanism/duration.js';
import { reviewOf } from '../mechanism/mechanism.js';
import type { Round } from './steps.js';

export const CHALLENGE_STATUSES = ['none', 'review-pending', 'court-pending', 'exhausted'] as const;

export interface ReviewWindow {
  /** The refusal, or the dismissed review, that the window follows. */
  readonly recordId: string;
  /** null: the person has not been notified, so the window has not started. */
  readonly through: string | null;
  readonly isOpen: boolean;
}

export interface Challenges {
  readonly challenge: (typeof CHALLENGE_STATUSES)[number];
  readonly pendingChallenges: readonly ReferralRecord<'challenge'>[];
  /** null unless the person was refused. */
  readonly reviewWindow: ReviewWindow | null;
}

export const notifiedOn = (file: ReferralFile, recordId: string): string | undefined =>
  recordsOf(file, 'notification').findLast(({ facts }) => facts.recordId === recordId)?.facts.notifiedOn;

function windowAfter({ recordId }: ReferralRecord, file: ReferralFile, now: Date): ReviewWindow {
  const { calendar, description } = file.mechanism;
  const day = notifiedOn(file, recordId);
  if (day === undefined) return { recordId, through: null, isOpen: true };
  const lastInstant = new Date(afterDay(day, calendar.timeZone).getTime() - 1);
  const through = workingDayFrom(protectedThrough(file, lastInstant, reviewOf(description).within), calendar);
  return { recordId, through, isOpen: now < afterDay(through, calendar.timeZone) };
}

export function challengesOf(file: ReferralFile, round: Round, now: Date): Challenges {
  const outcomes = recordsOf(file, 'challenge-outcome');
  const outcomeOf = ({ recordId }: ReferralRecord): ReferralRecord<'challenge-outcome'> | undefined =>
    outcomes.find(({ facts }) => facts.challengeId === recordId);
  // A court case goes on whatever the mechanism does meanwhile.
  const inCourt = recordsOf(file, 'challenge').filter((each) => each.facts.type === 'court' && outcomeOf(each) === undefined);
  const refusal = round.status === 'refused' ? round.decision : undefined;
  if (refusal === undefined)
    return { challenge: inCourt.length > 0 ? 'court-pending' : 'none', pendingChallenges: inCourt, reviewWindow: null };

  const current = recordsOf(round, 'challenge').filter(({ position }) => position > (round.setAside?.position ?? 0));
  const reviews = current.filter(({ facts }) => facts.type === 'review');
  const dismissalsOf = (challenges: readonly ReferralRecord[]): ReferralRecord[] =>
    challenges.flatMap((each) => outcomeOf(each) ?? []).filter(({ facts }) => facts.outcome === 'dismissed');
  const dismissal = dismissalsOf(reviews).findLast(({ position }) => position > refusal.position);
  const reviewWindow = windowAfter(dismissal ?? refusal, file, now);
  const inReview = reviews.filter((each) => outcomeOf(each) === undefined);
  const found = { pendingChallenges: [...inReview, ...inCourt], reviewWindow };
  if (reviewWindow.isOpen || inReview.length > 0) return { challenge: 'review-pending', ...found };
  if (inCourt.length > 0) return { challenge: 'court-pending', ...found };
  return { challenge: dismissalsOf(current).length > 0 ? 'exhausted' : 'none', ...found };
}
