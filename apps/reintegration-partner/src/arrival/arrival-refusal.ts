import type { Caller } from '@safeguard/identity';
import { FieldProblems, Problem } from '@safeguard/platform';
import type { ArrivalDto } from './arrival.dto.js';
import type { ArrivalRow } from './arrival.queries.js';
import { isOfPartner } from './looks-after.js';

/** Clocks of two organisations differ; a report from the future beyond this is a mistake. */
const CLOCK_TOLERANCE_MS = 5 * 60_000;

const isInFuture = (at: Date, now: Date): boolean => at.getTime() > now.getTime() + CLOCK_TOLERANCE_MS;

/** An alarm counts as of now where its hour cannot be: a phone's clock may be wrong, and a removal be dated when it became known. */
export function datedForRecord({ outside, departedAt }: ArrivalRow, said: ArrivalDto, now: Date): ArrivalDto {
  const at = new Date(said.at);
  const isAlarm = said.condition !== 'safe' || said.handoverAccepted === false;
  return isAlarm && (isInFuture(at, now) || (outside && at < departedAt)) ? { ...said, at: now.toISOString() } : said;
}

/** Why this cannot be a report about the arrival on record; null: it can. */
export function arrivalRefusal(arrival: ArrivalRow, caller: Caller, dto: ArrivalDto, now: Date): Error | null {
  if (arrival.state === 'confirmed') return new Problem('arrival-confirmed', 409, 'This arrival is confirmed already.');
  const at = new Date(dto.at);
  if (isInFuture(at, now)) return new FieldProblems([{ pointer: '#/at', rule: 'not-in-future', detail: 'must not lie in the future' }]);
  if (at < arrival.departedAt)
    return new FieldProblems([{ pointer: '#/at', rule: 'after-departure', detail: 'must not lie before the departure' }]);
  if (arrival.byLiaison && !isOfPartner(caller, arrival) && dto.told === undefined)
    return new FieldProblems([{ pointer: '#/told', rule: 'on-behalf', detail: 'says who of the partner told it, and how' }]);
  if (arrival.state === 'called-off' && dto.condition === 'not-met')
    return new Problem('arrival-called-off', 409, 'The person is not on the way any more.');
  return null;
}
