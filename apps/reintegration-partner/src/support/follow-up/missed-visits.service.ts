import { MINUTE_MS } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { FieldProblems, invalidField, Problem } from '@safeguard/platform';
import { isInFuture } from '../arrival/report-time.js';
import { reportableFrom } from './due-dates.js';
import { indicatesDanger, wasNotReached } from './follow-up-findings.js';
import type { FollowUpReportDto } from './follow-up.dto.js';
import { isLaterOneListed, lastNotReachedAt, sameReport, notReachedSince } from './follow-up.queries.js';
import type { FollowUpRow } from './follow-up.queries.js';

/**
 * Returns the latest time at which the person can have been reached, since times are typed to the minute. A failed contact counts as of
 * now.
 */
export function reachedAtOf(dto: FollowUpReportDto, now: Date): Date {
  if (typeof dto.happenedAt !== 'string' || wasNotReached(dto)) return now;
  return new Date(Math.min(Date.parse(dto.happenedAt) + MINUTE_MS, now.getTime()));
}

/** The times at which failed attempts to reach the person were recorded. A field is null if there is no such record. */
interface FailedContacts {
  /** The failed contact at this visit. Reaching the person afterwards supersedes it. */
  readonly own: Date | null;
  /**
   * The last failed contact at any visit, set if this visit is the last on which finding the person can be reported. An older contact must
   * not use up this visit.
   */
  readonly last: Date | null;
}

/**
 * Returns the failed contacts that affect a report on this visit. Must run as the system, because a partner cannot see its predecessor's
 * visits.
 */
export async function failedContactsAt(tx: Tx, followUp: FollowUpRow, now: Date): Promise<FailedContacts> {
  return {
    own: followUp.state === 'recorded' ? await notReachedSince(tx, followUp.followUpId) : null,
    last: (await isLaterOneListed(tx, followUp, now)) ? null : await lastNotReachedAt(tx, followUp.caseRef),
  };
}

/**
 * Refuses a repeated report. Danger reports and refusals of visits are accepted out of turn, but only once, because a resent refusal would
 * end visits that the person has since asked for again. A repeat can be recognised only by its contact time. It must run as the system,
 * because another partner may have taken over.
 */
export async function refuseRepeat(tx: Tx, caseRef: string, by: string, dto: FollowUpReportDto): Promise<void> {
  if (typeof dto.happenedAt !== 'string' || wasNotReached(dto) || !(indicatesDanger(dto) || dto.wish === 'stop')) return;
  const about = await sameReport(tx, caseRef, by, dto);
  if (about !== undefined)
    throw new Problem('already-reported', 409, 'The same report is already recorded for this time. Report only new information.', about);
}

/** Returns why a report does not count for this visit, or null if it does. */
export function outOfTurn(followUp: FollowUpRow, dto: FollowUpReportDto, { own, last }: FailedContacts, now: Date): Error | null {
  if (own !== null && !wasNotReached(dto)) return misdated(dto, last ?? own, now);
  const { caseRef, partnerId, state } = followUp;
  const noAlertHint = `This report raised no alert. Report danger with POST /api/returns/${caseRef}/concern.`;
  const about = { caseRef, partnerId };
  if (state === 'recorded') return new Problem('already-reported', 409, `This follow-up has already been reported. ${noAlertHint}`, about);
  if (state === 'stopped')
    return new Problem('monitoring-stopped', 409, `Follow-up visits for this person have ended. ${noAlertHint}`, about);
  const from = reportableFrom(followUp);
  if (now < from)
    return new Problem(
      'not-yet-due',
      409,
      'This follow-up cannot be reported before `reportableFrom`. Danger can be reported at any time.',
      { reportableFrom: from.toISOString() },
    );
  return misdated(dto, last !== null && last > from ? last : from, now);
}

function misdated(dto: FollowUpReportDto, from: Date, now: Date): FieldProblems | null {
  if (typeof dto.happenedAt !== 'string' || wasNotReached(dto)) return null;
  const refusal = (rule: string, detail: string): FieldProblems => invalidField('#/happenedAt', rule, detail);
  if (isInFuture(new Date(dto.happenedAt), now)) return refusal('not-in-future', 'must not be in the future');
  return reachedAtOf(dto, now) < from
    ? refusal('contact-too-old', `must not be before ${from.toISOString()}: reach the person again`)
    : null;
}
