import { Alert, Button, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Latest } from '../history/latest.js';
import { isTypedAbout } from '../ui/kept.js';
import type { PlannedReturn } from './planned-return.js';

interface Answered {
  readonly caseRef?: string;
  readonly revision?: number;
  /** The act made that revision itself. */
  readonly changed?: boolean;
}

/** By case. What is typed outlives the screen, and so must what it was typed about. */
const lastRead = new Map<string, number>();

/**
 * The revision that the officer has read, for `If-Match`. The page shows every change as it comes; but while something is typed,
 * what was read stays what it was until the officer says so: nobody signs what somebody else changed a second ago.
 */
export function useReadRevision({ caseRef, revision }: PlannedReturn): { readonly read: number; readonly readOn: () => void } {
  const queries = useQueryClient();
  const [read, setRead] = useState(() => (isTypedAbout(caseRef) ? lastRead.get(caseRef) : undefined) ?? revision);
  useEffect(() => void lastRead.set(caseRef, read), [caseRef, read]);
  useEffect(
    () =>
      queries.getMutationCache().subscribe(({ mutation }) => {
        const answer = mutation?.state.status === 'success' ? (mutation.state.data as Answered | undefined) : undefined;
        const own = answer?.caseRef === caseRef ? answer.revision : undefined;
        if (own === undefined) return;
        // An act that names no revision is answered with the newest, whoever made it.
        const named = (mutation?.state.variables as { params?: { header?: object } } | undefined)?.params?.header ?? {};
        setRead((before) => ('If-Match' in named || (answer?.changed === true && own === before + 1) ? Math.max(before, own) : before));
      }),
    [queries, caseRef],
  );
  if (revision > read && !isTypedAbout(caseRef)) setRead(revision);
  return { read, readOn: () => setRead(revision) };
}

/** For the second of two people on one case: what changed while they were writing. */
export function ChangedMeanwhile({
  caseRef,
  read,
  readOn,
}: {
  readonly caseRef: string;
  readonly read: number;
  readonly readOn: () => void;
}) {
  const { t } = useTranslation('case');
  return (
    <Alert
      color="yellow"
      role="alert"
      title={<Text fw={700}>{t('changed.title')}</Text>}
      c="var(--mantine-color-text)"
      variant="outline"
      bg="var(--mantine-color-body)"
      pos="sticky"
      top={64}
      mah="45dvh"
      style={{ zIndex: 50, overflowY: 'auto' }}
    >
      <Stack gap="xs">
        <Text size="sm">{t('changed.explained')}</Text>
        <Latest caseRef={caseRef} isMeant={({ changed }) => typeof changed['revision'] === 'number' && changed['revision'] > read} />
        <Button size="xs" w="fit-content" onClick={readOn}>
          {t('changed.read')}
        </Button>
      </Stack>
    </Alert>
  );
}
