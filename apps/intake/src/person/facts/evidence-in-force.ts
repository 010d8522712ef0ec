import { addDays, EVIDENCE_KINDS } from '@safeguard/contracts';
import type { EvidenceKind, EvidenceRecord, TravelWindow } from '@safeguard/contracts';

/** Last day that a record must reach: the later of today and the last day of the travel window (docs/concepts/evidence.md). */
export function neededUntil(asOf: string, window: TravelWindow | null): string {
  return window !== null && window.latest > asOf ? window.latest : asOf;
}

/**
 * `ev(x)` of docs/concepts/evidence.md for one record: favourable, dated not later than today, valid through the later of today and the
 * last day of the travel window.
 */
export function isInForce(record: EvidenceRecord, asOf: string, window: TravelWindow | null): boolean {
  return (
    record.outcome === 'favourable' &&
    record.validFrom <= asOf &&
    (record.validUntil === null || record.validUntil >= neededUntil(asOf, window))
  );
}

/** Last day of validity by the kind's days from the date on the document; null where the kind has none of its own. */
export function usualEnd(kind: EvidenceKind, validFrom: string): string | null {
  const { validDays } = EVIDENCE_KINDS[kind];
  return validDays === null ? null : addDays(validFrom, validDays);
}
