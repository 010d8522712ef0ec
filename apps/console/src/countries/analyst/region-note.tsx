import { Alert, Button, Group, NativeSelect, Stack, Text, Textarea, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useLastRead } from '../../shared/ui/last-read.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { RegionSelect } from './region-fields.js';
import { RecordedNotes } from './recorded-notes.js';

type Note = components['schemas']['RegionNoteDto'];

const EMPTY = { region: '', outcome: 'favourable', dated: '', summary: '', source: '' };

/** Records an analyst's assessment of a region and its route (EV-06). It is added to the evidence of every return to that region. */
export function RegionNote({ code }: { readonly code: string }) {
  const { t } = useTranslation('analyst');
  const [isOpen, setOpen] = useState(false);
  const [draft, saveDraft, clearDraft] = useDraft(`note ${code}`, EMPTY);
  const notes = api.useQuery('get', '/api/countries/{code}/region-notes', { params: { path: { code } } });
  const read = useLastRead(`note ${code}`, isOpen ? notes.data?.warningsEntered : undefined);
  const record = api.useMutation('post', '/api/countries/{code}/region-notes', {
    onError: async (error) => {
      if (slugOf(error) === 'revision-changed') read.set((await notes.refetch()).data?.warningsEntered);
    },
  });
  const send = async (): Promise<void> => {
    const { region, ...note } = draft;
    const body = { ...note, warningsSeen: read.get() ?? 0, ...(region === '' ? {} : { region }) } as Note;
    await record.mutateAsync({ params: { path: { code } }, body });
    read.set(undefined);
    clearDraft();
    setOpen(false);
  };
  const cancel = (): void => {
    // Reset the record of what the user has read only if there is no draft. A draft is kept together with that record.
    if (draft === EMPTY) read.set(undefined);
    setOpen(false);
  };
  const field = (name: keyof typeof EMPTY) => ({
    label: t(`note.${name}`),
    value: draft[name],
    error: fieldError(record.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <section aria-labelledby="note">
      <Title order={3} id="note" mb="xs">
        {t('note')}
      </Title>
      <Text mb="xs">{t('note.explained')}</Text>
      {record.isSuccess && (
        <Alert color="green" role="status" mb="xs">
          {t(record.data.stands ? 'note.done' : 'override.waits')} {t('note.number', { number: record.data.noteId })}
        </Alert>
      )}
      {isOpen ? (
        <CheckedForm
          error={record.error}
          aria-labelledby="note"
          onSubmit={() => {
            send().catch(() => undefined); // The error summary shows the failure.
          }}
        >
          <Stack maw={560}>
            <RegionSelect
              {...field('region')}
              country={code}
              unknown={t('event.whole-country')}
              none=""
              onChange={(region) => saveDraft({ ...draft, region })}
            />
            <NativeSelect
              {...field('outcome')}
              data={[
                { value: 'favourable', label: t('note.favourable') },
                { value: 'adverse', label: t('note.adverse') },
              ]}
            />
            {draft.outcome === 'adverse' && <Text role="status">{t('note.holds-all')}</Text>}
            <TextInput {...field('dated')} type="date" required />
            <Textarea {...field('summary')} autosize minRows={3} required minLength={20} maxLength={4_000} />
            <TextInput {...field('source')} required minLength={3} maxLength={300} />
            <Group>
              <Button type="submit" loading={record.isPending}>
                {t('note.record')}
              </Button>
              <Button variant="default" onClick={cancel}>
                {t('cancel')}
              </Button>
            </Group>
          </Stack>
        </CheckedForm>
      ) : (
        <Button variant="default" onClick={() => setOpen(true)}>
          {t('note.record')}
        </Button>
      )}
      <RecordedNotes code={code} />
    </section>
  );
}
