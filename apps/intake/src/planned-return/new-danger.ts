import { concerns } from '@safeguard/contracts';
import type { CodedPerson, EvidenceKind, EvidenceRecord, FactName, Facts } from '@safeguard/contracts';
import { statedFacts } from '../facts/derived-facts.js';

/** What somebody concluded on a paper, and the dangers that it had to weigh. */
interface Conclusion {
  readonly fact: FactName;
  readonly paper: EvidenceKind;
  readonly reassuring: readonly unknown[];
  readonly awaited: string;
  readonly dangers: Readonly<Partial<Record<FactName, readonly unknown[]>>>;
}

const YES = ['yes'];

/** Ours. The grave factors RF-01 to RF-06 and a child along (F-PR-02) for the assessment (SG-02); what SG-28 and SG-29 name for fitness. */
const CONCLUSIONS: readonly Conclusion[] = [
  {
    fact: 'assessmentStatus',
    paper: 'EV-01',
    reassuring: ['done'],
    awaited: 'outdated',
    dangers: {
      traffickersAtDestination: YES,
      threatsReceived: YES,
      familyInvolved: YES,
      retrafficked: YES,
      honourViolenceRisk: YES,
      partnerViolenceRisk: YES,
      criminalisationRisk: YES,
      dependentChildren: YES,
    },
  },
  {
    fact: 'travelFitness',
    paper: 'EV-17',
    reassuring: ['fit', 'fit-with-conditions'],
    awaited: 'not-assessed',
    dangers: { selfHarmRisk: YES, seriousIllness: YES, pregnancy: ['late', 'recent-birth'] },
  },
];

interface Told {
  readonly facts: Facts;
  readonly persons: readonly CodedPerson[];
}

interface OnFile extends Told {
  readonly evidence: readonly (EvidenceRecord & { readonly filed?: { readonly on: string } })[];
}

/** With the fitness of whoever returns, not the least of all who travel. */
const ownFacts = ({ facts, persons }: Told): Facts => ({ ...facts, ...statedFacts(facts, persons) });

/**
 * Conclusions that were drawn before a danger was known, each with the value that asks for it anew. Not where a newer paper is `added`
 * with it, nor where a blank is filled in on the day on which the paper was filed: that is copying what it says.
 */
export function outdatedByDanger(file: OnFile, next: Told, added: readonly EvidenceRecord[], today: string): Facts {
  const [before, after] = [ownFacts(file), ownFacts(next)];
  const principal = next.persons.find(({ role }) => role === 'principal')?.personRef ?? '';
  const outdated = CONCLUSIONS.filter(({ fact, paper, reassuring, dangers }) => {
    if (!reassuring.includes(before[fact]) || !reassuring.includes(after[fact])) return false;
    const isHers = (record: EvidenceRecord): boolean =>
      record.kind === paper && record.outcome === 'favourable' && record.basis !== 'stated' && concerns(record, principal);
    const papers = file.evidence.filter(isHers);
    const isNewer = ({ validFrom }: EvidenceRecord): boolean => validFrom >= today || papers.every((old) => old.validFrom < validFrom);
    if (added.filter(isHers).some(isNewer)) return false;
    const isBeingCopied = papers.length === 0 || papers.some(({ filed }) => filed?.on === today);
    return Object.entries(dangers).some(([name, values]) => {
      const [was, now] = [before[name as FactName], after[name as FactName]];
      return values.includes(now) && was !== now && (was !== undefined || !isBeingCopied);
    });
  });
  return Object.fromEntries(outdated.map(({ fact, awaited }) => [fact, awaited]));
}
