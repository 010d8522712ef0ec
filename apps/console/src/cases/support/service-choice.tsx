import { Alert, Button, Group, NativeSelect, TextInput } from '@mantine/core';
import { FAMILY_TRACING, SERVICES } from '@safeguard/vocabulary/services';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useMe } from '../../shared/app/person.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { speaksForPerson } from '../../shared/app/roles.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { BEFORE_DEPARTURE } from '../case/planned-return.js';
import type { PlannedReturn } from '../case/planned-return.js';

type Choice = components['schemas']['ServiceChoiceDto'];

const CHOICES = ['accepted', 'declined-after-counselling', 'undecided'] as const;
const ALL = Object.keys(SERVICES) as readonly Choice['service'][];

/**
 * Records the person's choice for each service, because support is offered and never imposed. A counsellor is not told the person's needs,
 * and so sees all services. After departure, or if the return is cancelled, the person can still refuse family tracing.
 */
export default function ServiceChoice({ planned: { caseRef, revision, state, support } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['support', 'terms']);
  const isPlanned = BEFORE_DEPARTURE.has(state);
  const offered = support ? [...new Set([...support.required, FAMILY_TRACING] as const)] : ALL;
  const services = isPlanned ? offered : ([FAMILY_TRACING] as const);
  const choices = CHOICES.filter((each) => isPlanned || each !== 'accepted');
  const [pickedService, setService] = useState(services[0]);
  const [pickedChoice, setChoice] = useState<Choice['choice']>('accepted');
  const service = services.find((each) => each === pickedService) ?? services[0];
  const choice = choices.includes(pickedChoice) ? pickedChoice : 'declined-after-counselling';
  const [document, setDocument] = useState('');
  const record = api.useMutation('post', '/api/returns/{caseRef}/service-choices', { meta: { takesAnyRevision: true } });
  const isTracing = service === FAMILY_TRACING;
  /**
   * An authority needs a document for a choice that removes the need for a partner's confirmation, or that sends somebody to the person's
   * family.
   */
  const needsDocument = !speaksForPerson(useMe()) && choice === (isTracing ? 'accepted' : 'declined-after-counselling');
  const submitted = record.variables?.body;
  const endedTracing = submitted?.service === FAMILY_TRACING && submitted.choice !== 'accepted';
  const isKeptOpen = submitted?.choice === 'declined-after-counselling' && support?.uncovered.includes(submitted.service) === true;
  if (service === undefined) return null;
  return (
    <CheckedForm
      className="card"
      aria-labelledby="choice"
      error={record.error}
      onSubmit={() =>
        record.mutate({
          params: { path: { caseRef }, version: revision },
          body: { service, choice, ...(needsDocument ? { document } : {}) },
        })
      }
    >
      <div className="card-head">
        <h2 id="choice">{t('choice.title')}</h2>
      </div>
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
          data={choices.map((value) => ({ value, label: t(`choice.${value}`) }))}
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
      {isTracing && choice === 'accepted' && <Alert color="yellow">{t('choice.tracing')}</Alert>}
      {record.isSuccess && (
        <Confirmation>
          {t('choice.done')} {endedTracing ? t('choice.no-tracing') : isKeptOpen && t('choice.kept-open')}
        </Confirmation>
      )}
    </CheckedForm>
  );
}
