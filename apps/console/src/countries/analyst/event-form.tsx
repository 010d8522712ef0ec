import { Anchor, Button, Group, NativeSelect, Paper, Stack, TextInput } from '@mantine/core';
import type { UseQueryResult } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useLastRead } from '../../shared/ui/last-read.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { RegionSelect } from '../../shared/ui/region-fields.js';
import { ChangeImpact } from '../world/change-impact.js';

type Event = components['schemas']['CountryEventDto'];
export type Entered = components['schemas']['EnteredEventView'] & Pick<Event, 'flag' | 'value'>;

const FLAGS = ['crisisEvent', 'regionAffected', 'nonReturnAdvisory', 'returnsSuspended'] as const satisfies readonly Event['flag'][];
const VALUES = ['yes', 'unknown', 'no'] as const satisfies readonly Event['value'][];
const EMPTY = { region: '', flag: 'crisisEvent', value: 'yes', source: '', from: '', until: '' };

interface Props {
  readonly country: string;
  /** The list beside the form. */
  readonly events: UseQueryResult<components['schemas']['CountryEventListView'], unknown>;
  readonly onDone: (entered: Entered) => void;
  readonly onCancel: () => void;
}

export function EventForm({ country, events, onDone, onCancel }: Props) {
  const { t } = useTranslation(['analyst', 'terms']);
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft(`event ${country}`, EMPTY);
  const read = useLastRead(`event ${country}`, events.data?.warningsEntered);
  const record = api.useMutation('post', '/api/country-events', {
    ...sendsDraft,
    onError: async (error) => {
      if (slugOf(error) === 'revision-changed') read.set((await events.refetch()).data?.warningsEntered);
    },
  });
  const preview = api.useMutation('post', '/api/country-events/preview');
  const { region: typedRegion, until, ...required } = draft;
  const body = {
    country,
    ...required,
    ...(typedRegion === '' ? {} : { region: typedRegion }),
    ...(until === '' ? {} : { until }),
  } as Event;
  // Show the preview only while the form's values are unchanged since the preview.
  const isPreviewed = JSON.stringify(preview.variables?.body) === JSON.stringify(body);
  const send = async (): Promise<void> => {
    const entered = await record.mutateAsync({ body: { ...body, warningsSeen: read.get()?.[country] ?? 0 } });
    read.set(undefined);
    clearDraft();
    onDone({ ...body, ...entered });
  };
  const cancel = (): void => {
    // Reset the record of what the user has read only if there is no draft. A draft is kept together with that record.
    if (draft === EMPTY) read.set(undefined);
    onCancel();
  };
  const field = (name: keyof typeof EMPTY) => ({
    label: t(`event.${name}`),
    value: draft[name],
    error: fieldError(record.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <Paper withBorder p="md">
      <CheckedForm aria-label={t('enter')} error={record.error} onSubmit={() => void send().catch(() => undefined)}>
        <Stack maw={480}>
          <RegionSelect
            {...field('region')}
            country={country}
            unknown={t('event.whole-country')}
            none=""
            onChange={(region) => saveDraft({ ...draft, region })}
          />
          <NativeSelect {...field('flag')} data={FLAGS.map((value) => ({ value, label: t(`terms:flag.${value}`) }))} />
          <NativeSelect {...field('value')} data={VALUES.map((value) => ({ value, label: t(`value.${value}`) }))} />
          <TextInput {...field('source')} description={t('event.source-explained')} required minLength={3} maxLength={300} />
          <TextInput {...field('from')} type="date" required />
          <TextInput {...field('until')} type="date" />
          <div role="status">{isPreviewed && preview.data !== undefined && <ChangeImpact impact={preview.data} />}</div>
          {isPreviewed && preview.error !== null && <ProblemNotice error={preview.error} />}
          {slugOf(record.error) === 'revision-changed' && <Anchor href="#regions">{t('event.read-notes')}</Anchor>}
          <Group>
            <Button type="submit" loading={record.isPending}>
              {t('enter')}
            </Button>
            <Button
              variant="default"
              loading={preview.isPending}
              onClick={({ currentTarget }) => {
                if (currentTarget.form?.reportValidity() === true) preview.mutate({ body });
              }}
            >
              {t('event.preview')}
            </Button>
            <Button variant="default" onClick={cancel}>
              {t('cancel')}
            </Button>
          </Group>
        </Stack>
      </CheckedForm>
    </Paper>
  );
}
