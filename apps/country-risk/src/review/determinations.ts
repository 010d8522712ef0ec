import { concerns } from '@safeguard/contracts';
import type { CodedPerson, EvidenceRecord } from '@safeguard/contracts';
import { mayBeChild } from './persons.js';
import type { ReviewCase } from './review-case.js';

const isAdverseDetermination = ({ kind, outcome }: EvidenceRecord): boolean => kind === 'EV-18' && outcome === 'adverse';

/** A determination against any child's return stops the whole return, so it is treated as an adverse evidence record. */
const toEvidenceRecord = ({ personRef }: CodedPerson, today: string): EvidenceRecord => ({
  kind: 'EV-18',
  outcome: 'adverse',
  basis: 'shown',
  issuerRole: 'panel',
  validFrom: today,
  validUntil: null,
  persons: [personRef],
});

/**
 * Returns whether a later favourable determination, valid to the end of the journey, covers a person named in the adverse determination.
 */
function isSuperseded(against: EvidenceRecord, records: readonly EvidenceRecord[], today: string, lastDay: string): boolean {
  return records.some(
    ({ kind, outcome, basis, validFrom, validUntil, persons }) =>
      kind === against.kind &&
      outcome === 'favourable' &&
      basis !== 'stated' &&
      validFrom > against.validFrom &&
      validFrom <= today &&
      (validUntil === null || validUntil >= lastDay) &&
      persons?.some((personRef) => against.persons?.includes(personRef)) === true,
  );
}

/**
 * Adds records for the companions' stated determinations against return. A determination that names only adults still concerns a child, so
 * it counts for every child until it is clear which child is meant (ADR 0011).
 */
export function withDeterminations(
  records: readonly EvidenceRecord[],
  { persons, facts, travelWindow }: ReviewCase,
  today: string,
): readonly EvidenceRecord[] {
  const determinedAgainst = persons.filter(
    ({ role, bestInterestsOutcome }) => role === 'accompanying' && bestInterestsOutcome === 'against-return',
  );
  const isOnFile = records.some(isAdverseDetermination);
  if (determinedAgainst.length === 0 && !isOnFile) return records;
  const adults = persons.filter((person) => !mayBeChild(person, facts)).map(({ personRef }) => personRef);
  // An adult may have the determination recorded only because the document names them together with a child. In that case the document
  // takes precedence.
  const isFromDocument = ({ personRef }: CodedPerson): boolean =>
    adults.includes(personRef) &&
    records.some((record) => isAdverseDetermination(record) && record.validFrom <= today && concerns(record, personRef));
  const all = [
    ...records,
    ...determinedAgainst.filter((person) => !isFromDocument(person)).map((person) => toEvidenceRecord(person, today)),
  ];
  const lastDay = travelWindow !== null && travelWindow.latest > today ? travelWindow.latest : today;
  return all.map((record) => {
    const { persons: named = [] } = record;
    const isMisnamed = isAdverseDetermination(record) && named.length > 0 && named.every((personRef) => adults.includes(personRef));
    return isMisnamed && !isSuperseded(record, records, today, lastDay) ? { ...record, persons: [] } : record;
  });
}
