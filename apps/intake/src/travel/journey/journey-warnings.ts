import { dayOf } from '@safeguard/contracts';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { unconfirmedLegs } from '../reception/receivers.js';
import type { Reception } from '../reception/receivers.js';
import { storedLeg } from './itinerary.js';
import type { ToldLeg } from './itinerary.js';

export const JOURNEY_WARNINGS = ['other-receiver', 'receiver-unchecked', 'evidence-expires'] as const;

/** Names nobody, because answers to writes are stored. */
export interface JourneyWarning {
  readonly code: (typeof JOURNEY_WARNINGS)[number];
  readonly caseRef: string;
  readonly pointer: string;
  readonly detail: string;
}

interface Booked {
  readonly legs: readonly ToldLeg[];
  readonly departsAt: Date;
}

/** Evidence that covers the travel window, but expires at midnight UTC before an evening flight on its last day. */
export function evidenceExpiringBefore({ current }: CaseSnapshot, departsAt: Date): string[] {
  const latest = current?.window?.latest;
  if (current === null || latest === undefined) return [];
  return Object.entries(current.evidenceEnds).flatMap(([kind, end]) =>
    end !== null && end >= latest && end < dayOf(departsAt) ? [kind] : [],
  );
}

function receiverWarnings(reception: Reception | undefined, legs: readonly ToldLeg[]): Omit<JourneyWarning, 'caseRef'>[] {
  if (reception?.receiving == null) {
    const detail = 'No partner has confirmed reception yet. Check the contact once one has.';
    return [{ code: 'receiver-unchecked', pointer: `#/legs/${String(legs.length - 1)}/contact`, detail }];
  }
  const isNamed = reception.receiving.name !== null;
  return unconfirmedLegs(legs, reception).map((index) => {
    const pointer = `#/legs/${String(index)}/contact`;
    if (!isNamed)
      return { code: 'receiver-unchecked', pointer, detail: 'The partner directory did not answer. Check the contact yourself.' };
    const remedy =
      legs[index]?.contact.reason == null
        ? 'Name that partner, or give a `reason` so that the lead partner can accept this contact.'
        : 'The lead partner must accept this contact before departure.';
    return { code: 'other-receiver', pointer, detail: `This contact is not the partner that confirmed reception. ${remedy}` };
  });
}

/** What is wrong with a booking for one return, but does not refuse it. */
export function journeyWarnings(standing: CaseSnapshot, reception: Reception | undefined, { legs, departsAt }: Booked): JourneyWarning[] {
  const expiring = evidenceExpiringBefore(standing, departsAt).map((kind) => ({
    code: 'evidence-expires' as const,
    pointer: '#/legs/0/departsLocal',
    detail: `${kind} expires at midnight UTC before this departure. Renew it first.`,
  }));
  return [...receiverWarnings(reception, legs.map(storedLeg)), ...expiring].map((warning) => ({ ...warning, caseRef: standing.caseRef }));
}
