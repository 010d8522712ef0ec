import { Button, Group, NativeSelect, Paper, Stack, Text, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { useFacts } from '../../shared/facts/facts.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useFormat } from '../../shared/ui/format.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { Loaded } from '../../shared/ui/loading.js';
import { RegionSelect } from './region-fields.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { NotInForce } from './not-in-force.js';
import type { Timed } from './not-in-force.js';
import { PendingEndRequest, SecondAnalyst } from './second-analyst.js';

type Override = components['schemas']['OpenOverrideView'];

const DIMENSIONS = ['D1', 'D2', 'D3', 'D4', 'D5', 'D6', 'D7', 'D8', 'D9', 'D10'] as const;
const LEVELS = ['low', 'moderate', 'high', 'extreme'] as const;
const EMPTY = { region: '', effect: 'raise', dimension: 'D1', level: 'high', source: '', from: '', until: '', noteId: '' };

/** Shows one active or pending override, which a second analyst can confirm or which can be ended. */
function OverrideCard({ code, override }: { readonly code: string; readonly override: Override }) {
  const { t } = useTranslation(['analyst', 'terms']);
  const format = useFormat();
  const { nameOf, answerOf } = useFacts();
  const regionName = useRegionName();
  const [isEnding, setEnding] = useState(false);
  const confirm = api.useMutation('post', '/api/countries/{code}/region-overrides/{overrideId}/confirmation');
  const keep = api.useMutation('post', '/api/countries/{code}/region-overrides/{overrideId}/keeping');
  const { overrideId, region, dimension, effect, level, source, from, until, confirmedBy, isIdle, endAskedReason } = override;
  const params = { path: { code, overrideId } };
  const name = `${regionName(region)}: ${nameOf(dimension)}`;
  const waits = effect === 'lower' && confirmedBy === null && !isIdle;
  return (
    <Paper withBorder p="sm" component="li">
      <Text fw={600}>{name}</Text>
      <Text size="sm">
        {answerOf(level)} · {format.day(from)}
        {until !== null && ` – ${format.day(until)}`} · {source}
      </Text>
      {isIdle && (
        <Text size="sm" fw={600}>
          {t('override.idle')}
        </Text>
      )}
      {waits && <SecondAnalyst name={name} sent={confirm} onAgree={() => confirm.mutate({ params })} />}
      {endAskedReason !== null && (
        <PendingEndRequest name={name} reason={endAskedReason} sent={keep} onKeep={() => keep.mutate({ params })} />
      )}
      {isEnding ? (
        <ApiForm
          method="post"
          path="/api/countries/{code}/region-overrides/{overrideId}/end"
          params={params.path}
          fields={reasonsField('reason', t('end.why'), { min: 10 })}
          submit={t('end')}
        />
      ) : (
        <Group mt="xs">
          <Button size="xs" variant="default" aria-label={`${t('end')}: ${name}`} onClick={() => setEnding(true)}>
            {t('end')}
          </Button>
        </Group>
      )}
    </Paper>
  );
}

function OverrideForm({ code, onDone }: { readonly code: string; readonly onDone: (entered?: Timed) => void }) {
  const { t } = useTranslation(['analyst', 'terms']);
  const { nameOf } = useFacts();
  const [draft, keep, clearDraft] = useDraft(`override ${code}`, EMPTY);
  const enter = api.useMutation('post', '/api/countries/{code}/region-overrides');
  const send = async (): Promise<void> => {
    const filled = Object.fromEntries(Object.entries(draft).filter(([, value]) => value !== ''));
    const entered = await enter.mutateAsync({ params: { path: { code } }, body: filled as components['schemas']['RegionOverrideDto'] });
    clearDraft();
    onDone(entered);
  };
  const field = (name: keyof typeof EMPTY) => ({
    label: t(`override.${name}`),
    value: draft[name],
    error: fieldError(enter.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm
      error={enter.error}
      aria-labelledby="override"
      onSubmit={() => {
        send().catch(() => undefined); // The error summary shows the failure.
      }}
    >
      <Stack maw={560}>
        <RegionSelect {...field('region')} country={code} unknown="" none="" required onChange={(region) => keep({ ...draft, region })} />
        <NativeSelect
          {...field('effect')}
          data={[
            { value: 'raise', label: t('override.raise') },
            { value: 'lower', label: t('override.lower') },
          ]}
        />
        {draft.effect === 'raise' && (
          <NativeSelect {...field('dimension')} data={DIMENSIONS.map((value) => ({ value, label: nameOf(value) }))} />
        )}
        <NativeSelect {...field('level')} data={LEVELS.map((value) => ({ value, label: t(`terms:level.${value}`) }))} />
        <TextInput {...field('source')} required minLength={3} maxLength={300} />
        <TextInput {...field('from')} type="date" required />
        <TextInput {...field('until')} type="date" />
        {draft.effect === 'lower' && <TextInput {...field('noteId')} description={t('override.noteId-explained')} required />}
        <Group>
          <Button type="submit" loading={enter.isPending}>
            {t('override.enter')}
          </Button>
          <Button variant="default" onClick={() => onDone()}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}

/** Lets an analyst override the figures for a region. A higher risk applies at once, and a lower one only after a second analyst agrees. */
export function RegionOverrides({ code }: { readonly code: string }) {
  const { t } = useTranslation('analyst');
  const [isOpen, setOpen] = useState(false);
  const [entered, setEntered] = useState<Timed>();
  const found = api.useQuery('get', '/api/countries/{code}/region-overrides', { params: { path: { code } } });
  return (
    <section aria-labelledby="override">
      <Title order={3} id="override" mb="xs">
        {t('override')}
      </Title>
      <Text mb="xs">{t('override.explained')}</Text>
      <Loaded query={found}>
        {({ items }) => (
          <Stack component="ul" gap="xs" p={0} m={0} mb="xs" style={{ listStyle: 'none' }}>
            {items.map((override) => (
              <OverrideCard key={override.overrideId} code={code} override={override} />
            ))}
          </Stack>
        )}
      </Loaded>
      {entered !== undefined && <NotInForce entered={entered} />}
      {isOpen ? (
        <OverrideForm
          code={code}
          onDone={(override) => {
            setEntered(override);
            setOpen(false);
          }}
        />
      ) : (
        <Button variant="default" onClick={() => setOpen(true)}>
          {t('override.enter')}
        </Button>
      )}
    </section>
  );
}
