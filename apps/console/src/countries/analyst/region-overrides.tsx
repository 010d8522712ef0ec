import { Button, Group, NativeSelect, Paper, Stack, Text, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useFormat } from '../../shared/ui/format.js';
import { useKept } from '../../shared/ui/form-state.js';
import { Loaded } from '../../shared/ui/loading.js';
import { RegionSelect } from '../../shared/ui/region-select.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { TextForm } from '../../shared/ui/text-form.js';
import { NotInForce } from './not-in-force.js';
import type { Timed } from './not-in-force.js';
import { EndAsked, SecondAnalyst } from './second-analyst.js';

type Override = components['schemas']['OpenOverrideView'];

const DIMENSIONS = ['D1', 'D2', 'D3', 'D4', 'D5', 'D6', 'D7', 'D8', 'D9', 'D10'] as const;
const LEVELS = ['low', 'moderate', 'high', 'extreme'] as const;
const EMPTY = { region: '', effect: 'raise', dimension: 'D1', level: 'high', source: '', from: '', until: '', noteId: '' };

/** One judgement that stands or waits: agreed to by a second analyst, or ended. */
function Judgement({ code, override }: { readonly code: string; readonly override: Override }) {
  const { t } = useTranslation(['analyst', 'terms']);
  const format = useFormat();
  const { nameOf, answerOf } = useFacts();
  const regionName = useRegionName();
  const [isEnding, setEnding] = useState(false);
  const confirm = api.useMutation('post', '/api/countries/{code}/region-overrides/{overrideId}/confirmation');
  const keep = api.useMutation('post', '/api/countries/{code}/region-overrides/{overrideId}/keeping');
  const end = api.useMutation('post', '/api/countries/{code}/region-overrides/{overrideId}/end');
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
      {endAskedReason !== null && <EndAsked name={name} reason={endAskedReason} sent={keep} onKeep={() => keep.mutate({ params })} />}
      {isEnding ? (
        <TextForm
          name={`end override ${overrideId}`}
          label={t('end.why')}
          action={t('end')}
          pointer="#/reason"
          minLength={10}
          send={(reason) => end.mutateAsync({ params, body: { reason } })}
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
  const [typed, keep, forget] = useKept(`override ${code}`, EMPTY);
  const enter = api.useMutation('post', '/api/countries/{code}/region-overrides');
  const send = async (): Promise<void> => {
    const filled = Object.fromEntries(Object.entries(typed).filter(([, value]) => value !== ''));
    const entered = await enter.mutateAsync({ params: { path: { code } }, body: filled as components['schemas']['RegionOverrideDto'] });
    forget();
    onDone(entered);
  };
  const field = (name: keyof typeof EMPTY) => ({
    label: t(`override.${name}`),
    value: typed[name],
    error: fieldError(enter.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm
      error={enter.error}
      aria-labelledby="override"
      onSubmit={() => {
        send().catch(() => undefined); // shown in the summary
      }}
    >
      <Stack maw={560}>
        <RegionSelect {...field('region')} country={code} unknown="" none="" required onChange={(region) => keep({ ...typed, region })} />
        <NativeSelect
          {...field('effect')}
          data={[
            { value: 'raise', label: t('override.raise') },
            { value: 'lower', label: t('override.lower') },
          ]}
        />
        {typed.effect === 'raise' && (
          <NativeSelect {...field('dimension')} data={DIMENSIONS.map((value) => ({ value, label: nameOf(value) }))} />
        )}
        <NativeSelect {...field('level')} data={LEVELS.map((value) => ({ value, label: t(`terms:level.${value}`) }))} />
        <TextInput {...field('source')} required minLength={3} maxLength={300} />
        <TextInput {...field('from')} type="date" required />
        <TextInput {...field('until')} type="date" />
        {typed.effect === 'lower' && <TextInput {...field('noteId')} description={t('override.noteId-explained')} required />}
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

/** Where an analyst knows better than the figures: more danger counts at once, less only when a second analyst agrees. */
export function RegionOverrides({ code }: { readonly code: string }) {
  const { t } = useTranslation('analyst');
  const [isOpen, setOpen] = useState(false);
  const [entered, setEntered] = useState<Timed>();
  const found = api.useQuery('get', '/api/countries/{code}/region-overrides', { params: { path: { code } } });
  return (
    <section aria-labelledby="override">
      <Title order={2} id="override" mb="xs">
        {t('override')}
      </Title>
      <Text mb="xs">{t('override.explained')}</Text>
      <Loaded query={found}>
        {({ items }) => (
          <Stack component="ul" gap="xs" p={0} m={0} mb="xs" style={{ listStyle: 'none' }}>
            {items.map((override) => (
              <Judgement key={override.overrideId} code={code} override={override} />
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
