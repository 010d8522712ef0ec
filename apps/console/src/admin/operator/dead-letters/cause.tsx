import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../../shared/api/schema.js';

type DeadLetter = components['schemas']['DeadLetterView'];

/** Failure reasons whose exact cause appears only in the error text from the program, the database or a library. */
const REASONS_WITH_ERROR_TEXT: readonly DeadLetter['reason'][] = ['invalid', 'rejected', 'database', 'retries-exhausted'];

/** Explains why a message failed and what to do. Also shows the technical error for developers, clamped to `lines` lines. */
export function Cause({
  letter: { reason, error },
  lines,
}: {
  readonly letter: Pick<DeadLetter, 'reason' | 'error'>;
  readonly lines: number;
}) {
  const { t } = useTranslation('operator');
  return (
    <>
      <Text size="sm">{t(`dead.${reason}`)}</Text>
      {REASONS_WITH_ERROR_TEXT.includes(reason) && (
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
