import { Alert, Button, NativeSelect, Stack } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Entry } from './entry-card.js';
import { EntryForm } from './entry-form.js';
import type { Found } from './found.js';

const OPENING_LENGTH = 80;

interface Props {
  readonly country: string;
  readonly passage: Found;
  readonly entries: readonly Entry[];
}

/** Makes a passage the source of a new entry, or adds it to the sources of an existing one. */
export function AddPassage({ country, passage, entries }: Props) {
  const { t } = useTranslation(['information', 'terms']);
  const [isOpen, setOpen] = useState(false);
  const [entryId, setEntryId] = useState('');
  const isInBrief = entries.some(({ sources }) => sources.some(({ passageId }) => passageId === passage.id));
  const close = (): void => setOpen(false);
  if (!isOpen)
    return (
      <>
        {isInBrief && (
          <Alert color="green" role="status" p="xs">
            {t('passage.in-brief')}
          </Alert>
        )}
        <Button
          size="xs"
          variant="default"
          w="fit-content"
          aria-label={`${t('passage.add')}: ${passage.label}`}
          onClick={() => setOpen(true)}
        >
          {t('passage.add')}
        </Button>
      </>
    );
  return (
    <Stack maw={760}>
      {entries.length > 0 && (
        <NativeSelect
          label={t('passage.add-to')}
          value={entryId}
          data={[
            { value: '', label: t('entry.new') },
            ...entries.map((entry) => ({
              value: entry.entryId,
              label: `${t(`terms:topic.${entry.topic}`)}: ${entry.text.slice(0, OPENING_LENGTH)}`,
            })),
          ]}
          onChange={({ currentTarget }) => setEntryId(currentTarget.value)}
        />
      )}
      <EntryForm
        country={country}
        entry={entries.find((entry) => entry.entryId === entryId)}
        passage={passage}
        onDone={close}
        onCancel={close}
      />
    </Stack>
  );
}
