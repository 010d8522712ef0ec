import { List, Text } from '@mantine/core';
import { FACTS } from '@safeguard/vocabulary/facts';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';

const SHOWN_AT_MOST = 5;

const isDerived = (fact: string): boolean =>
  Object.hasOwn(FACTS, fact) && (FACTS[fact as keyof typeof FACTS].by as readonly string[]).includes('system');

/** The history names facts without their values. It lists them as questions, because a fact's name reads as a finding. */
export function UpdatedAnswers({ facts, isPrinted }: { readonly facts: readonly string[]; readonly isPrinted: boolean }) {
  const { t } = useTranslation('case-page');
  const { questionOf } = useFacts();
  const listed = facts.every(isDerived) ? facts : facts.filter((fact) => !isDerived(fact));
  if (listed.length === 0) return null;
  return (
    <details open={isPrinted || listed.length <= SHOWN_AT_MOST}>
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
