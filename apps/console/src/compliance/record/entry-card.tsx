import { Button, Group, Paper, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { useOrganisations } from '../../shared/ui/organisations.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import type { Finding } from './check.js';
import type { LogName } from './logs.js';

type Entry = components['schemas']['AuditEntryView'];

interface EntryCardProps {
  readonly log: LogName;
  readonly entry: Entry;
  readonly verifies: boolean;
}

/** One act as it is on record, and to who verifies the proof that it stands in the signed log. */
export function EntryCard({ log, entry: of, verifies }: EntryCardProps) {
  const { t, i18n } = useTranslation('record');
  const format = useFormat();
  const called = useOrganisations();
  const [finding, setFinding] = useState<Finding>();
  const [error, setError] = useState<unknown>();
  const { entry, recordedAt, action, actor, organisation, subject, detail, logged } = of;
  const check = async (line: string): Promise<void> => {
    setError(undefined);
    try {
      const { checkEntry } = await import('./check.js');
      setFinding(await checkEntry(log, of, line));
    } catch (problem) {
      setError(problem);
    }
  };
  const said = Object.entries(detail).map(([name, value]) => `${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}`);
  return (
    <Paper withBorder p="sm" mb="xs">
      <Group justify="space-between" align="flex-start" wrap="nowrap">
        <Stack gap={2} miw={0} style={{ overflowWrap: 'anywhere' }}>
          <Text fw={600}>
            {i18n.exists(`act.${action}`, { ns: 'record' }) ? t(`act.${action}` as 'act.return.read') : action}{' '}
            <Text span size="xs" c="dimmed" lang="en">
              {action}
            </Text>
          </Text>
          <Text size="sm" c="dimmed">
            {format.time(recordedAt)} · {actor.split('|').pop()} · {called(organisation)}
          </Text>
          <Text size="sm">{subject}</Text>
          <Text size="xs" lang="en">
            {said.join(' · ')}
          </Text>
        </Stack>
        {finding !== undefined && (
          <Text size="sm" role="status" c={finding === 'fails' ? 'var(--mantine-color-error)' : 'inherit'} fw={600}>
            {t(`entry.${finding}`)}
          </Text>
        )}
        {verifies && finding === undefined && logged !== null && (
          <Button size="xs" variant="default" flex="none" aria-label={`${t('entry.check')}: ${entry}`} onClick={() => void check(logged)}>
            {t('entry.check')}
          </Button>
        )}
      </Group>
      {error !== undefined && <ProblemNotice error={error} />}
    </Paper>
  );
}
