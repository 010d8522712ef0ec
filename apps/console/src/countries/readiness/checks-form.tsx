import { Alert, Button, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { checksOf, lacksTreaty, UNANSWERED, withNothingFound } from './answers.js';
import type { Answers } from './answers.js';
import { CheckField } from './check-field.js';
import type { Destination } from './destination.js';

const EMPTY: { readonly source: string; readonly answers: Answers } = { source: '', answers: {} };

interface Props {
  readonly destinations: readonly Destination[];
  readonly titleOrder?: 2 | 3;
  readonly onCancel: () => void;
  readonly onDone: (countries: readonly string[], waitingImportId: string | null) => void;
}

/** A form that records the five readiness checks for one or more destinations. */
export function ChecksForm({ destinations, titleOrder = 2, onCancel, onDone }: Props) {
  const { t } = useTranslation(['readiness', 'analyst']);
  const format = useFormat();
  const countries = destinations.map(({ country }) => country);
  // The draft is stored per selection of countries, so that answers about one country never reappear for another.
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft(`checks ${countries.toSorted().join()}`, EMPTY);
  const { source, answers } = draft;
  const [isSubmitted, setSubmitted] = useState(false);
  const record = api.useMutation('post', '/api/readiness/checks', sendsDraft);
  const checks = checksOf(answers, source, Math.max(...destinations.map(({ missingTreaties }) => missingTreaties ?? 0)));
  const isEmpty = Object.keys(checks).length === 0;
  const send = async (): Promise<void> => {
    setSubmitted(true);
    if (isEmpty || lacksTreaty(answers.treaties ?? UNANSWERED)) return;
    const { waitingImportId } = await record.mutateAsync({ body: { countries, ...checks } });
    clearDraft();
    onDone(countries, waitingImportId);
  };
  return (
    <CheckedForm
      error={record.error}
      aria-label={t('record')}
      onSubmit={() => {
        send().catch(() => undefined); // The error summary shows the failure.
      }}
    >
      <Stack maw={760}>
        <Text size="lg" fw={600}>
          {countries.map(format.country).join(comma())}
        </Text>
        <Text>
          {t('record.explained')} {countries.length > 1 && t('record.many')}
        </Text>
        <TextInput
          label={t('source.common')}
          description={t('source.explained')}
          minLength={3}
          maxLength={300}
          dir="auto"
          value={source}
          onChange={({ currentTarget }) => saveDraft({ ...draft, source: currentTarget.value })}
        />
        <Button variant="default" w="fit-content" onClick={() => saveDraft({ ...draft, answers: withNothingFound(answers) })}>
          {t('answer.nothing-found')}
        </Button>
        {destinations[0]?.checks.map(({ check }) => (
          <CheckField
            key={check}
            check={check}
            destinations={destinations}
            answer={answers[check] ?? UNANSWERED}
            titleOrder={titleOrder}
            hasCommonSource={source.trim() !== ''}
            isSubmitted={isSubmitted}
            sourceError={fieldError(record.error, `#/${check}/source`)}
            onChange={(answer) => saveDraft({ ...draft, answers: { ...answers, [check]: answer } })}
          />
        ))}
        {isSubmitted && isEmpty && <Alert color="red">{t('record.empty')}</Alert>}
        <FormButtons
          submit={t('record')}
          cancel={t('analyst:cancel')}
          isPending={record.isPending}
          onCancel={() => {
            clearDraft();
            onCancel();
          }}
        />
      </Stack>
    </CheckedForm>
  );
}
