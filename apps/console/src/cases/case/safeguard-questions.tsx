import { Anchor, Checkbox, Text } from '@mantine/core';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useAccountName } from '../history/account.js';
import { companionsOf, OF_EACH } from '../travellers/who-travels.js';
import { useFormat } from '../../shared/ui/format.js';
import { useKept } from '../../shared/ui/form-state.js';
import { written } from '../../shared/ui/merge-edits.js';
import type { Step } from './easiest-options.js';
import { ASKED, FactField } from './fact-field.js';
import type { FactName, Facts, SayFacts } from './fact-field.js';
import type { PlannedReturn } from './planned-return.js';

/** Informed consent. */
export const CONSENT = 'EV-12';

interface Derived {
  /** What is asked instead. */
  readonly asks?: FactName;
  /** Papers that it follows from, or that the answer counts with. */
  readonly papers: readonly string[];
}
/** What the system derives is not asked for itself: this is what it is derived from. */
const DERIVED: Readonly<Record<string, Derived | undefined>> = {
  isChild: { asks: 'ageInDoubt', papers: ['EV-28'] },
  recruitedInReturnRegion: { asks: 'traffickingPlaces', papers: ['EV-07'] },
  timeToDecide: { papers: ['EV-11', 'EV-13', 'EV-12'] },
};

/** What rules look at instead of a fact that is asked. */
export const judgedAs = (fact: string): string => Object.keys(DERIVED).find((derived) => DERIVED[derived]?.asks === fact) ?? fact;

/** Those that are not on file. Who had too little time to decide consents once more; what a new danger has outdated is made anew. */
export function papersBehind(fact: string, { evidence, facts }: PlannedReturn): readonly string[] {
  if (fact === 'assessmentStatus' && facts[fact] === 'outdated') return ['EV-01'];
  if (fact === 'travelFitness' && facts[fact] === 'not-assessed') return ['EV-17'];
  const papers = DERIVED[fact]?.papers ?? [];
  const missing = papers.filter(
    (paper) => !evidence.some(({ kind, outcome, counts }) => counts && kind === paper && outcome === 'favourable'),
  );
  return missing.length === 0 && fact === 'timeToDecide' ? ['EV-12'] : missing;
}

/** The part of the page where people say who travels, and how old they are. */
const SAID_IN: Readonly<Record<string, string | undefined>> = {
  ageBand: 'who-it-is',
  isChild: 'who-it-is',
  dependentChildren: 'travellers',
};

/** The part of the page where a fact is said that is not asked for by itself. Where several travel, each is asked for themselves. */
export function saidIn(fact: string, planned: PlannedReturn): string | undefined {
  if (OF_EACH.includes(fact) && companionsOf(planned).length > 0) return 'travellers';
  // Whose age is known can still be in doubt: that is asked.
  return fact === 'isChild' && 'ageBand' in planned.facts ? undefined : SAID_IN[fact];
}

/** What is asked to learn a fact of this case; undefined where it is said elsewhere, follows from papers, or is on record. */
export function askedFor(fact: string, planned: PlannedReturn): FactName | undefined {
  if (saidIn(fact, planned) !== undefined) return undefined;
  const asks = ASKED.find((one) => one === (DERIVED[fact]?.asks ?? fact));
  // Another place can always be added.
  return asks === undefined || asks === 'traffickingPlaces' || !(asks in planned.facts) ? asks : undefined;
}

/** Whether somebody can say it here or there, and has not. */
export const isToAsk = (fact: string, planned: PlannedReturn): boolean =>
  askedFor(fact, planned) !== undefined || saidIn(fact, planned) !== undefined;

/** Who was asked for it last, where nobody knows. */
export const askedInVain = (fact: string, planned: PlannedReturn): PlannedReturn['asked'][number] | undefined =>
  planned.asked.find((each) => each.fact === (askedFor(fact, planned) ?? fact));

interface SayUnknown {
  /** Whether it was just said that nobody knows. */
  readonly isUnknown: (fact: string) => boolean;
  readonly sayUnknown: (fact: string, isUnknown: boolean) => void;
}

/** That nobody knows is an answer too: the question was asked, and everybody sees that it was. */
export function NobodyKnows({
  planned,
  fact,
  isUnknown,
  sayUnknown,
}: SayUnknown & { readonly planned: PlannedReturn; readonly fact: FactName }) {
  const { t } = useTranslation('facts');
  const { whoOf } = useFacts();
  const format = useFormat();
  const accountName = useAccountName();
  const asked = askedInVain(fact, planned);
  if (fact in planned.facts) return null;
  if (asked === undefined)
    return (
      <Checkbox
        size="sm"
        label={t('nobody-knows')}
        checked={isUnknown(fact)}
        onChange={({ currentTarget }) => sayUnknown(fact, currentTarget.checked)}
      />
    );
  const { at, whose, by } = asked;
  return (
    <Text size="sm">
      {t('asked-in-vain', { day: format.day(at.slice(0, 10)), who: by === null ? whoOf(whose) : `${whoOf(whose)}, ${accountName(by)}` })}
    </Text>
  );
}

interface Props extends SayFacts, SayUnknown {
  readonly planned: PlannedReturn;
  readonly fact: string;
  readonly about: string;
}

/** One question, or the way to where it is answered. */
export function Asked({ planned, fact, about, isUnknown, sayUnknown, ...said }: Props) {
  const { t } = useTranslation('facts');
  const { nameOf } = useFacts();
  const [asked, place] = [askedFor(fact, planned), saidIn(fact, planned)];
  const nobodyKnows = asked !== undefined && <NobodyKnows planned={planned} fact={asked} isUnknown={isUnknown} sayUnknown={sayUnknown} />;
  if (asked !== undefined && asked !== 'traffickingPlaces')
    return (
      <>
        <FactField fact={asked} description={about} {...said} />
        {nobodyKnows}
      </>
    );
  return (
    <>
      <Text size="sm" fw={700}>
        {nameOf(fact)}
      </Text>
      <Text size="xs" c="dimmed">
        {about}
      </Text>
      {asked !== undefined && <FactField fact={asked} {...said} />}
      {nobodyKnows}
      {place !== undefined && (
        <Anchor size="sm" href={`#${place}`}>
          {t('said-there')}
        </Anchor>
      )}
    </>
  );
}

interface Answer {
  readonly said: Facts[string];
  /** What was on record when it was typed. */
  readonly over: unknown;
  /** It was asked, and nobody knows: what was typed before stays behind it, for whoever takes that back. */
  readonly inVain?: true;
}
type Answers = Readonly<Record<string, Answer>>;
const NONE: Answers = {};

const meantBy = ({ said, inVain }: Answer): Facts[string] => (inVain === true ? 'unknown' : said);

/** Answers to a case that were typed and are not on record. */
export function useTyped({ caseRef, facts, asked }: PlannedReturn) {
  const [typed, keep, forget] = useKept(`answers ${caseRef}`, NONE);
  const onRecord = (fact: string): unknown => facts[fact] ?? 'unknown';
  const isNew = ([fact, answer]: readonly [string, Answer]): boolean =>
    written(meantBy(answer)) !== written(onRecord(fact)) || (answer.inVain === true && !asked.some((each) => each.fact === fact));
  const keepNew = (answers: Answers): void => {
    const open = Object.entries(answers).filter(isNew);
    if (open.length === 0) forget();
    else keep(Object.fromEntries(open));
  };
  useEffect(() => {
    if (!Object.entries(typed).every(isNew)) keepNew(typed);
  });
  /** Whether nobody has answered it otherwise since. */
  const isOpen = (fact: string): boolean => typed[fact] !== undefined && written(typed[fact].over) === written(onRecord(fact));
  return { typed, keepNew, onRecord, isOpen };
}

/**
 * Answers about a case: one to each fact wherever it is asked, kept until a form sends it that shows it. What was typed over something
 * that is no longer on record is not sent: `LeftAnswers` says so.
 */
export function useAnswers(planned: PlannedReturn, shown: readonly (string | undefined)[]) {
  const { caseRef, revision } = planned;
  const { typed, keepNew, onRecord, isOpen } = useTyped(planned);
  const revise = api.useMutation('patch', '/api/returns/{caseRef}');
  const answers = Object.entries(typed).filter(([fact]) => shown.includes(fact) && isOpen(fact));
  return {
    saidOf: (fact: string): unknown => (typed[fact] !== undefined && isOpen(fact) ? meantBy(typed[fact]) : onRecord(fact)),
    say: (all: Facts): void =>
      keepNew({ ...typed, ...Object.fromEntries(Object.entries(all).map(([fact, said]) => [fact, { said, over: onRecord(fact) }])) }),
    isUnknown: (fact: string): boolean => isOpen(fact) && typed[fact]?.inVain === true,
    sayUnknown: (fact: string, isUnknown: boolean): void =>
      keepNew({
        ...typed,
        [fact]: { said: isOpen(fact) ? typed[fact]?.said : 'unknown', over: onRecord(fact), ...(isUnknown && { inVain: true }) },
      }),
    /** What is on record then is typed no more. Says whether a fact was among it: that nobody knows one changes no review. */
    save: async (): Promise<boolean> => {
      const params = { path: { caseRef }, header: { 'If-Match': `"${revision}"` } };
      const facts = Object.fromEntries(answers.flatMap(([fact, { said, inVain }]) => (inVain === true ? [] : [[fact, said]])));
      const asked = answers.flatMap(([fact, { inVain }]) => (inVain === true ? [fact] : []));
      await revise.mutateAsync({ params, body: { facts, asked } });
      return Object.keys(facts).length > 0;
    },
    isTyped: answers.length > 0,
    isSaving: revise.isPending,
    error: revise.error,
  };
}

/** Answers that no form sends any more: nobody is asked by now, or somebody else answered meanwhile. */
export function useLeftAnswers(planned: PlannedReturn, asked: ReadonlySet<string | undefined>) {
  const { typed, keepNew, onRecord, isOpen } = useTyped(planned);
  return {
    left: Object.entries(typed).flatMap(([fact, answer]) =>
      isOpen(fact) && asked.has(fact) ? [] : [{ fact, said: meantBy(answer), onRecord: onRecord(fact) }],
    ),
    drop: (facts: readonly string[]): void => keepNew(Object.fromEntries(Object.entries(typed).filter(([fact]) => !facts.includes(fact)))),
  };
}

/** What nobody knows and a way to satisfy a safeguard needs. */
export function unknownIn(way: readonly Step[], { facts }: PlannedReturn): readonly string[] {
  // Whose consent counts depends on the age.
  const isAgeOpen = !('isChild' in facts) && way.some(({ evidence }) => evidence === CONSENT);
  return [...new Set([...(isAgeOpen ? ['isChild'] : []), ...way.flatMap(({ kind, fact }) => (kind === 'establish' ? (fact ?? []) : []))])];
}
