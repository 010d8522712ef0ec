import type { CodedPerson, EvidenceRecord } from '@safeguard/contracts';

/** With which revision, and on which day (UTC), something came onto the file. */
export interface Filing {
  readonly revision: number;
  readonly on: string;
}

/** Without `filed`: it is being added. */
export interface Dated {
  readonly kind: string;
  readonly outcome: string;
  readonly validFrom: string;
  readonly persons?: readonly string[] | null;
  readonly filed?: Filing;
}

export type Paper = Dated & Pick<EvidenceRecord, 'validUntil'> & { readonly basis: string; readonly issuerRole: string };

export interface OfPersons {
  readonly persons: readonly Pick<CodedPerson, 'personRef' | 'role'>[];
}

export const isAboutHer = ({ persons: named }: Dated, { persons }: OfPersons): boolean =>
  !named?.length || persons.some(({ role, personRef }) => role === 'principal' && named.includes(personRef));

/** Favourable papers of a kind about whoever returns. A child who travels along goes into the same danger: its determination is among them. */
export function hers<P extends Dated>(kind: string, papers: readonly P[], file: OfPersons): P[] {
  return papers.filter((paper) => paper.kind === kind && paper.outcome === 'favourable' && (kind === 'EV-18' || isAboutHer(paper, file)));
}
