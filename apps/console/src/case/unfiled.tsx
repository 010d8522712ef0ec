import { Button, Group, Paper, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useCallback, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { fileDocument } from '../api/send-file.js';
import { changeKept, useKept } from '../ui/kept.js';
import { ProblemNotice } from '../ui/problem-notice.js';

interface Failed {
  readonly file: File;
  readonly evidenceIds: readonly string[];
  readonly error: unknown;
}

/** By the short reference: it holds up no news of the case (`isTypedAbout`). */
const nameOf = (caseRef: string): string => `unfiled ${caseRef.slice(-8)}`;

/**
 * A record that satisfies its safeguard takes its form away, before its file fails or just after. The form says here what has failed,
 * or that nothing has any more; once it is gone the page shows it, and what was typed, being on record, is forgotten.
 */
export function useUnfiled(caseRef: string, forgetTyped: () => void): (failed: Failed | undefined) => void {
  const last = useRef<Failed>(undefined);
  const isShown = useRef(true);
  const handOver = useCallback(() => {
    const failed = last.current;
    if (isShown.current || failed === undefined) return;
    last.current = undefined;
    forgetTyped();
    changeKept<readonly Failed[]>(nameOf(caseRef), (all = []) => [...all, failed]);
  }, [caseRef, forgetTyped]);
  useEffect(() => {
    isShown.current = true;
    return () => {
      isShown.current = false;
      handOver();
    };
  }, [handOver]);
  return (failed) => {
    last.current = failed;
    handOver();
  };
}

function One({ caseRef, failed }: { readonly caseRef: string; readonly failed: Failed }) {
  const { t } = useTranslation('case');
  const { file, evidenceIds, error } = failed;
  const forget = (): void =>
    changeKept<readonly Failed[]>(nameOf(caseRef), (all = []) => {
      const others = all.filter((each) => each !== failed);
      return others.length === 0 ? undefined : others;
    });
  const again = useMutation({ mutationFn: () => fileDocument(caseRef, file, evidenceIds), onSuccess: forget });
  return (
    <Paper withBorder p="sm" pos="sticky" top={64} mah="45dvh" style={{ zIndex: 45, overflowY: 'auto' }}>
      <Stack gap="xs">
        <Text fw={700}>
          {t('evidence.unfiled')} <bdi>{file.name}</bdi>
        </Text>
        <ProblemNotice error={again.error ?? error} />
        <Group>
          <Button loading={again.isPending} onClick={() => again.mutate()}>
            {t('evidence.file-again')}
          </Button>
          <Button variant="default" disabled={again.isPending} onClick={forget}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </Paper>
  );
}

/** Files that did not arrive and have no form left to say so, one after the other. */
export function Unfiled({ caseRef }: { readonly caseRef: string }) {
  const [[failed]] = useKept<readonly Failed[]>(nameOf(caseRef), []);
  return failed && <One key={failed.evidenceIds.join()} caseRef={caseRef} failed={failed} />;
}
