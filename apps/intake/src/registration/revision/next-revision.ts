import { isDeepStrictEqual } from 'node:util';
import { unlistedCodes } from '@safeguard/contracts';
import type { CodedPerson, EvidenceRecord, Facts, FieldProblem, ServiceCode, TravelWindow } from '@safeguard/contracts';
import type { EvidenceInput } from '../evidence/read-evidence.js';
import type { RevisionContent } from '../../person/facts/additive-revision.js';
import { FACTS_PER_PERSON, statedFacts } from '../../person/facts/derived-facts.js';
import { neededUntil } from '../../person/facts/evidence-in-force.js';
import { gainsDocument, isPersonOnFile, isSamePerson } from '../../person/facts/same-person.js';
import { isSmallCorrection } from '../../person/facts/small-correction.js';
import type { BeforeCorrection } from '../../person/facts/same-person.js';
import { isWarning, statementsIn } from '../../person/facts/risk-indicators.js';
import type { Identity } from '../../vault/identity-vault/sealed-values.js';
import { correctedIdentity } from '../../person/identity/corrected-identity.js';
import type { PersonInput } from '../../person/identity/read-persons.js';
import { addedServicesProblems, withTracing } from './added-services.js';
import {
  agreedAsAdult,
  agreedForAnotherState,
  agreedIn,
  answeredForAnotherCountry,
  nextFacts,
  notTakenOver,
  ofEarlierSituation,
  outgrown,
  SAID_OF_ALL,
} from './outdated-answers.js';
import { doubtsAfter } from '../evidence/consent-doubts.js';
import type { Doubt } from '../evidence/consent-doubts.js';
import { evidenceOnFile, papersForPlan } from '../evidence/evidence-on-file.js';
import type { KeptEvidence, PersonOfReturn } from '../evidence/evidence-on-file.js';
import { bringsChildOrPlace, concludedAnew, dangersAfter, outdatedByDanger } from '../evidence/new-risks.js';
import type { NewDanger, Situated } from '../evidence/new-risks.js';
import { codedRecord, referredEvidence, statedPerson } from '../create/new-registration.js';
import type { ReferredPerson } from '../create/new-registration.js';
import type { Filled } from '../referral-fill/filled.js';
import { evidenceEnds, overtakenFacts, prepareRevision } from './prepare-revision.js';
import type { PreparedRevision } from './prepare-revision.js';
import type { ReturnPatch } from './read-patch.js';

/** The current revision, opened: coded parts as stored, sealed ones in the clear. */
export interface CaseFile extends Situated {
  readonly disclosures: Facts;
  /** A yes among them was erased when the case closed, and the case goes on after all. */
  readonly disclosedBefore: boolean;
  readonly persons: readonly CodedPerson[];
  readonly identities: ReadonlyMap<string, Identity>;
  readonly beforeCorrection: ReadonlyMap<string, BeforeCorrection>;
  /** Persons on record whose identity no key opens any more. */
  readonly lost: ReadonlySet<string>;
  readonly travelWindow: TravelWindow | null;
  readonly addedServices: readonly ServiceCode[];
  readonly excludedPlaces: readonly string[];
  readonly evidence: readonly KeptEvidence[];
  readonly newDangers: readonly NewDanger[];
  readonly doubts: readonly Doubt[];
  /** What counted when the revision was made, and was judged. */
  readonly evidenceEnds: PreparedRevision['evidenceEnds'];
  readonly submittedOn: string;
  /** Absent unless a referral is linked. */
  readonly filled?: Filled;
}

/** What a revision would be. `before` and `after` are what two revisions are compared by. */
export interface NextRevision {
  readonly before: RevisionContent;
  readonly after: RevisionContent;
  readonly prepared: PreparedRevision;
  readonly persons: readonly ReferredPerson[];
  readonly added: readonly EvidenceInput[];
  readonly addedServices: readonly ServiceCode[];
  /** What is derived differs from what is on file. */
  readonly derivedDiffer: boolean;
  /** The revision on file was judged with a paper that does not count for it: it is older than the rule that says so. */
  readonly overcounted: boolean;
  /** Persons whose identity differs from the one on file. */
  readonly identified: readonly ReferredPerson[];
  /** Papers of somebody in whose place another person returns now. */
  readonly setAside: readonly string[];
}

const known = (value: string): string | undefined => (value === 'unknown' ? undefined : value);

/** A person as she is on file, in the form of a request. */
function onFile(person: CodedPerson, identity: Identity | undefined): PersonInput {
  const { personRef, role, relation, ageBand, countsAsChild: _derived, ...coded } = person;
  const stated = role === 'principal' ? {} : Object.fromEntries(Object.entries(coded).filter(([, value]) => value !== 'unknown'));
  const band = identity?.birthDate === undefined ? known(ageBand) : undefined;
  return {
    ...(stated as Partial<PersonInput>),
    personRef,
    role,
    ...(relation === undefined ? {} : { relation }),
    ...(band === undefined ? {} : { ageBand: band }),
    ...(identity === undefined ? {} : { identity }),
  };
}

/** What a request says over what is on file; a new birth date takes the place of a band that somebody estimated. */
function over(kept: PersonInput, stated: PersonInput): PersonInput {
  const merged: { -readonly [K in keyof PersonInput]: PersonInput[K] } = { ...kept, ...stated };
  if (stated.identity?.birthDate !== undefined && stated.ageBand === undefined) delete merged.ageBand;
  return merged;
}

/** Whom on file a request speaks of; nobody where she or he is new. */
export const personOnFile = (persons: readonly CodedPerson[], { role, personRef }: PersonInput): CodedPerson | undefined =>
  persons.find((person) => (role === 'principal' ? person.role === 'principal' : person.personRef === personRef));

function nextPersons(
  file: CaseFile,
  stated: readonly PersonInput[] | undefined,
  today: string,
  refAt: (index: number) => string,
  problems: FieldProblem[],
): ReferredPerson[] {
  const kept = file.persons.map((person) => ({
    personRef: person.personRef,
    input: onFile(person, file.identities.get(person.personRef)),
  }));
  if (stated === undefined) return kept;
  return stated.map((person, index) => {
    const known = personOnFile(file.persons, person);
    const of = kept.find(({ personRef }) => personRef === known?.personRef);
    const foreign = person.personRef !== undefined && person.personRef !== of?.personRef;
    if (foreign || (of !== undefined && of.input.role !== person.role)) {
      problems.push({
        pointer: `/persons/${String(index)}/personRef`,
        rule: 'person-known',
        detail: 'is not a person on this return in that role',
      });
    }
    if (of === undefined) return { personRef: refAt(index), input: person };
    const identity = person.identity && correctedIdentity(of.input.identity ?? {}, person.identity);
    const first = file.beforeCorrection.get(of.personRef);
    if (isPersonOnFile(of.input.identity, identity, first?.names) || isSmallCorrection(of.input.identity, identity, today, first))
      return { personRef: of.personRef, input: { ...over(of.input, person), ...(identity && { identity }) } };
    // Somebody else: whoever was on file leaves the return, with every paper, consent and finding that is hers or his.
    const { personRef: _former, ...input } = person;
    return { personRef: refAt(index), input };
  });
}

function isOvercounted(file: CaseFile, counting: readonly EvidenceRecord[], today: string): boolean {
  const ends = evidenceEnds(counting, today);
  return Object.entries(file.evidenceEnds).some(([kind, judged]) => {
    const end = ends[kind];
    return end === undefined || (end !== null && (judged === null || end < judged));
  });
}

function isBadNews(file: CaseFile, { happenedAgain }: ReturnPatch, next: PreparedRevision, added: readonly EvidenceRecord[]): boolean {
  const known = statementsIn(file);
  const warns = statementsIn(next).some((one) => isWarning(one) && !known.some((was) => isDeepStrictEqual(was, one)));
  return warns || happenedAgain.length > 0 || added.some(({ outcome }) => outcome === 'adverse');
}

const principalOf = (persons: readonly PersonOfReturn[]): string | undefined => persons.find(({ role }) => role === 'principal')?.personRef;

export const contentOf = (file: CaseFile): RevisionContent => ({ ...file, keptFacts: file.disclosures, evidence: evidenceOnFile(file) });

/** Applies a change to a file: the revision that would follow, and everything that forbids it. `refAt` names whoever is new at that place. */
export function nextRevision(
  file: CaseFile,
  patch: ReturnPatch,
  retracted: readonly string[],
  today: string,
  refAt: (index: number) => string,
): { readonly problems: readonly FieldProblem[]; readonly next: NextRevision } {
  const problems = unlistedCodes(patch.facts, file.facts);
  const persons = nextPersons(file, patch.persons, today, refAt, problems);
  const referred = referredEvidence(patch.evidence, persons);
  const former = principalOf(file.persons);
  const isAnother = former !== undefined && former !== principalOf(persons.map(({ personRef, input: { role } }) => ({ personRef, role })));
  const isLeftOut = file.persons.some(({ personRef }) => !persons.some((person) => person.personRef === personRef));
  const setAside = isAnother
    ? file.evidence.filter(({ outcome, about }) => outcome === 'favourable' && (about === null || about.includes(former)))
    : [];
  const kept = file.evidence.filter((record) => !retracted.includes(record.evidenceId) && !setAside.includes(record));
  const travelWindow = patch.travelWindow === undefined ? file.travelWindow : patch.travelWindow;
  const askedAnew = [
    ...patch.unknown,
    ...notTakenOver(file, patch),
    ...agreedForAnotherState(file, patch),
    ...answeredForAnotherCountry(file, patch),
  ];
  const counting = {
    evidence: kept,
    newDangers: file.newDangers,
    doubts: doubtsAfter(file, patch.facts, today),
    travelWindow,
    facts: nextFacts(file.facts, patch.facts, askedAnew),
    persons: persons.map(statedPerson),
    identities: new Map([...file.identities, ...persons.map(({ personRef, input }) => [personRef, input.identity ?? {}] as const)]),
  };
  const added = referred.evidence.map(codedRecord);
  const companionsKnown = patch.companionsKnown ?? (persons.length > 1 || file.persons.length > 1 || file.facts.dependentChildren === 'no');
  const excludedPlaces =
    patch.placesOfRisk === undefined ? file.excludedPlaces : [...new Set(patch.placesOfRisk.map(({ place }) => place))];
  const stated = {
    disclosedBefore: file.disclosedBefore,
    persons: persons.map(statedPerson),
    companionsKnown,
    evidence: evidenceOnFile(counting, added),
    travelWindow,
    placesOfRisk: excludedPlaces,
    today,
    processStartedOn: file.submittedOn,
  };
  // What this very request says is refused where it contradicts, not overtaken.
  const asBefore = {
    facts: statedFacts({ ...file.facts, ...file.disclosures }, file.persons),
    persons: nextPersons(file, undefined, today, refAt, []).map(statedPerson),
  };
  const unknown = [...askedAnew, ...overtakenFacts({ ...stated, ...asBefore })];
  const said = nextFacts(asBefore.facts, patch.facts, [
    ...unknown,
    ...(isAnother ? [...FACTS_PER_PERSON, ...agreedIn(file.facts)] : []),
    ...(isLeftOut ? [SAID_OF_ALL] : []),
    ...outgrown(file, travelWindow),
  ]);
  const hasNewDocument = persons.some(({ personRef, input }) =>
    gainsDocument(file.identities.get(personRef), input.identity, file.beforeCorrection.get(personRef)),
  );
  const told = nextFacts(said, {}, ofEarlierSituation(file, said, hasNewDocument));
  const statedNow = { facts: patch.facts, persons: patch.persons === undefined ? [] : stated.persons };
  const asTold = prepareRevision({ ...stated, facts: told }, statedNow);
  // Findings and companions bring dangers too: which papers they outdate shows only now.
  const endangered = { ...counting, newDangers: dangersAfter(file, { ...asTold.revision, excludedPlaces }, patch.happenedAgain, today) };
  const evidence = evidenceOnFile(endangered, added);
  const outdated = outdatedByDanger(papersForPlan(endangered, added), endangered, told, neededUntil(today, travelWindow));
  const forGuardian = agreedAsAdult(file.facts, asTold.revision.facts);
  const isAsTold = file.newDangers.length === 0 && endangered.newDangers.length === 0 && forGuardian.length === 0;
  const { problems: contradictions, revision: prepared } = isAsTold
    ? asTold
    : prepareRevision({ ...stated, evidence, facts: nextFacts(told, outdated, forGuardian) }, statedNow);
  // Bad news is heard also where the request repeats a conclusion that does not stand.
  const isHeard = bringsChildOrPlace(endangered) || isBadNews(file, patch, asTold.revision, added);
  const refusals = isHeard ? asTold.problems : [...contradictions, ...concludedAnew(outdated, asBefore.facts)];
  const { facts, persons: codedPersons, disclosures } = prepared;
  const listed = patch.addedServices ?? file.addedServices;
  problems.push(...addedServicesProblems(file.addedServices, listed, facts));
  const addedServices = withTracing(listed, isAnother ? false : patch.wantsTracing);
  for (const [index, name] of patch.asked.entries()) {
    if (name in facts)
      problems.push({ pointer: `/asked/${String(index)}`, rule: 'contradiction', detail: 'contradicts the answer on record' });
  }
  const before = contentOf(file);
  return {
    problems: [...problems, ...referred.problems, ...refusals],
    next: {
      before,
      after: { facts, keptFacts: disclosures, persons: codedPersons, travelWindow, addedServices, excludedPlaces, evidence },
      prepared,
      persons,
      added: referred.evidence,
      addedServices,
      derivedDiffer: !isDeepStrictEqual(file.facts, facts) || !isDeepStrictEqual(file.persons, codedPersons),
      overcounted: isOvercounted(file, before.evidence, today),
      setAside: setAside.map(({ evidenceId }) => evidenceId),
      identified: persons.filter(({ personRef, input }) => !isDeepStrictEqual(input.identity, file.identities.get(personRef))),
    },
  };
}

/** Names of what differs: for the act, which keeps no value. */
export function changedNames(before: RevisionContent, after: RevisionContent): string[] {
  const names = new Set([...Object.keys(before.facts), ...Object.keys(after.facts)]);
  const differs = (a: unknown, b: unknown): boolean => !isDeepStrictEqual(a, b);
  const facts = [...names].filter((name) => differs(before.facts[name as 'gender'], after.facts[name as 'gender']));
  const parts = (['persons', 'travelWindow', 'addedServices', 'excludedPlaces'] as const).filter((part) =>
    differs(before[part], after[part]),
  );
  return [...facts, ...parts].sort();
}

/** Compared as what is stored: class instances and the order of names do not matter. */
export function isSameRecord(before: RevisionContent, after: RevisionContent): boolean {
  const plain = ({ facts, keptFacts, persons, travelWindow, addedServices, excludedPlaces, evidence }: RevisionContent): unknown =>
    JSON.parse(JSON.stringify({ facts, keptFacts, persons, travelWindow, addedServices, excludedPlaces, evidence }));
  return isDeepStrictEqual(plain(before), plain(after));
}

/** What a revision does to the identities on file; undefined if it changes contact details at most. An unreadable one counts as changed. */
export function identityChange(file: CaseFile, next: NextRevision, today: string): 'corrected' | 'changed' | undefined {
  const differing = next.identified.filter(
    ({ personRef, input }) => file.lost.has(personRef) || !isSamePerson(file.identities.get(personRef), input.identity),
  );
  if (differing.length === 0) return undefined;
  const areSmall = differing.every(({ personRef, input }) =>
    isSmallCorrection(file.identities.get(personRef), input.identity, today, file.beforeCorrection.get(personRef)),
  );
  return areSmall ? 'corrected' : 'changed';
}

export const newcomers = (file: CaseFile, { persons }: NextRevision): ReferredPerson[] =>
  persons.filter(({ personRef }) => !file.persons.some((person) => person.personRef === personRef));

export const personsLeftOut = (file: CaseFile, next: NextRevision): string[] =>
  file.persons.flatMap(({ personRef }) => (next.persons.some((person) => person.personRef === personRef) ? [] : [personRef]));
