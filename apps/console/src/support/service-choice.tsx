import { Alert, Button, Group, NativeSelect, TextInput, Title } from '@mantine/core';
import { SERVICES } from '@safeguard/vocabulary/services';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../api/client.js';
import type { components } from '../api/schema.js';
import { useMe } from '../app/person.js';
import { isAuthority } from '../officer/worklist-filter.js';
import { fieldError } from '../refusals/refusal.js';
import { ProblemNotice } from '../ui/problem-notice.js';
import type { PlannedReturn } from '../case/planned-return.js';

type Choice = components['schemas']['ServiceChoiceDto'];

const CHOICES = ['accepted', 'declined-after-counselling', 'undecided'] as const;
/** Her yes alone asks partners for it. */
const FAMILY_TRACING: Choice['service'] = 'SV-15';
const ALL = Object.keys(SERVICES) as readonly Choice['service'][];

/**
 * Support is offered, not imposed: what the person wants of it is recorded service by service. A counsellor, who is not told what this
 * person needs, finds all there are.
 */
export default function ServiceChoice({ planned: { caseRef, revision, support } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['support', 'terms']);
  const services = support ? [...new Set([...support.required, FAMILY_TRACING])] : ALL;
  const [service, setService] = useState(services[0]);
  const [choice, setChoice] = useState<Choice['choice']>('accepted');
  const [document, setDocument] = useState('');
  const record = api.useMutation('post', '/api/returns/{caseRef}/service-choices');
  const startsTracing = choice === 'accepted' && service === FAMILY_TRACING;
  /** An authority does not vouch by itself for what spares it a confirmation, or sends somebody to her family. */
  const needsDocument = isAuthority(useMe().roles) && (choice === 'declined-after-counselling' || startsTracing);
  const said = record.variables?.body;
  const isKeptOpen = said?.choice === 'declined-after-counselling' && support?.uncovered.includes(said.service) === true;
  if (service === undefined) return null;
  return (
    <form
      aria-labelledby="choice"
      onSubmit={(event) => {
        event.preventDefault();
        record.mutate({
          params: { path: { caseRef }, header: { 'If-Match': `"${revision}"` } },
          body: { service, choice, ...(needsDocument ? { document } : {}) },
        });
      }}
    >
      <Title order={3} id="choice" mb="xs">
        {t('choice.title')}
      </Title>
      <Group align="flex-end">
        <NativeSelect
          label={t('choice.service')}
          value={service}
          data={services.map((value) => ({ value, label: t(`terms:${value}`) }))}
          onChange={({ currentTarget }) => setService(currentTarget.value as typeof service)}
        />
        <NativeSelect
          label={t('choice.choice')}
          value={choice}
          data={CHOICES.map((value) => ({ value, label: t(`choice.${value}`) }))}
          onChange={({ currentTarget }) => setChoice(currentTarget.value as typeof choice)}
        />
        {needsDocument && (
          <TextInput
            label={t('choice.document')}
            required
            maxLength={200}
            value={document}
            error={fieldError(record.error, '#/document')}
            onChange={({ currentTarget }) => setDocument(currentTarget.value)}
          />
        )}
        <Button type="submit" variant="default" loading={record.isPending}>
          {t('choice.save')}
        </Button>
      </Group>
      {startsTracing && (
        <Alert color="yellow" mt="xs">
          {t('choice.tracing')}
        </Alert>
      )}
      {record.isSuccess && (
        <Alert color="green" role="status" mt="xs">
          {t('choice.done')} {isKeptOpen && t('choice.kept-open')}
        </Alert>
      )}
      {record.error !== null && <ProblemNotice error={record.error} isWrite />}
    </form>
  );
}
