import { concerns } from '@safeguard/contracts';
import type { CodedPerson, EvidenceRecord, Facts, TravelWindow } from '@safeguard/contracts';
import { mayBeAgain } from '../../person/facts/same-person.js';
import type { Identity } from '../../vault/identity-vault/sealed-values.js';
import { signedInDoubt } from './consent-doubts.js';
import type { Doubted } from './consent-doubts.js';
import type { Filing, Paper } from './principal-evidence.js';
import { isForPlan } from './evidence-scope.js';
import type { MadeForPlan } from './evidence-scope.js';
import { madeBeforeDanger } from './new-risks.js';
import type { Endangered } from './new-risks.js';
import { codedRecord } from '../create/new-registration.js';
import { ofRemovedGuardian } from './removed-guardian.js';
import { shortenedSince } from './shortened-fitness.js';

export type PersonOfReturn = Pick<CodedPerson, 'personRef' | 'role'>;

export interface KeptEvidence extends EvidenceRecord, MadeForPlan {
  readonly evidenceId: string;
  /** Whom it is about: who is named in it, or who was on the return when it was recorded. null: nobody was. */
  readonly about: readonly string[] | null;
  /** Of an adverse record: everybody who was on the return when it was recorded. */
  readonly foundAmong?: readonly PersonOfReturn[] | null;
  readonly filed?: Filing;
}

interface Plan extends Endangered, Doubted {
  readonly evidence: readonly KeptEvidence[];
  readonly travelWindow: TravelWindow | null;
  readonly facts: Facts;
  readonly identities: ReadonlyMap<string, Identity>;
}

/**
 * Who came later in the role of somebody whom a finding is against and who is gone: it may be the same child with another birth date. In
 * another role, who may be that one by name or number.
 */
function inTheirPlace({ kind, about, foundAmong }: KeptEvidence, { persons, identities }: Plan): string[] {
  const then = foundAmong ?? [];
  const isIn = (list: readonly PersonOfReturn[], person: PersonOfReturn): boolean =>
    list.some((each) => each.personRef === person.personRef);
  const gone = then.filter((person) => about?.includes(person.personRef) === true && !isIn(persons, person));
  const follows = (person: PersonOfReturn): boolean =>
    gone.some(({ role, personRef }) => {
      const isAgain = mayBeAgain(identities.get(personRef), identities.get(person.personRef));
      // A companion's no to the return is his alone: it is not that of whoever travels along next.
      return kind === 'EV-12' && role !== 'principal' ? isAgain && identities.has(personRef) : isAgain || role === person.role;
    });
  return persons.filter((person) => !isIn(then, person) && follows(person)).map(({ personRef }) => personRef);
}

/** A record that names nobody is about everybody who was there: not about who joins them later (docs/concepts/families.md). */
function ofItsPersons(record: KeptEvidence, plan: Plan): KeptEvidence {
  const { about } = record;
  if (about === null || plan.persons.every(({ personRef }) => about.includes(personRef))) return record;
  return { ...record, persons: [...about, ...inTheirPlace(record, plan)] };
}

type Filed = EvidenceRecord & Pick<KeptEvidence, 'filed'>;

/** A paper may bear tomorrow's date. By its date it would answer a finding of today that was made when it lay on the file already. */
function isOvertaken({ kind, outcome, validFrom, filed, persons = [] }: Filed, all: readonly Filed[]): boolean {
  if (outcome === 'adverse' || filed === undefined || validFrom <= filed.on) return false;
  const later = all.filter((other) => other.kind === kind && (other.filed?.revision ?? Infinity) > filed.revision);
  const ofSame = later.filter((other) => persons.length === 0 || persons.some((personRef) => concerns(other, personRef)));
  return ofSame.some((other) => other.outcome === 'adverse' && other.validFrom >= filed.on && other.validFrom < validFrom);
}

/** Papers that are for the people, the window and the place of a file, and those that are being `added`. */
export function papersForPlan(plan: Plan, added: readonly EvidenceRecord[]): Filed[] {
  const { evidence, travelWindow, facts } = plan;
  const all = [...evidence, ...added];
  const kept = evidence.filter((record) => isForPlan(record, travelWindow, facts) && !isOvertaken(record, all));
  return [...kept.map((record) => ofItsPersons(record, plan)), ...added];
}

/** Papers that count no more for what became known after them. */
export function outdatedPapers<P extends Paper>(papers: readonly P[], file: Endangered & Doubted, window: TravelWindow | null): P[] {
  return [
    ...madeBeforeDanger(papers, file),
    ...ofRemovedGuardian(papers, file),
    ...signedInDoubt(papers, file),
    ...shortenedSince(papers, window),
  ];
}

/** The evidence that a revision is judged by. */
export function evidenceOnFile(plan: Plan, added: readonly EvidenceRecord[] = []): EvidenceRecord[] {
  const papers = papersForPlan(plan, added);
  const outdated = outdatedPapers(papers, plan, plan.travelWindow);
  return papers.filter((paper) => !outdated.includes(paper)).map(codedRecord);
}
