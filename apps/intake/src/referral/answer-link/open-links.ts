import { closingOf, recordsOf } from '../file/referral-file.js';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import { currentRound } from '../identification/steps.js';

/** Returns the links that can still be answered. They are not expired, retracted or used, and their question is still open. */
export function openLinks(file: ReferralFile, now: Date): ReferralRecord<'answer-link'>[] {
  if (closingOf(file) !== undefined) return [];
  const round = currentRound(file);
  const history = { records: file.history };
  const used = [...recordsOf(history, 'decision'), ...recordsOf(history, 'opinion')].map(({ facts }) => facts.linkId);
  return recordsOf(round, 'answer-link').filter(({ recordId, facts: { step, body, asks, validUntil } }) => {
    const state = round.steps.find((each) => each.step.id === step);
    const awaited = asks === 'decision' ? state?.decidableBy : state?.missingOpinions;
    return !used.includes(recordId) && now < new Date(validUntil) && awaited?.includes(body) === true;
  });
}
