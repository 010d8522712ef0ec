import { List, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import type { PlannedReturn } from './planned-return.js';

const NOTHING_TO_ASK = ['referral', 'services'];

/** What an imported row said that is no finding. It stays once the fact is answered: whoever decides sees where the two differ. */
export function Hints({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const { nameOf, answerOf } = useFacts();
  // Her consent to an interview would read as one to pass data on.
  const hints = planned.hints.filter(({ fact, says }) => !NOTHING_TO_ASK.includes(fact) && says !== 'interview-consent');
  const isReadable = (says: string): boolean => /^\d+$/.test(says) || answerOf(says) !== says;
  if (hints.length === 0) return null;
  return (
    <section aria-labelledby="hints">
      <Title order={2} id="hints" mb="xs">
        {t('hints.title')}
      </Title>
      <Text mb="xs">{t('hints.explained')}</Text>
      <List style={{ overflowWrap: 'anywhere' }}>
        {hints.map(({ fact, says, column }) => (
          <List.Item key={`${fact} ${says} ${column}`}>
            {fact === 'notes' ? t('hints.notes') : nameOf(fact)}
            {isReadable(says) && `: ${answerOf(says)}`} (<bdi>{column}</bdi>)
          </List.Item>
        ))}
      </List>
    </section>
  );
}
