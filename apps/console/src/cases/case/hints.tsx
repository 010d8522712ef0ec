import { List, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import type { PlannedReturn } from './planned-return.js';

const NOTHING_TO_ASK = ['referral', 'services'];

/**
 * Shows hints from an imported row. Hints are not findings. They remain visible after the fact is recorded, so that the decision-maker sees
 * any difference.
 */
export function Hints({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const { nameOf, answerOf } = useFacts();
  // Filter out hints that would mislead: the person's consent to an interview would be misread as consent to share data.
  const hints = planned.hints.filter(({ fact, says: hintValue }) => !NOTHING_TO_ASK.includes(fact) && hintValue !== 'interview-consent');
  const isReadable = (hintValue: string): boolean => /^\d+$/.test(hintValue) || answerOf(hintValue) !== hintValue;
  if (hints.length === 0) return null;
  return (
    <TitledSection id="hints" title={t('hints.title')}>
      <Text mb="xs">{t('hints.explained')}</Text>
      <List style={{ overflowWrap: 'anywhere' }}>
        {hints.map(({ fact, says: hintValue, column }) => (
          <List.Item key={`${fact} ${hintValue} ${column}`}>
            {fact === 'notes' ? t('hints.notes') : nameOf(fact)}
            {isReadable(hintValue) && `: ${answerOf(hintValue)}`} (<bdi>{column}</bdi>)
          </List.Item>
        ))}
      </List>
    </TitledSection>
  );
}
