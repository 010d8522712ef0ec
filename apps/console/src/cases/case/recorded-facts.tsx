import { Anchor, Fieldset, NativeSelect, Stack, Text } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { Loading } from '../../shared/ui/loading.js';
import { ASKABLE_FACTS, FactField } from './fact-field.js';
import type { FactName, FactAccessors } from './fact-field.js';

const AffectedRules = lazy(() => import('../../shared/rules/affected-rules.js'));

/** Facts that are always asked: the destination, the route, and what decides who can receive the person. */
const ALWAYS_ASKED = [
  'destinationCountry',
  'destinationRegion',
  'languages',
  'gender',
  'nationalities',
  'transitCountries',
  'yearsAway',
] as const satisfies readonly (typeof ASKABLE_FACTS)[number][];

interface Props extends FactAccessors {
  /** The recorded facts. */
  readonly known: Readonly<Record<string, unknown>>;
  readonly error: unknown;
  /** The facts that this user may state. The default is all askable facts. */
  readonly theirs?: readonly FactName[];
  /** Renders extra controls below a fact. */
  readonly besides?: (fact: FactName) => ReactNode;
}

/** Lets the user correct the known facts and add newly learned ones. */
export function RecordedFacts({ known, theirs = ASKABLE_FACTS, besides, ...field }: Props) {
  const { t } = useTranslation(['facts', 'case']);
  const { nameOf } = useFacts();
  const [isExplained, setExplained] = useState(false);
  const [addedFacts, setAddedFacts] = useState<readonly string[]>([]);
  const isKnown = (fact: string): boolean => addedFacts.includes(fact) || fact in known || field.saidOf(fact) !== 'unknown';
  const always = ALWAYS_ASKED.filter((fact) => theirs === ASKABLE_FACTS && theirs.includes(fact));
  const rest = theirs.filter((fact) => fact !== 'traffickingPlaces' && !always.some((each) => each === fact));
  return (
    <>
      <div style={{ gridColumn: '1 / -1' }}>
        <Anchor component="button" type="button" size="sm" aria-expanded={isExplained} onClick={() => setExplained(!isExplained)}>
          {t(isExplained ? 'case:questions.hide' : 'case:questions.why-all')}
        </Anchor>
      </div>
      {[...always, ...rest.filter(isKnown)].map((fact) => (
        <Stack key={fact} gap={4}>
          <FactField fact={fact} {...field} />
          {besides?.(fact)}
          {isExplained && (
            <Suspense fallback={<Loading />}>
              <AffectedRules fact={fact === 'ageInDoubt' ? 'isChild' : fact} />
            </Suspense>
          )}
        </Stack>
      ))}
      <NativeSelect
        label={t('learnt')}
        value=""
        data={[
          { value: '', label: t('learnt.choose') },
          ...rest
            .filter((fact) => !isKnown(fact))
            .map((value) => ({ value, label: nameOf(value) }))
            .sort((a, b) => a.label.localeCompare(b.label)),
        ]}
        onChange={({ currentTarget: { value } }) => setAddedFacts([...addedFacts, value])}
      />
    </>
  );
}

/**
 * Facts that the person is never asked about, although disclosing them voluntarily protects the person. The stored value is encrypted, and
 * is unchanged if the field is left empty.
 */
const DISCLOSURE_FACTS = ['lgbti', 'minorityAtRisk'] as const;
const DISCLOSURE_ANSWERS = ['yes', 'not-disclosed'] as const;

export function DisclosureFields({ saidOf, say }: FactAccessors) {
  const { t } = useTranslation('facts');
  const { nameOf } = useFacts();
  return (
    <Fieldset legend={t('disclosed')}>
      <Stack gap="xs">
        <Text size="sm">{t('disclosed.explained')}</Text>
        {DISCLOSURE_FACTS.map((fact) => {
          const current = String(saidOf(fact));
          return (
            <NativeSelect
              key={fact}
              label={nameOf(fact)}
              value={DISCLOSURE_ANSWERS.some((each) => each === current) ? current : ''}
              data={[
                { value: '', label: t('disclosed.as-before') },
                ...DISCLOSURE_ANSWERS.map((value) => ({ value, label: t(`disclosed.${value}`) })),
              ]}
              onChange={({ currentTarget: { value } }) => say({ [fact]: value === '' ? undefined : value })}
            />
          );
        })}
      </Stack>
    </Fieldset>
  );
}
