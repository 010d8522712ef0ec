import { Alert, Button, Stack, Text } from '@mantine/core';
import type { AlertProps } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { Entry } from '../history/entry.js';
import { Latest, useLatest } from '../history/latest.js';

interface Props extends AlertProps {
  readonly caseRef: string;
  /** The entries of the history that are new; undefined: what is new is not told there. */
  readonly isMeant: ((entry: Entry) => boolean) | undefined;
  readonly readOn: () => void;
}

/** What came while somebody was writing. What could not be shown cannot have been read: the button waits for the history. */
export function UnreadChanges({ caseRef, isMeant, readOn, children, ...placing }: Props) {
  const { t } = useTranslation('case');
  const { isSuccess, fetchStatus } = useLatest(caseRef, isMeant !== undefined);
  const isShown = isMeant === undefined || (isSuccess && fetchStatus === 'idle');
  const title = <Text fw={700}>{t('changed.title')}</Text>;
  return (
    <Alert color="yellow" role="alert" variant="outline" c="var(--mantine-color-text)" title={title} {...placing}>
      <Stack gap="xs">
        <Text size="sm">{t('changed.explained')}</Text>
        {isMeant !== undefined && <Latest caseRef={caseRef} isMeant={isMeant} otherwise={isShown && t('changed.in-history')} />}
        {children}
        <Button size="xs" w="fit-content" disabled={!isShown} onClick={readOn}>
          {t('changed.read')}
        </Button>
      </Stack>
    </Alert>
  );
}
