import { ALERTS, AttentionRaised, HOUR_MS, messageOf } from '@safeguard/contracts';

/** That returns lead to a country or pass it; with a case where somebody is on the way then, or may set out within three days. */
export interface MetReturn {
  readonly country: string;
  readonly passes: boolean;
  readonly caseRef: string | null;
  readonly authority: string | null;
}

export interface EnteredEvent {
  readonly eventId: string;
  readonly country: string;
  readonly flag: string;
}

/** Whom an event concerns of those found in its country: on the way through it only a crisis does, no advisory and no suspension. */
const concernedBy = ({ country, flag }: EnteredEvent, found: readonly MetReturn[]): MetReturn[] =>
  found.filter((met) => met.country === country && (!met.passes || flag === 'crisisEvent'));

const keyOf = (eventId: string, caseRef: string | null): string => `AL-08:${eventId}${caseRef === null ? '' : `:${caseRef}`}`;

/** Who travels or is about to, once each. */
const travellers = (met: readonly MetReturn[]): Map<string, string | null> =>
  new Map(met.flatMap(({ caseRef, authority }) => (caseRef === null ? [] : [[caseRef, authority] as const])));

/**
 * AL-08: one for an event where open returns lead or pass, for everybody whom it concerns, and a critical one for each person who is on the
 * way or sets out within three days, for those who can divert, hold or turn back (docs/concepts/lifecycle.md). Which partner waits for whom
 * country-risk does not know: partners hear of the country.
 */
export function eventAttentions(event: EnteredEvent, found: readonly MetReturn[], at: Date): AttentionRaised[] {
  const met = concernedBy(event, found);
  if (met.length === 0) return [];
  const { severity, audience, acknowledgeWithin, critical } = ALERTS['AL-08'];
  const urgent = travellers(met);
  const raise = (of: Pick<AttentionRaised, 'caseRef' | 'audience'>, isUrgent: boolean): AttentionRaised =>
    messageOf(AttentionRaised, {
      ...of,
      code: 'AL-08',
      severity: isUrgent ? 'critical' : severity,
      dedupeKey: keyOf(event.eventId, of.caseRef),
      country: event.country,
      dueAt: new Date(at.getTime() + (isUrgent ? critical : { acknowledgeWithin }).acknowledgeWithin.hours * HOUR_MS).toISOString(),
      reasons: [event.flag],
      at: at.toISOString(),
    });
  return [
    raise({ caseRef: null, audience: audience.map((role) => ({ role })) }, urgent.size > 0),
    ...[...urgent].map(([caseRef, organisation]) =>
      raise({ caseRef, audience: [{ role: 'officer', ...(organisation === null ? {} : { organisation }) }, { role: 'monitor' }] }, true),
    ),
  ];
}
