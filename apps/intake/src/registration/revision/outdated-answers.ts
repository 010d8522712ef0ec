import type { CodedPerson, FactName, Facts, TravelWindow } from '@safeguard/contracts';
import { transferToOwnCountry } from '../../person/facts/contradictions.js';
import { statedFacts } from '../../person/facts/derived-facts.js';
import type { Situated } from '../evidence/new-risks.js';
import type { ReturnPatch } from './read-patch.js';

interface OnFile {
  readonly facts: Facts;
  readonly persons: readonly CodedPerson[];
  readonly travelWindow: TravelWindow | null;
}

type Answers = Readonly<Partial<Record<FactName, readonly unknown[]>>>;

/** What the changes below ask anew, with the answers that would let the return go on. */
const CLEARING: Answers = {
  familyInHostCountry: ['no'],
  pregnancy: ['early'],
  responsibleStateTransfer: ['yes'],
  consentStatus: ['given'],
  consentUnderstood: ['yes'],
  shareWithPartner: ['yes'],
  shareWithOriginAuthorities: ['yes'],
  monitoringChoice: ['accepted', 'declined'],
  identificationChallenge: ['none', 'exhausted'],
  appealStatus: ['none', 'exhausted'],
  reflectionStatus: ['waived'],
  remedyStatus: ['waived'],
  documentMarking: ['no'],
};

const clears = (facts: Facts, name: FactName): boolean => CLEARING[name]?.includes(facts[name]) === true;

/** What is on file clears as much already: another answer in its place is a correction, or bad news. */
const SETTLED_ON_FILE: Answers = {
  pregnancy: ['no'],
  monitoringChoice: ['accepted'],
  identificationChallenge: ['none', 'exhausted'],
  appealStatus: ['none', 'exhausted'],
  reflectionStatus: ['ended'],
  remedyStatus: ['concluded'],
};

/** Such answers of a request that it does not call new. */
export function mayBeRepeated(file: OnFile, { facts, travelWindow = null, answeredAnew = [] }: ReturnPatch): FactName[] {
  // A pregnancy is a warning too, which becomes that of whoever confirms it.
  const isNews = (name: FactName): boolean =>
    facts[name] === file.facts[name]
      ? name === 'pregnancy' && outgrown(file, travelWindow).length === 0
      : SETTLED_ON_FILE[name]?.includes(file.facts[name]) === true;
  return (Object.keys(facts) as FactName[]).filter((name) => clears(facts, name) && !isNews(name) && !answeredAnew.includes(name));
}

/** Whoever is taken off a return may stay behind: that nobody does was said while they travelled along, and is asked again (SG-27). */
export const SAID_OF_ALL = 'familyInHostCountry';

/** A pregnancy that is early for the days planned may not be for later ones: it is asked again (SG-29). */
export function outgrown({ facts, travelWindow: before }: OnFile, window: TravelWindow | null): string[] {
  return facts.pregnancy === 'early' && before !== null && (window?.latest ?? '') > before.latest ? ['pregnancy'] : [];
}

/** That one State takes over an asylum claim says nothing of another, or of her own: it is asked again (SG-20). */
export function notTakenOver(file: OnFile, { facts, unknown }: ReturnPatch): string[] {
  const before = statedFacts(file.facts, file.persons);
  const after = nextFacts(before, facts, unknown);
  const isElsewhere = leadsElsewhere(before, after) || transferToOwnCountry(after).length > 0;
  return before.responsibleStateTransfer === 'yes' && isElsewhere ? ['responsibleStateTransfer'] : [];
}

const leadsElsewhere = ({ destinationCountry: country }: Facts, after: Facts): boolean =>
  country !== undefined && country !== after.destinationCountry;

/** Who agreed that the authorities of one State are told has not agreed for another, nor was that one told: both are asked again (SG-42). */
export function agreedForAnotherState({ facts: before }: OnFile, { facts, unknown }: ReturnPatch): string[] {
  if (!leadsElsewhere(before, nextFacts(before, facts, unknown))) return [];
  return [
    ...(before.shareWithOriginAuthorities === 'yes' ? ['shareWithOriginAuthorities'] : []),
    ...(before.disclosureToOrigin === 'with-consent' ? ['disclosureToOrigin'] : []),
  ];
}

const ABOUT_THE_DESTINATION = ['ownCountry', 'onwardRiskAssessed', 'receptionVerifiedFirst'] as const;

/** Answers that cleared one country say nothing about another, so they are asked again (SG-32, SG-47, SG-48). */
export function answeredForAnotherCountry({ facts: before }: OnFile, { facts, unknown }: ReturnPatch): string[] {
  return leadsElsewhere(before, nextFacts(before, facts, unknown)) ? ABOUT_THE_DESTINATION.filter((name) => before[name] === 'yes') : [];
}

/** Who proves to be a child could not agree by herself that the authorities are told: her guardian is asked (SG-42). */
export function agreedAsAdult(before: Facts, after: Facts): FactName[] {
  const isKept = before.shareWithOriginAuthorities === 'yes' && after.shareWithOriginAuthorities === 'yes';
  return isKept && before.isChild !== 'yes' && after.isChild === 'yes' ? ['shareWithOriginAuthorities'] : [];
}

/** Whether a yes to telling the authorities, given `then`, has lapsed for one of these two reasons. */
export const hasLapsed = (then: Facts, now: Facts): boolean => leadsElsewhere(then, now) || agreedAsAdult(then, now).length > 0;

/** What the person on file agreed to, nobody in her place has. Dangers stay: it may be the same woman, under her real name at last. */
export function agreedIn(facts: Facts): string[] {
  const yes = (['consentUnderstood', 'shareWithPartner', 'shareWithOriginAuthorities'] as const).filter((name) => facts[name] === 'yes');
  return [...yes, 'monitoringChoice', ...(facts.consentStatus === 'given' ? ['consentStatus'] : [])];
}

export function nextFacts(before: Facts, stated: Facts, unknown: readonly string[]): Facts {
  const left = Object.entries(before).filter(([name]) => !unknown.includes(name));
  return { ...Object.fromEntries(left), ...stated };
}

const hasNoDecision = ({ returnDecision }: Facts): boolean => returnDecision === 'none' || returnDecision === 'annulled';

/**
 * Answers that were given before there was a decision to contest (SG-16, SG-21), in order to go home (SG-18, SG-40), or about another
 * document (SG-41). They go also where the request repeats them: a case system sends all that it has.
 */
export function ofEarlierSituation(
  { facts: before, onceOtherwise, onceKnown }: Situated,
  after: Facts,
  hasNewDocument: boolean,
): FactName[] {
  const becomes = (name: FactName, value: string): boolean => after[name] === value && before[name] !== value;
  const hadValue = (name: FactName): boolean => before[name] !== undefined || onceKnown.includes(name);
  const still = (name: FactName): FactName[] => (after[name] === before[name] && clears(after, name) ? [name] : []);
  const turnsForced = becomes('returnBasis', 'forced') && onceOtherwise.includes('returnBasis');
  const isAnotherDocument = before.travelDocument !== undefined && before.travelDocument !== after.travelDocument;
  return [
    ...(becomes('identificationStatus', 'refused') && hadValue('identificationStatus') ? still('identificationChallenge') : []),
    ...(hasNoDecision(before) && !hasNoDecision(after) ? still('appealStatus') : []),
    ...(turnsForced ? [...still('reflectionStatus'), ...still('remedyStatus')] : []),
    ...(isAnotherDocument || hasNewDocument ? still('documentMarking') : []),
  ];
}
