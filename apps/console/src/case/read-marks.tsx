import { Alert, Button, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Entry } from '../history/entry.js';
import { Latest } from '../history/latest.js';
import { Family } from '../travellers/family.js';
import { useKept } from '../ui/kept.js';
import type { PlannedReturn } from './planned-return.js';

interface Read {
  readonly readMarks: string[];
  readonly readOn: () => void;
}

/** By form. What is typed outlives the screen, and so must what it was typed about. */
const lastRead = new Map<string, string[]>();

/**
 * As `useReadRevision`, for what raises no revision: the marks of the case when the form of this name was begun. By form and not by page,
 * so that only who is about to let a return go on is asked to read again.
 */
export function useReadMarks(name: string, { marks }: PlannedReturn): Read {
  const [typed] = useKept<unknown>(name, undefined);
  const [, show] = useState<object>();
  useEffect(() => {
    if (typed === undefined) lastRead.set(name, marks);
  }, [name, marks, typed]);
  const readOn = (): void => {
    lastRead.set(name, marks);
    show({});
  };
  return { readMarks: typed === undefined ? marks : (lastRead.get(name) ?? []), readOn };
}

/** What came while the reasons were written, if anything did. */
export function Unread({ planned, readMarks, readOn }: Read & { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const queries = useQueryClient();
  const unread = planned.marks.filter((mark) => !readMarks.includes(mark)).join(' ');
  // While no news arrives, the history is older than the case.
  useEffect(() => {
    if (unread !== '') void queries.invalidateQueries({ queryKey: ['get', '/api/returns/{caseRef}/timeline'] });
  }, [queries, unread]);
  if (unread === '') return null;
  const isMeant = ({ id, kind }: Entry): boolean =>
    unread.includes(id) || (kind === 'approval-suspended' && unread.includes('suspension:'));
  return (
    <Alert color="yellow" role="alert" variant="outline" c="var(--mantine-color-text)" title={<Text fw={700}>{t('changed.title')}</Text>}>
      <Stack gap="xs">
        <Text size="sm">{t('changed.explained')}</Text>
        {/(act|stop|suspension):/.test(unread) && <Latest caseRef={planned.caseRef} isMeant={isMeant} />}
        {unread.includes('review:') && <Text size="sm">{t('changed.review')}</Text>}
        {unread.includes('relative:') && <Family planned={planned} />}
        <Button size="xs" w="fit-content" onClick={readOn}>
          {t('changed.read')}
        </Button>
      </Stack>
    </Alert>
  );
}
