import { Alert, Button, Group, NativeSelect, Stack, Text, Textarea, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useAsRead } from '../../shared/ui/last-read.js';
import { useFormat } from '../../shared/ui/format.js';
import { useKept } from '../../shared/ui/form-state.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { RegionSelect } from '../../shared/ui/region-select.js';
import { RecordedNotes } from './recorded-notes.js';

type Note = components['schemas']['RegionNoteDto'];
type Warnings = readonly components['schemas']['RegionWarningView'][];

const EMPTY = { region: '', outcome: 'favourable', dated: '', summary: '', source: '' };

/** An analyst's word on a place and the way there (EV-06): it joins the documents of every return that leads there. */
export function RegionNote({ code, warnings }: { readonly code: string; readonly warnings: Warnings }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const regionName = useRegionName();
  const [isOpen, setOpen] = useState(false);
  const [typed, keep, forget] = useKept(`note ${code}`, EMPTY);
  const notes = api.useQuery('get', '/api/countries/{code}/region-notes', { params: { path: { code } } });
  const read = useAsRead(`note ${code}`, isOpen ? notes.data?.warningsEntered : undefined);
  const record = api.useMutation('post', '/api/countries/{code}/region-notes', {
    onError: async (error) => {
      if (slugOf(error) === 'revision-changed') read.set((await notes.refetch()).data?.warningsEntered);
    },
  });
  const send = async (): Promise<void> => {
    const { region, ...note } = typed;
    const body = { ...note, warningsSeen: read.get() ?? 0, ...(region === '' ? {} : { region }) } as Note;
    await record.mutateAsync({ params: { path: { code } }, body });
    read.set(undefined);
    forget();
    setOpen(false);
  };
  const cancel = (): void => {
    // What was typed is kept, and with it what had been read by then.
    if (typed === EMPTY) read.set(undefined);
    setOpen(false);
  };
  const field = (name: keyof typeof EMPTY) => ({
    label: t(`note.${name}`),
    value: typed[name],
    error: fieldError(record.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <section aria-labelledby="note">
      <Title order={2} id="note" mb="xs">
        {t('note')}
      </Title>
      <Text mb="xs">{t('note.explained')}</Text>
      {warnings.map(({ region, dated }, index) => (
        <Text key={index} mb="xs" fw={600}>
          {t('note.warned', { region: region === null ? t('event.whole-country') : regionName(region), day: format.day(dated) })}
        </Text>
      ))}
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
            send().catch(() => undefined); // shown in the summary
          }}
        >
          <Stack maw={560}>
            <RegionSelect
              {...field('region')}
              country={code}
              unknown={t('event.whole-country')}
              none=""
              onChange={(region) => keep({ ...typed, region })}
            />
            <NativeSelect
              {...field('outcome')}
              data={[
                { value: 'favourable', label: t('note.favourable') },
                { value: 'adverse', label: t('note.adverse') },
              ]}
            />
            {typed.outcome === 'adverse' && <Text role="status">{t('note.holds-all')}</Text>}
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
