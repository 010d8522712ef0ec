import { addDays, EVIDENCE_KINDS } from '@safeguard/contracts';
import type { EvidenceKind, EvidenceRecord, TravelWindow } from '@safeguard/contracts';

/**
 * Returns the last day on which a record must be valid. That is today or the travel window's last day, whichever is later
 * (docs/concepts/evidence.md).
 */
export function neededUntil(asOf: string, window: TravelWindow | null): string {
  return window !== null && window.latest > asOf ? window.latest : asOf;
}

/**
 * Implements `ev(x)` of docs/concepts/evidence.md for one record. It must be favourable, not dated in the future, and valid through
 * `neededUntil`.
 */
export function isInForce(record: EvidenceRecord, asOf: string, window: TravelWindow | null): boolean {
  return (
    record.outcome === 'favourable' &&
    record.validFrom <= asOf &&
    (record.validUntil === null || record.validUntil >= neededUntil(asOf, window))
  );
}

/** Returns the default last day of validity, counted from the document's date. Returns null if the kind has no fixed period. */
export function usualEnd(kind: EvidenceKind, validFrom: string): string | null {
  const { validDays } = EVIDENCE_KINDS[kind];
  return validDays === null ? null : addDays(validFrom, validDays);
}
