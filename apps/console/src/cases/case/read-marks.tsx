import { Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Entry } from '../history/entry.js';
import { Family } from '../travellers/family.js';
import { asRead } from '../../shared/ui/last-read.js';
import { useKept } from '../../shared/ui/form-state.js';
import type { PlannedReturn } from './planned-return.js';
import { UnreadChanges } from './unread-changes.js';

interface Read {
  readonly readMarks: string[];
  readonly readOn: () => void;
}

const lastRead = (form: string) => asRead<string[]>(`marks ${form}`);

/**
 * As `useReadRevision`, for what raises no revision: the marks of the case when the form of this name was begun. By form and not by page,
 * so that only who is about to let a return go on is asked to read again. `beside`: where the form keeps its other fields.
 */
export function useReadMarks(name: string, { marks }: PlannedReturn, beside = name): Read {
  const [fields] = useKept<unknown>(beside, undefined);
  const [typed] = useKept(name, fields);
  const [, show] = useState<object>();
  useEffect(() => {
    if (typed === undefined) lastRead(name).set(marks);
  }, [name, marks, typed]);
  const readOn = (): void => {
    lastRead(name).set(marks);
    show({});
  };
  return { readMarks: typed === undefined ? marks : (lastRead(name).get() ?? []), readOn };
}

/** While no news arrives the case is polled and its history is not: marks would be sent for acts that were never shown. */
export function useHistoryAsNewAs(caseRef: string, marks: readonly string[] | undefined): void {
  const queries = useQueryClient();
  const now = marks?.join(' ');
  const before = useRef(now);
  useEffect(() => {
    // Not at first: each reading is on record.
    if (before.current !== undefined && before.current !== now)
      void queries.invalidateQueries({ queryKey: ['get', '/api/returns/{caseRef}/timeline', { params: { path: { caseRef } } }] });
    before.current = now;
  }, [queries, caseRef, now]);
}

/** What came while the reasons were written, if anything did. */
export function Unread({ planned, readMarks, readOn }: Read & { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const unread = planned.marks.filter((mark) => !readMarks.includes(mark)).join(' ');
  const isInHistory = /(act|stop|suspension):/.test(unread);
  if (unread === '') return null;
  const isMeant = ({ id, kind }: Entry): boolean =>
    unread.includes(id) || (kind === 'approval-suspended' && unread.includes('suspension:'));
  return (
    <UnreadChanges caseRef={planned.caseRef} isMeant={isInHistory ? isMeant : undefined} readOn={readOn}>
      {unread.includes('review:') && <Text size="sm">{t('changed.review')}</Text>}
      <Family planned={planned} title={t('changed.relative')} isMeant={(caseRef) => unread.includes(`relative:${caseRef}`)} />
    </UnreadChanges>
  );
}
