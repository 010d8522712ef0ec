import { Button, Group, MultiSelect, NativeSelect, Stack, Text } from '@mantine/core';
import { EVIDENCE_ISSUERS, EVIDENCE_KIND_CODES } from '@safeguard/vocabulary/evidence';
import { FACTS } from '@safeguard/vocabulary/facts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import { useFacts } from '../../../shared/facts/facts.js';
import { useCountries } from '../../../shared/ui/countries.js';
import { useKept } from '../../../shared/ui/form-state.js';
import { Page } from '../../../shared/ui/page.js';
import { ProblemNotice } from '../../../shared/ui/problem-notice.js';
import { Outcome } from './outcome.js';

type FactName = keyof typeof FACTS;
type Kind = (typeof EVIDENCE_KIND_CODES)[number];

interface Supposed {
  readonly country: string;
  readonly facts: Readonly<Record<string, string>>;
  readonly papers: readonly string[];
}
/** Asked of everybody; what else decides, the answer says. */
const FIRST: readonly string[] = ['returnBasis', 'ageBand'];
const EMPTY: Supposed = { country: '', facts: {}, papers: [] };

function valuesOf(fact: string): readonly string[] {
  const declared = Object.hasOwn(FACTS, fact) ? FACTS[fact as FactName] : undefined;
  if (declared?.kind === 'tri') return ['yes', 'no'];
  return declared?.kind === 'enum' ? declared.values : [];
}

/** A paper as the best of its kind would be: issued today by whoever may. */
function paper(kind: Kind) {
  const validFrom = new Date().toISOString().slice(0, 10);
  return { kind, outcome: 'favourable', basis: 'issued', issuerRole: EVIDENCE_ISSUERS[kind][0], validFrom, validUntil: null };
}

/** "What if": how a case would be judged that nobody registered. No case and no decision comes of it. */
export function Screen() {
  const { t } = useTranslation('world');
  const { nameOf, answerOf } = useFacts();
  const countries = useCountries();
  const [typed, keep, forget] = useKept('supposed case', EMPTY);
  const [asked, setAsked] = useState(FIRST);
  const suppose = api.useMutation('post', '/api/risk-reviews/what-if');
  const judge = async (): Promise<void> => {
    const { country, facts, papers } = typed;
    const body = { facts, evidence: (papers as Kind[]).map(paper), ...(country === '' ? {} : { destinationCountry: country }) };
    const { ways } = await suppose.mutateAsync({ body });
    // What was answered stays where it was; what decides next follows.
    const next = ways.askFirst.map(({ fact }) => fact).filter((fact) => valuesOf(fact).length > 0);
    setAsked([...new Set([...FIRST, ...Object.keys(facts), ...next.slice(0, 6)])]);
  };
  const answer = (fact: string, value: string): void => {
    const others = Object.fromEntries(Object.entries(typed.facts).filter(([name]) => name !== fact));
    keep({ ...typed, facts: value === '' ? others : { ...others, [fact]: value } });
  };
  return (
    <Page title={t('try')}>
      <Text>{t('try.explained')}</Text>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          judge().catch(() => undefined); // shown below
        }}
      >
        <Stack maw={560}>
          <NativeSelect
            label={t('country')}
            value={typed.country}
            data={[{ value: '', label: t('not-known') }, ...countries]}
            onChange={({ currentTarget }) => keep({ ...typed, country: currentTarget.value })}
          />
          {asked.map((fact) => (
            <NativeSelect
              key={fact}
              label={nameOf(fact)}
              value={typed.facts[fact] ?? ''}
              data={[{ value: '', label: t('not-known') }, ...valuesOf(fact).map((value) => ({ value, label: answerOf(value) }))]}
              onChange={({ currentTarget }) => answer(fact, currentTarget.value)}
            />
          ))}
          <MultiSelect
            label={t('papers')}
            searchable
            hidePickedOptions
            value={[...typed.papers]}
            data={EVIDENCE_KIND_CODES.map((value) => ({ value, label: nameOf(value) }))}
            onChange={(papers) => keep({ ...typed, papers })}
          />
          {suppose.error !== null && <ProblemNotice error={suppose.error} />}
          <Group>
            <Button type="submit" loading={suppose.isPending}>
              {t('try.judge')}
            </Button>
            <Button
              variant="default"
              onClick={() => {
                forget();
                setAsked(FIRST);
                suppose.reset();
              }}
            >
              {t('try.anew')}
            </Button>
          </Group>
        </Stack>
      </form>
      {suppose.data !== undefined && <Outcome outcome={suppose.data} />}
    </Page>
  );
}
