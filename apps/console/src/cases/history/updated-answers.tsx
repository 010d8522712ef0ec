import { List, Text } from '@mantine/core';
import { FACTS } from '@safeguard/vocabulary/facts';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';

const SHOWN_AT_MOST = 5;

const isDerived = (fact: string): boolean =>
  Object.hasOwn(FACTS, fact) && (FACTS[fact as keyof typeof FACTS].by as readonly string[]).includes('system');

/** Lists the updated facts as questions. The history stores no values, and a fact's name without its value would read as a finding. */
export function UpdatedAnswers({ facts }: { readonly facts: readonly string[] }) {
  const { t } = useTranslation('case-page');
  const { questionOf } = useFacts();
  const listed = facts.every(isDerived) ? facts : facts.filter((fact) => !isDerived(fact));
  if (listed.length === 0) return null;
  return (
    <details open={listed.length <= SHOWN_AT_MOST}>
      <Text component="summary" size="sm" py={2}>
        {t('answers-updated', { count: listed.length })}
      </Text>
      <List size="sm">
        {listed.map((fact) => (
          <List.Item key={fact}>{questionOf(fact)}</List.Item>
        ))}
      </List>
    </details>
  );
}
