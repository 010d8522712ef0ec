import { Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { Loaded } from '../../shared/ui/loading.js';
import { NoteList } from '../notes/note-list.js';
import type { Note } from '../notes/note-list.js';

function Part({ title, notes }: { readonly title: string; readonly notes: readonly Note[] }) {
  if (notes.length === 0) return null;
  return (
    <Stack component="section" aria-label={title} gap="xs">
      <Text fw={600}>{title}</Text>
      <NoteList notes={notes} />
    </Stack>
  );
}

/** Shows before a transfer which notes will be transferred and which stay. */
export function TransferredNotes({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('case');
  const params = { path: { caseRef } };
  const notes = api.useQuery('get', '/api/returns/{caseRef}/notes', { params }, { gcTime: 0 });
  return (
    <>
      <Text size="sm">{t('hand-over.also-stays')}</Text>
      <Loaded query={notes}>
        {({ items }) => (
          <>
            <Part title={t('hand-over.stays')} notes={items.filter(({ kind }) => kind !== 'handover')} />
            <Part title={t('hand-over.goes')} notes={items.filter(({ kind }) => kind === 'handover')} />
          </>
        )}
      </Loaded>
    </>
  );
}
