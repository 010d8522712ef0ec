import { FieldProblems, Problem } from '@safeguard/platform';
import { isInFuture } from '../arrival/report-hour.js';
import { reportableFrom } from './due-dates.js';
import { wasNotReached } from './follow-up-findings.js';
import type { FollowUpReportDto } from './follow-up.dto.js';
import type { FollowUpRow } from './follow-up.queries.js';

/** An hour is typed to the minute. */
const MINUTE_MS = 60_000;

/** When she was reached, at the latest. That nobody was reached counts as of now. */
export function reachedAtOf(dto: FollowUpReportDto, now: Date): Date {
  if (typeof dto.happenedAt !== 'string' || wasNotReached(dto)) return now;
  return new Date(Math.min(Date.parse(dto.happenedAt) + MINUTE_MS, now.getTime()));
}

/**
 * Why a report does not count for this visit; null: it does. `silentSince`: when it was reported that nobody was reached at it, which
 * finding her afterwards makes up for.
 */
export function outOfTurn(followUp: FollowUpRow, dto: FollowUpReportDto, silentSince: Date | null, now: Date): Error | null {
  if (silentSince !== null && !wasNotReached(dto)) return misdated(dto, silentSince, now);
  const { caseRef, partnerId, state } = followUp;
  const unheard = `This report has alerted nobody: tell of danger with POST /api/returns/${caseRef}/concern.`;
  const about = { caseRef, partnerId };
  if (state === 'recorded') return new Problem('already-reported', 409, `This follow-up is on record already. ${unheard}`, about);
  if (state === 'stopped') return new Problem('monitoring-stopped', 409, `No more visits are made to this person. ${unheard}`, about);
  const from = reportableFrom(followUp);
  if (now < from) return new Problem('not-yet-due', 409, 'It is too early for this follow-up.', { reportableFrom: from.toISOString() });
  return misdated(dto, from, now);
}

function misdated(dto: FollowUpReportDto, from: Date, now: Date): FieldProblems | null {
  if (typeof dto.happenedAt !== 'string' || wasNotReached(dto)) return null;
  const refusal = (rule: string, detail: string): FieldProblems => new FieldProblems([{ pointer: '#/happenedAt', rule, detail }]);
  if (isInFuture(new Date(dto.happenedAt), now)) return refusal('not-in-future', 'must not lie in the future');
  return reachedAtOf(dto, now) < from
    ? refusal('contact-too-old', `must not lie before ${from.toISOString()}: reach the person again`)
    : null;
}
