import { Alert, Button, Text } from '@mantine/core';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';

/**
 * Hides the reply buttons when `shown` changes, until the user confirms having checked the change. An open page updates when the request is
 * amended.
 */
export function AmendmentGate({ shown, children }: { readonly shown: unknown; readonly children: ReactNode }) {
  const { t } = useTranslation('answer');
  const current = JSON.stringify(shown);
  const [read, setRead] = useState(current);
  if (read === current) return children;
  return (
    <Alert color="yellow">
      <Text size="sm" mb="xs">
        {t('amended')}
      </Text>
      <Button onClick={() => setRead(current)}>{t('amended.checked')}</Button>
    </Alert>
  );
}
