import { dayOf } from '@safeguard/contracts';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { unconfirmedLegs } from '../reception/receivers.js';
import type { Reception } from '../reception/receivers.js';
import { storedLeg } from './itinerary.js';
import type { DisclosedLeg } from './itinerary.js';

export const JOURNEY_WARNINGS = ['other-receiver', 'receiver-unchecked', 'evidence-expires'] as const;

/** A warning about a journey. It names no person, because responses to writes are stored. */
export interface JourneyWarning {
  readonly code: (typeof JOURNEY_WARNINGS)[number];
  readonly caseRef: string;
  readonly pointer: string;
  readonly detail: string;
}

interface Booked {
  readonly legs: readonly DisclosedLeg[];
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

function receiverWarnings(reception: Reception | undefined, legs: readonly DisclosedLeg[]): Omit<JourneyWarning, 'caseRef'>[] {
  if (reception?.receiving == null) {
    const detail = 'No partner has confirmed reception yet, so the lead partner must accept this contact before departure.';
    return [{ code: 'receiver-unchecked', pointer: `#/legs/${String(legs.length - 1)}/contact`, detail }];
  }
  const isNamed = reception.receiving.name !== null;
  return unconfirmedLegs(legs, reception).map((index) => {
    const pointer = `#/legs/${String(index)}/contact`;
    if (!isNamed)
      return {
        code: 'receiver-unchecked',
        pointer,
        detail: 'The partner directory did not answer. Save the journey again, or have the lead partner accept it.',
      };
    const remedy = 'The lead partner must accept this contact before departure.';
    return { code: 'other-receiver', pointer, detail: `This contact is not the partner that confirmed reception. ${remedy}` };
  });
}

/** Returns one return's booking warnings: problems that do not prevent the booking. */
export function journeyWarnings(snapshot: CaseSnapshot, reception: Reception | undefined, { legs, departsAt }: Booked): JourneyWarning[] {
  const expiring = evidenceExpiringBefore(snapshot, departsAt).map((kind) => ({
    code: 'evidence-expires' as const,
    pointer: '#/legs/0/departsLocal',
    detail: `${kind} expires at midnight UTC before this departure. Renew it first.`,
  }));
  return [...receiverWarnings(reception, legs.map(storedLeg)), ...expiring].map((warning) => ({ ...warning, caseRef: snapshot.caseRef }));
}
