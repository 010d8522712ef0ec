import { Alert, Button, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import { useLastRead } from '../../shared/ui/last-read.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { optionsOf, today } from '../../shared/form/fields.js';
import { RegionSelect } from '../../shared/ui/region-fields.js';
import { RecordedNotes } from './recorded-notes.js';

/** Records an analyst's assessment of a region and its route (EV-06). It is added to the evidence of every return to that region. */
export function RegionNote({ code }: { readonly code: string }) {
  const { t } = useTranslation('analyst');
  const [isOpen, setOpen] = useState(false);
  const [recorded, setRecorded] = useState<{ readonly noteId: string; readonly stands: boolean }>();
  const notes = api.useQuery('get', '/api/countries/{code}/region-notes', { params: { path: { code } } });
  const read = useLastRead(`note ${code}`, isOpen ? notes.data?.warningsEntered : undefined);
  const close = (): void => {
    read.set(undefined);
    setOpen(false);
  };
  const outcomes = optionsOf(['favourable', 'adverse'], (outcome) => t(`note.${outcome}`));
  return (
    <section aria-labelledby="note">
      <Title order={3} id="note" mb="xs">
        {t('note')}
      </Title>
      <Text mb="xs">{t('note.explained')}</Text>
      {recorded !== undefined && (
        <Alert color="green" role="status" mb="xs">
          {t(recorded.stands ? 'note.done' : 'override.waits')} {t('note.number', { number: recorded.noteId })}
        </Alert>
      )}
      {isOpen ? (
        <ApiForm
          aria-label={t('note')}
          path="/api/countries/{code}/region-notes"
          params={{ code }}
          // Contains the name of the last-read value, so that both are stored together.
          draftName={`region note ${code}`}
          fields={[
            {
              name: 'region',
              kind: 'custom',
              label: t('note.region'),
              isOptional: true,
              render: (control) => <RegionSelect {...control} country={code} unknown={t('event.whole-country')} none="" />,
            },
            { name: 'outcome', kind: 'choice', label: t('note.outcome'), options: outcomes },
            { name: 'dated', kind: 'day', label: t('note.dated'), initial: today() },
            { name: 'summary', kind: 'reasons', label: t('note.summary') },
            { name: 'source', kind: 'line', label: t('note.source') },
          ]}
          toBody={(body) => ({ ...body, warningsSeen: read.get() ?? 0 })}
          submit={t('note.record')}
          onError={(error) => {
            if (slugOf(error) === 'revision-changed') void notes.refetch().then(({ data }) => read.set(data?.warningsEntered));
          }}
          onDone={(note) => {
            setRecorded(note);
            close();
          }}
          onCancel={close}
        >
          {({ outcome }) => outcome === 'adverse' && <Text role="status">{t('note.holds-all')}</Text>}
        </ApiForm>
      ) : (
        <Button variant="default" onClick={() => setOpen(true)}>
          {t('note.record')}
        </Button>
      )}
      <RecordedNotes code={code} />
    </section>
  );
}
