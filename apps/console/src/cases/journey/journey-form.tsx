import { Button, Checkbox, Fieldset, Group, NativeSelect, SimpleGrid, Stack, TextInput } from '@mantine/core';
import { lazy, Suspense } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { problemOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useCountries } from '../../shared/ui/countries.js';
import { useKept } from '../../shared/ui/form-state.js';
import { Loading } from '../../shared/ui/loading.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { OWN_ZONE, zoneOf, zonesWith } from '../../shared/ui/time-zones.js';
import { Companions, chosenOf } from './companions.js';
import type { Relative } from './companions.js';
import type { Journey } from './legs.js';

const RegionSelect = lazy(async () => ({ default: (await import('../../shared/ui/region-select.js')).RegionSelect }));

const EMPTY_LEG = {
  from: '',
  fromCountry: '',
  to: '',
  toCountry: '',
  toRegion: '',
  carrier: '',
  departsLocal: '',
  departsZone: OWN_ZONE,
  arrivesLocal: '',
  arrivesZone: '',
  name: '',
  organisation: '',
  phone: '',
};
type TypedLeg = typeof EMPTY_LEG;

/** Where people return to, as far as it is known and the same for all. */
export interface Destination {
  readonly country: unknown;
  readonly region: unknown;
}

const codeOf = (code: unknown): string => (typeof code === 'string' && /^[A-Z]{2}(-\w+)?$/.test(code) ? code : '');
/** What is known of the end of the last leg before somebody types it. */
const endAt = ({ country, region }: Destination) => ({
  toCountry: codeOf(country),
  toRegion: codeOf(region),
  arrivesZone: zoneOf(country),
});

/** One leg more: it ends where the person returns to, and the one before it no longer does. */
function withAnother(legs: readonly TypedLeg[], destination: Destination): readonly TypedLeg[] {
  const end = endAt(destination);
  const before = legs.map((leg, index) => {
    if (index < legs.length - 1 || leg.toCountry !== end.toCountry) return leg;
    if (leg.arrivesZone === end.arrivesZone) return { ...leg, toCountry: '', toRegion: '', arrivesZone: '' };
    // A stop in the reviewed region is never at risk: that has to be said, not left over.
    return leg.toRegion === end.toRegion ? { ...leg, toRegion: '' } : leg;
  });
  const last = before.at(-1);
  return [...before, { ...EMPTY_LEG, from: last?.to ?? '', departsZone: last?.arrivesZone ?? '', ...end }];
}

/** A leg begins in the country where the one before ended. */
const legsOf = (legs: readonly TypedLeg[]): components['schemas']['LegDto'][] =>
  legs.map(({ name, organisation, phone, toRegion, ...leg }, index) => ({
    ...leg,
    fromCountry: legs[index - 1]?.toCountry ?? leg.fromCountry,
    ...(toRegion === '' ? {} : { toRegion }),
    contact: { name, organisation, phone },
  }));

const typedOf = ({ contact: { organisation, name, phone }, ...leg }: Journey['legs'][number]): TypedLeg => ({
  ...EMPTY_LEG,
  ...leg,
  organisation,
  name: name ?? '',
  phone: phone ?? '',
});

/** The region where a leg ends, once its country is known. */
function LegRegion({ leg, error, say }: { readonly leg: TypedLeg; readonly error: ReactNode; readonly say: (region: string) => void }) {
  const { t } = useTranslation('journey');
  if (leg.toCountry === '') return <span />;
  return (
    <Suspense fallback={<Loading />}>
      <RegionSelect
        label={t('toRegion')}
        country={leg.toCountry}
        unknown=""
        value={leg.toRegion}
        error={error}
        onChange={(code) => say(codeOf(code))}
      />
    </Suspense>
  );
}

interface Typed {
  readonly legs: readonly TypedLeg[];
  readonly over: number | undefined;
  readonly along?: readonly string[];
  readonly confirmsContacts?: boolean;
}

interface Props {
  /** One that is changed; without it a new one is planned. */
  readonly journey?: Journey;
  /** The returns it serves: one person, a family, a charter. */
  readonly returns: readonly string[];
  /** Who can be taken along on a new one. */
  readonly relatives?: readonly Relative[];
  readonly destination: Destination;
  /** Only who is shown that another partner took over is asked to confirm the contacts. */
  readonly isMetByAnother?: boolean;
  readonly onDone: () => void;
}

/** A journey as it stands on the ticket, with who receives the person at the end of each leg. */
export function JourneyForm({ journey, returns, relatives = [], destination, isMetByAnother, onDone }: Props) {
  const { t } = useTranslation('journey');
  const countries = useCountries();
  // With the version that was typed over: whole legs are sent, and would undo what a colleague has changed since.
  const [{ legs, over, along = [], confirmsContacts = false }, keepTyped, forget] = useKept<Typed>(
    `journey ${journey?.journeyId ?? returns.join(' ')}`,
    {
      legs: journey?.legs.map(typedOf) ?? [{ ...EMPTY_LEG, ...endAt(destination) }],
      over: journey?.version,
    },
  );
  const keep = (typed: readonly TypedLeg[]): void => keepTyped({ legs: typed, over, along, confirmsContacts });
  const zones = zonesWith(...legs.flatMap((leg) => [leg.departsZone, leg.arrivesZone]));
  const plan = api.useMutation('post', '/api/journeys');
  const change = api.useMutation('patch', '/api/journeys/{journeyId}', {
    // They are told, and the journey as it is now stands above: what they send next is meant in its place, and is confirmed anew.
    onError: (refusal) => (problemOf(refusal)?.status === 412 ? keepTyped({ legs, over: undefined }) : undefined),
  });
  const error = plan.error ?? change.error;
  const field = (index: number, key: keyof TypedLeg, pointer: string = key) => ({
    label: t(key),
    required: true,
    value: legs[index]?.[key] ?? '',
    error: fieldError(error, `#/legs/${index}/${pointer}`),
    onChange: (event: { readonly currentTarget: { readonly value: string } }) => {
      // A region belongs to its country.
      const typed = { ...(key === 'toCountry' ? { toRegion: '' } : {}), [key]: event.currentTarget.value };
      keep(legs.map((leg, at) => (at === index ? { ...leg, ...typed } : leg)));
    },
  });
  const save = async (): Promise<void> => {
    if (journey === undefined)
      await plan.mutateAsync({ body: { legs: legsOf(legs), returns: [...returns, ...chosenOf(relatives, along)] } });
    else {
      const { journeyId, version } = journey;
      const params = { path: { journeyId }, header: { 'If-Match': `"${over ?? version}"` } };
      await change.mutateAsync({ params, body: { legs: legsOf(legs), ...(isMetByAnother === true && { confirmsContacts }) } });
    }
    forget();
    onDone();
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        save().catch(() => undefined); // shown below
      }}
    >
      <Stack>
        <Companions relatives={relatives} ticked={along} onChange={(ticked) => keepTyped({ legs, over, along: ticked })} />
        {legs.map((leg, index) => (
          <Fieldset key={index} legend={t('leg', { number: index + 1 })}>
            <SimpleGrid cols={{ base: 1, sm: 3 }}>
              <TextInput {...field(index, 'from')} maxLength={80} />
              <TextInput {...field(index, 'to')} maxLength={80} />
              <TextInput {...field(index, 'carrier')} maxLength={80} />
              {index === 0 ? <NativeSelect {...field(index, 'fromCountry')} data={['', ...countries]} /> : <span />}
              <NativeSelect {...field(index, 'toCountry')} data={['', ...countries]} />
              <LegRegion
                leg={leg}
                error={fieldError(error, `#/legs/${index}/toRegion`)}
                say={(toRegion) => keep(legs.with(index, { ...leg, toRegion }))}
              />
              <TextInput type="datetime-local" {...field(index, 'departsLocal')} />
              <NativeSelect {...field(index, 'departsZone')} data={zones} />
              <span />
              <TextInput type="datetime-local" {...field(index, 'arrivesLocal')} />
              <NativeSelect {...field(index, 'arrivesZone')} data={zones} />
              <span />
              <TextInput {...field(index, 'name', 'contact/name')} maxLength={120} />
              <TextInput {...field(index, 'organisation', 'contact/organisation')} maxLength={120} />
              <TextInput type="tel" {...field(index, 'phone', 'contact/phone')} />
            </SimpleGrid>
          </Fieldset>
        ))}
        {isMetByAnother === true && (
          <Checkbox
            label={t('confirms-contacts')}
            checked={confirmsContacts}
            onChange={({ currentTarget }) => keepTyped({ legs, over, confirmsContacts: currentTarget.checked })}
          />
        )}
        {error !== null && <ProblemNotice error={error} isWrite />}
        <Group>
          <Button type="submit" loading={plan.isPending || change.isPending}>
            {t(journey === undefined ? 'plan' : 'change')}
          </Button>
          <Button variant="default" onClick={() => keep(withAnother(legs, destination))}>
            {t('add-leg')}
          </Button>
          <Button
            variant="subtle"
            onClick={() => {
              forget();
              onDone();
            }}
          >
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
