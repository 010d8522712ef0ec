import { dateLocaleOf } from '@safeguard/vocabulary/locale';
import { Anchor, Button, Code, Group, List, Paper, Stack, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { CallForm } from './call-form.js';

type Month = components['schemas']['SampleMonthView'];

const USUAL_SIZE = 20;

/** Draws the month's sample, only once. The monitor enters a seed value that no one could have known in advance. */
function DrawForm({ month }: { readonly month: string }) {
  const { t } = useTranslation('samples');
  return (
    <ApiForm
      path="/api/document-samples/{month}/draw"
      params={{ month }}
      title={t('draw')}
      submit={t('draw')}
      fields={[
        { name: 'nonce', kind: 'line', label: t('nonce'), hint: t('nonce.explained'), min: 8, max: 200 },
        { name: 'size', kind: 'count', label: t('size'), initial: String(USUAL_SIZE) },
      ]}
    />
  );
}

function Drawn({ month }: { readonly month: string }) {
  const { t } = useTranslation('samples');
  const { nameOf, whoOf } = useFacts();
  const format = useFormat();
  const sample = api.useQuery('get', '/api/document-samples/{month}', { params: { path: { month } } });
  return (
    <Loaded query={sample}>
      {({ records, seed, secret, nonce }) => (
        <>
          <List spacing="xs">
            {records.map(({ evidenceId, caseRef, kind, issuerRole, files }) => (
              <List.Item key={evidenceId}>
                <Anchor component={Link} href={`/returns/${caseRef}`}>
                  {t('case', { reference: caseNumberOf(caseRef) })}
                </Anchor>{' '}
                · {nameOf(kind)} · {whoOf(issuerRole)} · {t('files', { count: format.number(files) })}{' '}
                <CallForm caseRef={caseRef} evidenceId={evidenceId} name={`${nameOf(kind)}, ${caseNumberOf(caseRef)}`} />
              </List.Item>
            ))}
          </List>
          <Text size="sm" mt="xs">
            {t('proof')}
          </Text>
          <Code block tabIndex={0} style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
            {[nonce, secret, seed].join('\n')}
          </Code>
        </>
      )}
    </Loaded>
  );
}

/** Shows a past month's number of records, and the monitor's own sample of them. */
export function MonthCard({ month: { month: first, population, draw } }: { readonly month: Month }) {
  const { t, i18n } = useTranslation('samples');
  const format = useFormat();
  const [isOpen, setOpen] = useState(false);
  const month = first.slice(0, 7);
  const name = new Intl.DateTimeFormat(dateLocaleOf(i18n.language), { month: 'long', year: 'numeric', timeZone: 'UTC' }).format(
    new Date(first),
  );
  return (
    <Paper withBorder p="sm" component="li">
      <Group justify="space-between">
        <Stack gap={2}>
          <Text fw={600}>{name}</Text>
          <SideNote>
            {t('population', { count: format.number(population) })}
            {draw !== null && ` · ${t('drawn', { count: format.number(draw.size), when: format.day(draw.drawnAt) })}`}
          </SideNote>
        </Stack>
        {!isOpen && population > 0 && (
          <Button variant="default" aria-label={`${t(draw === null ? 'draw' : 'show')}: ${name}`} onClick={() => setOpen(true)}>
            {t(draw === null ? 'draw' : 'show')}
          </Button>
        )}
      </Group>
      {isOpen && (draw === null ? <DrawForm month={month} /> : <Drawn month={month} />)}
    </Paper>
  );
}
