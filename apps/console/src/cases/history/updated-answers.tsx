import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { TextList } from '../../shared/ui/text-list.js';

const SHOWN_AT_MOST = 5;

interface Props {
  readonly facts: readonly string[];
  readonly isBySystem?: boolean;
}

/** Lists the updated facts as questions. The history stores no values, and a fact's name without its value would read as a finding. */
export function UpdatedAnswers({ facts, isBySystem = false }: Props) {
  const { t } = useTranslation('case-page');
  const { questionOf } = useFacts();
  if (facts.length === 0) return null;
  return (
    <details open={facts.length <= SHOWN_AT_MOST}>
      <Text component="summary" size="sm" py={2}>
        {t(isBySystem ? 'answers-by-system' : 'answers-updated', { count: facts.length })}
      </Text>
      <TextList size="sm" items={facts.map((fact) => questionOf(fact))} />
    </details>
  );
}
