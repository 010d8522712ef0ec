import { concerns, personsWithAdverseFindings } from '@safeguard/contracts';
import type { EvidenceRecord, Facts } from '@safeguard/contracts';
import type { RevisionContent } from '../../person/facts/additive-revision.js';
import { isRiskIndicator, evidenceKindFor, statementsIn } from '../../person/facts/risk-indicators.js';
import type { Statement } from '../../person/facts/risk-indicators.js';

type OnFile = Pick<RevisionContent, 'facts' | 'evidence' | 'persons' | 'excludedPlaces'>;

export interface Overturning {
  readonly before: OnFile;
  readonly after: OnFile;
  readonly retracted: readonly EvidenceRecord[];
  /** The risk indicators that the change retracts and that other users outside the authority reported. */
  readonly unsaid: readonly Statement[];
  /** The grave facts that the change removes without newer evidence. */
  readonly dropped: readonly Statement[];
}

/**
 * Returns whether the record overturns the finding. Evidence dated tomorrow already counts, because no event occurs when its date arrives,
 * so no alert could be raised then.
 */
const answers = (record: EvidenceRecord, finding: EvidenceRecord): boolean =>
  record.kind === finding.kind && record.outcome === 'favourable' && record.basis !== 'stated' && record.validFrom > finding.validFrom;

/**
 * Maps each resolved adverse finding to its evidence kind. The key identifies the finding, and the person and safeguard for which later
 * evidence resolves it.
 */
function answeredFindings({ evidence, persons }: OnFile): Map<string, string> {
  const answered = new Map<string, string>();
  const findings = evidence.filter(({ outcome }) => outcome === 'adverse');
  for (const finding of findings) {
    const alike = findings.filter(({ kind, validFrom }) => kind === finding.kind && validFrom === finding.validFrom);
    const which = `${finding.kind} ${finding.validFrom} ${String(alike.indexOf(finding))}`;
    const later = evidence.filter((record) => answers(record, finding));
    for (const person of personsWithAdverseFindings(persons, [finding])) {
      const aboutPerson = later.filter((record) => concerns(record, person));
      const addressed = new Set(aboutPerson.flatMap(({ safeguards = [] }) => safeguards));
      const named = (finding.safeguards ?? []).filter((code) => addressed.has(code));
      for (const part of aboutPerson.length === 0 ? [] : ['', ...named]) answered.set(`${which} ${person} ${part}`, finding.kind);
    }
  }
  return answered;
}

/** The fact values that bar only a forced return (SG-16, SG-18, SG-20, SG-21). */
const BARS_TO_FORCED_RETURN = [
  ['identificationStatus', ['indicators-noted', 'reasonable-grounds']],
  ['identificationChallenge', ['review-pending', 'court-pending']],
  ['reflectionStatus', ['running']],
  ['interimMeasure', ['yes']],
  ['appealStatus', ['time-limit-running', 'pending']],
  ['returnDecision', ['suspended', 'annulled']],
  ['asylumStatus', ['protected']],
] as const;
export const isVoluntaryReturn = ({ returnBasis }: Facts): boolean => returnBasis === 'voluntary' || returnBasis === 'assisted-voluntary';

/** Returns the facts that stop blocking the return because it became voluntary, although they were not retracted. */
function bypassedByVoluntaryReturn({ before: { facts: before }, after: { facts: after } }: Overturning): string[] {
  if (isVoluntaryReturn(before) || !isVoluntaryReturn(after)) return [];
  return BARS_TO_FORCED_RETURN.flatMap(([name, values]) => (values.some((value) => before[name] === value) ? [name] : []));
}

/**
 * Returns the risk indicators of companions who are removed from the return. Those companions could be added again without the indicators.
 */
function indicatorsOfRemovedCompanions({ before, after }: Overturning): string[] {
  const isGone = (companion: string | null): boolean =>
    companion !== null && after.persons.every(({ personRef }) => personRef !== companion);
  return statementsIn(before).flatMap((one) => (isGone(one.companion) && isRiskIndicator(one) ? [one.name] : []));
}

/**
 * Returns the reasons for AL-37 if the change overturns a finding or risk that opposed the return, or else an empty list. The list names
 * how it was overturned, then the evidence kinds concerned. The alert applies to every author, because the authority chooses who gets
 * access to a case or a link.
 */
export function overturnReasons(change: Overturning): string[] {
  const { before, after, retracted, unsaid, dropped } = change;
  const answeredBefore = answeredFindings(before);
  const kindsByReason = {
    'finding-retracted': retracted.filter(({ outcome }) => outcome === 'adverse').map(({ kind }): string => kind),
    'finding-answered': [...answeredFindings(after)].flatMap(([finding, kind]) => (answeredBefore.has(finding) ? [] : [kind])),
    'warning-unsaid': unsaid.map(({ name }) => evidenceKindFor(name)),
    'grave-fact-dropped': dropped.map(({ name }) => evidenceKindFor(name)),
    'disclosure-removed': before.facts.exposedGroup === 'yes' && after.facts.exposedGroup !== 'yes' ? [evidenceKindFor('lgbti')] : [],
    'made-voluntary': bypassedByVoluntaryReturn(change).map(evidenceKindFor),
    'person-taken-off': indicatorsOfRemovedCompanions(change).map(evidenceKindFor),
  };
  const reasons = Object.entries(kindsByReason).flatMap(([reason, kinds]) => (kinds.length === 0 ? [] : [reason]));
  const isPlaceRemoved = before.excludedPlaces.some((place) => !after.excludedPlaces.includes(place));
  const kinds = [...new Set(Object.values(kindsByReason).flat())].filter((kind) => kind !== '').sort();
  return [...reasons, ...(isPlaceRemoved ? ['place-removed'] : []), ...kinds];
}
