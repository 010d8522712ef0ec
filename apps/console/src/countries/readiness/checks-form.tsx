import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { useKept } from '../../shared/ui/form-state.js';
import { checksOf, lacksTreaty, UNANSWERED } from './answers.js';
import type { Answers } from './answers.js';
import { CheckField } from './check-field.js';
import type { Destination } from './destination.js';

interface Props {
  readonly destinations: readonly Destination[];
  readonly onDone: (countries: readonly string[]) => void;
}

/** The five checks for one or many destinations. */
export function ChecksForm({ destinations, onDone }: Props) {
  const { t } = useTranslation(['readiness', 'analyst']);
  const format = useFormat();
  const countries = destinations.map(({ country }) => country);
  // Kept per selection: answers about one country must never reappear for another.
  const [answers, keep, forget] = useKept<Answers>(`checks ${countries.toSorted().join()}`, {});
  const [isSubmitted, setSubmitted] = useState(false);
  const record = api.useMutation('post', '/api/readiness/checks');
  const checks = checksOf(answers, Math.max(...destinations.map(({ missingTreaties }) => missingTreaties ?? 0)));
  const isEmpty = Object.keys(checks).length === 0;
  const send = async (): Promise<void> => {
    setSubmitted(true);
    if (isEmpty || lacksTreaty(answers.treaties ?? UNANSWERED)) return;
    await record.mutateAsync({ body: { countries, ...checks } });
    forget();
    onDone(countries);
  };
  return (
    <CheckedForm
      error={record.error}
      aria-label={t('record')}
      onSubmit={() => {
        send().catch(() => undefined); // shown in the summary
      }}
    >
      <Stack maw={760}>
        <Text size="lg" fw={600}>
          {countries.map(format.country).join(comma())}
        </Text>
        <Text>
          {t('record.explained')} {countries.length > 1 && t('record.many')}
        </Text>
        {destinations[0]?.checks.map(({ check }) => (
          <CheckField
            key={check}
            check={check}
            destinations={destinations}
            answer={answers[check] ?? UNANSWERED}
            isSubmitted={isSubmitted}
            sourceError={fieldError(record.error, `#/${check}/source`)}
            onChange={(answer) => keep({ ...answers, [check]: answer })}
          />
        ))}
        {isSubmitted && isEmpty && <Alert color="red">{t('record.empty')}</Alert>}
        <Group>
          <Button type="submit" loading={record.isPending}>
            {t('record')}
          </Button>
          <Button component={Link} href="/readiness" variant="default" onClick={forget}>
            {t('analyst:cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}
