import { Alert, Button, List, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { useInWords } from '../../shared/facts/in-words.js';
import { askedFor, unknownIn, useLeftAnswers } from './safeguard-questions.js';
import { useSafeguardOptions } from './missing-evidence.js';
import type { PlannedReturn } from './planned-return.js';

/** What somebody typed and no form sends any more: neither sent nor forgotten before they have seen it. */
export function UnsentAnswers({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const { nameOf } = useFacts();
  const inWords = useInWords();
  const { askFirst, easiest, isCurrent } = useSafeguardOptions(planned);
  const needed = [...easiest.values()].flat().flatMap((way) => unknownIn(way, planned));
  const asked = new Set([...askFirst.map(({ fact }) => fact), ...needed].map((fact) => askedFor(fact, planned)));
  const { left, drop } = useLeftAnswers(planned, asked);
  // What is asked next is not known while a review is made.
  if (!isCurrent || planned.state === 'under-review' || left.length === 0) return null;
  return (
    <Alert color="yellow" role="status" title={<Text fw={700}>{t('left.title')}</Text>} c="var(--mantine-color-text)" variant="outline">
      <Stack gap="xs">
        <Text size="sm">{t('left.explained')}</Text>
        <List size="sm">
          {left.map(({ fact, said, onRecord }) => (
            <List.Item key={fact}>
              {nameOf(fact)}: {t('left.answer', { typed: inWords(fact, said), recorded: inWords(fact, onRecord) })}
            </List.Item>
          ))}
        </List>
        <Button size="xs" w="fit-content" variant="default" onClick={() => drop(left.map(({ fact }) => fact))}>
          {t('left.drop')}
        </Button>
      </Stack>
    </Alert>
  );
}
