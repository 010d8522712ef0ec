import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { subjectOf, useFacts } from '../../shared/facts/facts.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { comma } from '../../shared/ui/format.js';

type PersonBody = components['schemas']['PersonBody'];

/** What is asked of each person for themselves; of the person concerned it stands among the facts of the case. */
export const OWN_FACTS = ['gender', 'destinationAdmission', 'travelFitness', 'bestInterestsOutcome', 'childHeard'] as const;

/** Of these the facts of a return show whoever of all who travel is worst off. */
export const OF_EACH: readonly string[] = OWN_FACTS.filter((fact) => fact !== 'gender');

/** Somebody who travels, without a name. */
interface Traveller {
  readonly personRef: string;
  readonly role: string;
  readonly relation?: string | null;
  readonly ageBand: string;
}

/** With what is on record of them, as far as it is the reader's to know. */
export interface Companion extends Traveller, Readonly<Partial<Record<(typeof OWN_FACTS)[number], string>>> {
  readonly role: 'principal' | 'accompanying';
}

export const everybodyOf = ({ persons }: PlannedReturn): readonly Companion[] => persons as unknown as readonly Companion[];
export const companionsOf = (planned: PlannedReturn): readonly Companion[] =>
  everybodyOf(planned).filter(({ role }) => role === 'accompanying');

/** What is on record of the person concerned: what others who travel are worse off in is theirs. */
export function factsOfPrincipal(planned: PlannedReturn): PlannedReturn['facts'] {
  const principal = everybodyOf(planned).find(({ role }) => role === 'principal');
  if (principal === undefined || companionsOf(planned).length === 0) return planned.facts;
  const others = Object.entries(planned.facts).filter(([fact]) => !OF_EACH.includes(fact));
  const own = OF_EACH.map((fact) => [fact, principal[fact as (typeof OWN_FACTS)[number]] ?? 'unknown'] as const);
  return { ...Object.fromEntries(others), ...Object.fromEntries(own.filter(([, answer]) => answer !== 'unknown')) };
}

/** Somebody who travels in words: child, 0-11. Where there are several of a kind, they are numbered as the file names them. */
export function useWho(everybody: readonly Traveller[]): (one: Traveller) => string {
  const { t } = useTranslation('travellers');
  const { answerOf } = useFacts();
  const kindOf = ({ role, relation }: Traveller): string =>
    role === 'principal' ? t('principal') : t(`relation.${relation ?? 'other'}`, { defaultValue: t('relation.other') });
  return (one) => {
    const kind = kindOf(one);
    if (one.role === 'principal') return kind;
    const alike = everybody.filter((each) => kindOf(each) === kind).map(({ personRef }) => personRef);
    const numbered = alike.length > 1 ? `${kind} ${String(alike.indexOf(one.personRef) + 1)}` : kind;
    return `${numbered}${comma()}${answerOf(one.ageBand)}`;
  };
}

/** Whom a paper is about, where several travel; undefined: all of them. */
export function useConcerned(planned: PlannedReturn): (paper: { readonly persons: readonly string[] | null }) => string | undefined {
  const everybody = everybodyOf(planned);
  const whoIs = useWho(everybody);
  return ({ persons }) => {
    const concerned = everybody.length > 1 ? everybody.filter(({ personRef }) => persons?.includes(personRef)) : [];
    return concerned.length === 0 ? undefined : concerned.map(whoIs).join(' + ');
  };
}

/** A reason for a safeguard in words; what it is about is said of all who travel, not of the person of the case. */
export function useBecause(planned: PlannedReturn): ReturnType<typeof useFacts>['becauseOf'] {
  const { t } = useTranslation('travellers');
  const { becauseOf } = useFacts();
  const isOfSeveral = companionsOf(planned).length > 0;
  return (because) => {
    const isWorst = isOfSeveral && OF_EACH.includes(subjectOf(because.expression) ?? '');
    return isWorst ? `${becauseOf(because)} (${t('worst-off')})` : becauseOf(because);
  };
}

/** Says anew who travels. Whoever is named by reference alone stays as they are. */
export function useTravellers(planned: PlannedReturn) {
  const { caseRef, revision } = planned;
  const revise = api.useMutation('patch', '/api/returns/{caseRef}');
  const send = async (body: components['schemas']['PatchBody']): Promise<void> => {
    await revise.mutateAsync({ params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } }, body });
  };
  const named = everybodyOf(planned).map(({ personRef, role }): PersonBody => ({ personRef, role }));
  const allWith = (person: PersonBody): PersonBody[] =>
    named.map((each) => (each.personRef === person.personRef ? { ...each, ...person } : each));
  return {
    isPending: revise.isPending,
    error: revise.error,
    reset: revise.reset,
    /** Everybody who travels along, from those on record. */
    say: (change: (companions: readonly PersonBody[]) => readonly PersonBody[]): Promise<void> => {
      const [principal, companions] = [named.filter(({ role }) => role === 'principal'), named.filter(({ role }) => role !== 'principal')];
      return send({ persons: [...principal, ...change(companions)], companionsKnown: true });
    },
    /** Something of one of them; whether others travel along is said by it to nobody. */
    correct: (person: PersonBody): Promise<void> => send({ persons: allWith(person), correctionOnly: true }),
    /** What was refused as `another-person`. Nothing on file passes to that person: a child without its relation would have no parent. */
    replace: (person: PersonBody): Promise<void> => {
      const relation = companionsOf(planned).find(({ personRef }) => personRef === person.personRef)?.relation;
      return send({ persons: allWith({ ...(typeof relation === 'string' && { relation }), ...person }) });
    },
    /** Of the person concerned, what is asked of each. */
    correctPrincipal: (facts: Readonly<Record<string, string>>): Promise<void> => send({ facts }),
  };
}
