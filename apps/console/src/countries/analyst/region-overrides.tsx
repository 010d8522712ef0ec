import { Button, Paper, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { optionsOf, reasonsField, today } from '../../shared/form/fields.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { RegionSelect } from '../../shared/ui/region-fields.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { ActionButton } from '../../shared/form/action-button.js';
import type { Field, FormValues } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { NotInForce } from './not-in-force.js';
import type { Timed } from './not-in-force.js';
import { PendingEndRequest, SecondAnalyst } from './second-analyst.js';

type Override = components['schemas']['OpenOverrideView'];

const DIMENSIONS = ['D1', 'D2', 'D3', 'D4', 'D5', 'D6', 'D7', 'D8', 'D9', 'D10'] as const;
const LEVELS = ['low', 'moderate', 'high', 'extreme'] as const;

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
          path="/api/countries/{code}/region-overrides/{overrideId}/end"
          params={params.path}
          fields={reasonsField('reason', t('end.why'))}
          submit={t('end')}
        />
      ) : (
        <Button mt="xs" size="xs" variant="default" aria-label={`${t('end')}: ${name}`} onClick={() => setEnding(true)}>
          {t('end')}
        </Button>
      )}
    </Paper>
  );
}

function useOverrideFields(code: string): Field<keyof components['schemas']['RegionOverrideDto']>[] {
  const { t } = useTranslation(['analyst', 'terms']);
  const { nameOf } = useFacts();
  const isRaised = ({ effect }: FormValues): boolean => effect === 'raise';
  const effects = optionsOf(['raise', 'lower'], (effect) => t(`override.${effect}`));
  const levels = optionsOf(LEVELS, (level) => t(`terms:level.${level}`));
  return [
    {
      name: 'region',
      kind: 'custom',
      label: t('override.region'),
      render: (control) => <RegionSelect {...control} country={code} unknown="" none="" />,
    },
    { name: 'effect', kind: 'one-of', label: t('override.effect'), options: effects },
    { name: 'dimension', kind: 'one-of', label: t('override.dimension'), options: optionsOf(DIMENSIONS, nameOf), isAsked: isRaised },
    { name: 'level', kind: 'one-of', label: t('override.level'), options: levels, initial: 'high' },
    { name: 'source', kind: 'line', label: t('override.source') },
    { name: 'from', kind: 'day', label: t('override.from'), initial: today() },
    { name: 'until', kind: 'day', label: t('override.until'), isOptional: true },
    {
      name: 'noteId',
      kind: 'line',
      label: t('override.noteId'),
      hint: t('override.noteId-explained'),
      isAsked: (values) => !isRaised(values),
    },
  ];
}

/** Lets an analyst override the figures for a region. A higher risk applies at once, and a lower one only after a second analyst agrees. */
export function RegionOverrides({ code }: { readonly code: string }) {
  const { t } = useTranslation('analyst');
  const fields = useOverrideFields(code);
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
      <ActionButton
        label={t('override.enter')}
        aria-label={t('override')}
        path="/api/countries/{code}/region-overrides"
        params={{ code }}
        fields={fields}
        toBody={(body) => ({ dimension: DIMENSIONS[0], ...body })}
        isCancellable
        onDone={setEntered}
      />
    </section>
  );
}
