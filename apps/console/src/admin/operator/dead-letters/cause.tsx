import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../../shared/api/schema.js';

type Letter = components['schemas']['DeadLetterView'];

/** Of these only the program, its database or a library says what exactly it was. */
const SAID_ELSEWHERE: readonly Letter['reason'][] = ['invalid', 'rejected', 'database', 'retries-exhausted'];

/** Why nobody could deal with a message and what to do about it; for whoever mends the program also its own words, on so many `lines`. */
export function Cause({ letter: { reason, error }, lines }: { readonly letter: Pick<Letter, 'reason' | 'error'>; readonly lines: number }) {
  const { t } = useTranslation('operator');
  return (
    <>
      <Text size="sm">{t(`dead.${reason}`)}</Text>
      {SAID_ELSEWHERE.includes(reason) && (
        <Text size="sm" c="dimmed" lineClamp={lines}>
          {t('dead.technical')}{' '}
          <bdi lang="en" dir="ltr">
            {error}
          </bdi>
        </Text>
      )}
    </>
  );
}
