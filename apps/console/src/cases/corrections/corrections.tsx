import { Button, Group, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { useMe } from '../../shared/app/person.js';
import { useFacts } from '../../shared/facts/facts.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { TextList } from '../../shared/ui/text-list.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { SuspensionWarning } from '../case/suspension-warning.js';

type Entry = components['schemas']['CorrectableEntryView'];

/** Formats an entry, for example "Threats received: Yes (before: No)". */
function useEntryText(): (entry: Pick<Entry, 'fact' | 'entered' | 'previous'>) => string {
  const { t } = useTranslation('corrections');
  const { nameOf, answerOf } = useFacts();
  const textOf = (value: unknown): string =>
    [value ?? 'unknown']
      .flat()
      .map((one: unknown) => (typeof one === 'string' ? answerOf(one) : '…'))
      .join(comma());
  return ({ fact, entered, previous }) => t('entry', { fact: nameOf(fact), entered: textOf(entered), previous: textOf(previous) });
}

function CorrectableEntry({ planned: { caseRef, revision }, entry }: { readonly planned: PlannedReturn; readonly entry: Entry }) {
  const { t } = useTranslation('corrections');
  const text = useEntryText()(entry);
  const [asksReason, setAsksReason] = useState(false);
  const revise = api.useMutation('patch', '/api/returns/{caseRef}');
  const params = { path: { caseRef }, version: revision };
  const body = { enteredInError: [entry.fact] };
  return (
    <Stack gap="xs">
      <Group justify="space-between" wrap="nowrap">
        <Text size="sm">{text}</Text>
        <Button
          size="xs"
          variant="default"
          flex="none"
          aria-label={`${t('mark')}: ${text}`}
          loading={revise.isPending}
          onClick={() => (entry.needsSeniorOfficer ? setAsksReason(!asksReason) : revise.mutate({ params, body }))}
        >
          {t('mark')}
        </Button>
      </Group>
      {asksReason ? (
        <ApiForm
          method="patch"
          path="/api/returns/{caseRef}"
          params={{ caseRef }}
          fields={reasonsField('act.reasons', t('reason'))}
          submit={t('restore')}
          name={entry.fact}
          revision={revision}
          fixed={body}
        />
      ) : (
        revise.error !== null && <ProblemNotice error={revise.error} isWrite />
      )}
    </Stack>
  );
}

/** Lists the answers that can be marked as entered in error, and the answers already marked, with their old and new values. */
export default function Corrections({ planned }: { readonly planned: PlannedReturn }) {
  const mayCorrectAny = useMe().may('correct-entry');
  const { t } = useTranslation('corrections');
  const format = useFormat();
  const textOf = useEntryText();
  const { data } = api.useQuery('get', '/api/returns/{caseRef}/corrections', { params: { path: { caseRef: planned.caseRef } } });
  if (data === undefined || data.correctable.length + data.corrected.length === 0) return null;
  const correctable = data.correctable.filter(({ needsSeniorOfficer }) => mayCorrectAny || !needsSeniorOfficer);
  return (
    <Stack component="section" aria-labelledby="corrections" gap="xs">
      <Title order={2} id="corrections">
        {t('title')}
      </Title>
      <Text size="sm">{t('explained')}</Text>
      <TextList
        size="sm"
        items={data.corrected.map((entry) => t('corrected', { entry: textOf(entry), at: format.time(entry.correctedAt) }))}
      />
      {correctable.length > 0 && (
        <details>
          <summary>{t('choose')}</summary>
          <Stack gap="xs" mt="xs">
            <SuspensionWarning planned={planned} />
            {correctable.map((entry) => (
              <CorrectableEntry key={entry.fact} planned={planned} entry={entry} />
            ))}
          </Stack>
        </details>
      )}
    </Stack>
  );
}
