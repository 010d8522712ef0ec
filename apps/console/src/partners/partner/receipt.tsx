import { Alert, Stack, Text } from '@mantine/core';
import { receiptOf } from '@safeguard/vocabulary/receipts';
import type { Alarm } from '@safeguard/vocabulary/receipts';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Confirmation } from '../../shared/ui/notes.js';

interface Props {
  /** Undefined if the report raised no alert. */
  readonly alarm?: Alarm | undefined;
  /** Further remarks on an alarm. */
  readonly children?: ReactNode;
}

/** Confirms a report. Only good news is green: a report that raised an alert says who got it, and what happens next. */
export function Receipt({ alarm, children }: Props) {
  const { t, i18n } = useTranslation(['partner', 'receipts']);
  if (alarm === undefined) return <Confirmation>{t('arrival.recorded')}</Confirmation>;
  const { title, lines } = receiptOf(alarm, (key) => t(`receipts:${key}` as 'receipts:receipt.danger'), i18n.language);
  return (
    <Alert color="orange" role="status" title={title}>
      <Stack gap="xs">
        {lines.map((line) => (
          <Text key={line} size="sm">
            {line}
          </Text>
        ))}
        {children}
      </Stack>
    </Alert>
  );
}
