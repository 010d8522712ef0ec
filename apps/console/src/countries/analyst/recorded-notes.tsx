import { Button, Paper, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { TextForm } from '../../shared/ui/text-form.js';
import { EndAsked, SecondAnalyst } from './second-analyst.js';

function RecordedNote({ note }: { readonly note: components['schemas']['RegionNoteEntryView'] }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const regionName = useRegionName();
  const [isRetracting, setRetracting] = useState(false);
  const confirm = api.useMutation('post', '/api/countries/{code}/region-notes/{noteId}/confirmation');
  const keep = api.useMutation('post', '/api/countries/{code}/region-notes/{noteId}/keeping');
  const retract = api.useMutation('post', '/api/countries/{code}/region-notes/{noteId}/retraction');
  const { noteId, country, region, outcome, dated, summary, source, waits, endAskedReason } = note;
  const params = { path: { code: country, noteId } };
  const name = `${region === null ? t('event.whole-country') : regionName(region)}, ${format.day(dated)}: ${t(`note.${outcome}`)}`;
  return (
    <Paper withBorder p="sm" component="li">
      <Text fw={600}>{name}</Text>
      <Text dir="auto">{summary}</Text>
      <Text size="sm">
        {source} · {t('note.number', { number: noteId })}
      </Text>
      {waits && <SecondAnalyst name={name} sent={confirm} onAgree={() => confirm.mutate({ params })} />}
      {endAskedReason !== null && <EndAsked name={name} reason={endAskedReason} sent={keep} onKeep={() => keep.mutate({ params })} />}
      {isRetracting ? (
        <TextForm
          name={`retract note ${noteId}`}
          label={t('note.retract-why')}
          action={t('note.retract')}
          pointer="#/reason"
          minLength={10}
          send={(reason) => retract.mutateAsync({ params, body: { reason } })}
          onDone={() => setRetracting(false)}
        />
      ) : (
        <Button mt="xs" size="xs" variant="default" aria-label={`${t('note.retract')}: ${name}`} onClick={() => setRetracting(true)}>
          {t('note.retract')}
        </Button>
      )}
    </Paper>
  );
}

/** What analysts have written on a country: whoever answers a warning reads it first, and a mistake is taken back. */
export function RecordedNotes({ code }: { readonly code: string }) {
  const { t } = useTranslation('analyst');
  const notes = api.useQuery('get', '/api/countries/{code}/region-notes', { params: { path: { code } } });
  return (
    <Loaded query={notes}>
      {({ items }) =>
        items.length > 0 && (
          <Stack component="ul" aria-label={t('note.earlier')} p={0} gap="xs" style={{ listStyle: 'none' }}>
            {items.map((note) => (
              <RecordedNote key={note.noteId} note={note} />
            ))}
          </Stack>
        )
      }
    </Loaded>
  );
}
