import { Anchor, Button, Group, NativeSelect, Paper, Stack, TextInput } from '@mantine/core';
import type { UseQueryResult } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { slugOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useAsRead } from '../../shared/ui/last-read.js';
import { useCountries } from '../../shared/ui/countries.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { RegionSelect } from '../../shared/ui/region-select.js';
import { ChangeImpact } from '../world/change-impact.js';

type Event = components['schemas']['CountryEventDto'];
export type Entered = components['schemas']['EnteredEventView'] & Pick<Event, 'flag' | 'value'>;

const FLAGS = ['crisisEvent', 'regionAffected', 'nonReturnAdvisory', 'returnsSuspended'] as const satisfies readonly Event['flag'][];
const VALUES = ['yes', 'unknown', 'no'] as const satisfies readonly Event['value'][];
const EMPTY = { country: '', region: '', flag: 'crisisEvent', value: 'yes', source: '', from: '', until: '' };

interface Props {
  /** The list beside the form. */
  readonly events: UseQueryResult<components['schemas']['CountryEventListView'], unknown>;
  readonly onDone: (entered: Entered) => void;
  readonly onCancel: () => void;
}

export function EventForm({ events, onDone, onCancel }: Props) {
  const { t } = useTranslation(['analyst', 'terms']);
  const countries = useCountries();
  const [typed, keep, forget] = useKept('new event', EMPTY);
  const read = useAsRead('new event', events.data?.warningsEntered);
  const record = api.useMutation('post', '/api/country-events', {
    onError: async (error) => {
      if (slugOf(error) === 'revision-changed') read.set((await events.refetch()).data?.warningsEntered);
    },
  });
  const preview = api.useMutation('post', '/api/country-events/preview');
  const { region: typedRegion, until, ...required } = typed;
  const body = { ...required, ...(typedRegion === '' ? {} : { region: typedRegion }), ...(until === '' ? {} : { until }) } as Event;
  // A preview is shown only while the form still holds what was previewed.
  const isPreviewed = JSON.stringify(preview.variables?.body) === JSON.stringify(body);
  const send = async (): Promise<void> => {
    const entered = await record.mutateAsync({ body: { ...body, warningsSeen: read.get()?.[body.country] ?? 0 } });
    read.set(undefined);
    forget();
    onDone({ ...body, ...entered });
  };
  const cancel = (): void => {
    // What was typed is kept, and with it what had been read by then.
    if (typed === EMPTY) read.set(undefined);
    onCancel();
  };
  const field = (name: keyof typeof EMPTY) => ({
    label: t(`event.${name}`),
    value: typed[name],
    error: fieldError(record.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <Paper withBorder p="md">
      <form
        aria-label={t('enter')}
        onSubmit={(event) => {
          event.preventDefault();
          send().catch(() => undefined); // shown below
        }}
      >
        <Stack maw={480}>
          <NativeSelect
            {...field('country')}
            required
            onChange={({ currentTarget }) => keep({ ...typed, country: currentTarget.value, region: '' })}
            data={['', ...countries]}
          />
          <RegionSelect
            {...field('region')}
            country={typed.country}
            unknown={t('event.whole-country')}
            none=""
            onChange={(region) => keep({ ...typed, region })}
          />
          <NativeSelect {...field('flag')} data={FLAGS.map((value) => ({ value, label: t(`terms:flag.${value}`) }))} />
          <NativeSelect {...field('value')} data={VALUES.map((value) => ({ value, label: t(`value.${value}`) }))} />
          <TextInput {...field('source')} required minLength={3} maxLength={300} />
          <TextInput {...field('from')} type="date" required />
          <TextInput {...field('until')} type="date" />
          <div role="status">{isPreviewed && preview.data !== undefined && <ChangeImpact impact={preview.data} />}</div>
          {isPreviewed && preview.error !== null && <ProblemNotice error={preview.error} />}
          {record.error !== null && <ProblemNotice error={record.error} isWrite />}
          {slugOf(record.error) === 'revision-changed' && (
            <Anchor component={Link} href={`/countries/${record.variables?.body.country ?? ''}`}>
              {t('event.read-notes')}
            </Anchor>
          )}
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
      </form>
    </Paper>
  );
}
