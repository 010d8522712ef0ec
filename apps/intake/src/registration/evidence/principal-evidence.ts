import type { CodedPerson, EvidenceRecord } from '@safeguard/contracts';

/** The revision and the day (UTC) on which something was added to the case. */
export interface Filing {
  readonly revision: number;
  readonly on: string;
}

/** A dated evidence record. `filed` is absent while the record is being added. */
export interface DatedRecord {
  readonly kind: string;
  readonly outcome: string;
  readonly validFrom: string;
  readonly persons?: readonly string[] | null;
  readonly filed?: Filing;
}

export type IssuedRecord = DatedRecord & Pick<EvidenceRecord, 'validUntil'> & { readonly basis: string; readonly issuerRole: string };

export interface WithPersons {
  readonly persons: readonly Pick<CodedPerson, 'personRef' | 'role'>[];
}

export const isAboutPrincipal = ({ persons: named }: DatedRecord, { persons }: WithPersons): boolean =>
  !named?.length || persons.some(({ role, personRef }) => role === 'principal' && named.includes(personRef));

/**
 * Returns the favourable records of a kind about the returning person. An accompanying child faces the same danger, so its best interests
 * determination (EV-18) is included.
 */
export function principalEvidence<P extends DatedRecord>(kind: string, records: readonly P[], file: WithPersons): P[] {
  return records.filter(
    (evidenceRecord) =>
      evidenceRecord.kind === kind &&
      evidenceRecord.outcome === 'favourable' &&
      (kind === 'EV-18' || isAboutPrincipal(evidenceRecord, file)),
  );
}
