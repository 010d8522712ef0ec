import { Fieldset, NativeSelect, Radio, SimpleGrid, Stack, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { readersOf } from '../../shared/form/readers.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useCountries } from '../../shared/ui/countries.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loading } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { RegionSelect } from '../../shared/ui/region-fields.js';
import { zoneOf, zonesWith } from '../../shared/ui/time-zones.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { isCompleteDate } from './dates-warning.js';
import { nameOfPartner } from './travel.js';
import type { Partner } from './travel.js';
import { codeOf } from './leg-draft.js';
import type { LegDraft } from './leg-draft.js';

export interface DateLimits {
  readonly travelWindow: PlannedReturn['travelWindow'];
  /** The first day after the objection period. */
  readonly firstDay: string | undefined;
}

interface Props {
  readonly leg: LegDraft;
  readonly index: number;
  /** The partner that is expected to meet the person at the end of this leg. */
  readonly partner: Partner | null;
  readonly limits: DateLimits | undefined;
  readonly error: unknown;
  readonly onChange: (leg: LegDraft) => void;
}

function useField({ leg, index, error, onChange }: Props) {
  const { t } = useTranslation('journey');
  return (key: Exclude<keyof LegDraft, 'isOther'>, pointer: string = key) => ({
    label: t(key),
    required: true,
    value: leg[key],
    error: fieldError(error, `#/legs/${index}/${pointer}`),
    onChange: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      onChange({ ...leg, [key]: currentTarget.value }),
  });
}

function Receiver(props: Props) {
  const { leg, partner, onChange } = props;
  const { t } = useTranslation('journey');
  const field = useField(props);
  const isPartner = partner !== null && !leg.isOther;
  return (
    <>
      {partner !== null && (
        <Radio.Group
          label={t('receiver.who')}
          value={leg.isOther ? 'other' : 'partner'}
          onChange={(who) => onChange({ ...leg, isOther: who === 'other', name: '', organisation: '', phone: '', reason: '' })}
        >
          <Stack gap="xs" mt={4}>
            <Radio value="partner" label={(isPartner && leg.organisation) || nameOfPartner(partner)} />
            <Radio value="other" label={t('receiver.other')} />
          </Stack>
        </Radio.Group>
      )}
      <SimpleGrid cols={{ base: 1, sm: isPartner ? 2 : 3 }}>
        <TextInput {...field('name', 'contact/name')} {...(isPartner && { label: t('name.optional'), required: false })} maxLength={120} />
        {!isPartner && <TextInput {...field('organisation', 'contact/organisation')} maxLength={120} />}
        <TextInput type="tel" {...field('phone', 'contact/phone')} {...(isPartner && { value: leg.phone || (partner.phone ?? '') })} />
      </SimpleGrid>
      {partner !== null && leg.isOther && (
        <TextInput {...field('reason', 'contact/reason')} description={t('reason.hint')} minLength={3} maxLength={400} />
      )}
    </>
  );
}

/** The fields of one leg as on the ticket, with the contact who meets the person at its end. Impossible dates are flagged during input. */
export function LegFields(props: Props) {
  const { leg, index, limits, onChange } = props;
  const { t } = useTranslation('journey');
  const format = useFormat();
  const countries = useCountries();
  const field = useField(props);
  const zones = zonesWith(leg.departsZone, leg.arrivesZone);
  const flagged = (key: 'departsLocal' | 'arrivesLocal') => {
    const { travelWindow: dates = null, firstDay } = limits ?? {};
    const day = leg[key].slice(0, 10);
    const flag = (): string | undefined => {
      if (dates !== null && (day < dates.earliest || day > dates.latest))
        return t('outside', { days: format.days(dates.earliest, dates.latest) });
      return key === 'departsLocal' && firstDay !== undefined && day < firstDay ? t('dates.why', { day: format.day(firstDay) }) : undefined;
    };
    const plain = field(key);
    return { ...plain, type: 'datetime-local', max: '2099-12-31T23:59', error: (isCompleteDate(day) ? flag() : undefined) ?? plain.error };
  };
  return (
    <Fieldset legend={t('leg', { number: index + 1 })}>
      <Stack>
        {index === 0 && <SideNote>{readersOf('/api/journeys', 'from')}</SideNote>}
        <SimpleGrid cols={{ base: 1, sm: 3 }}>
          <TextInput {...field('from')} maxLength={80} />
          <TextInput {...field('to')} maxLength={80} />
          <TextInput {...field('carrier')} maxLength={80} />
        </SimpleGrid>
        <SimpleGrid cols={{ base: 1, sm: 3 }}>
          <TextInput {...flagged('departsLocal')} />
          {index === 0 && (
            <NativeSelect
              {...field('fromCountry')}
              data={['', ...countries]}
              onChange={({ currentTarget: { value } }) =>
                onChange({ ...leg, fromCountry: value, departsZone: zoneOf(value) || leg.departsZone })
              }
            />
          )}
          <NativeSelect {...field('departsZone')} data={zones} />
        </SimpleGrid>
        <SimpleGrid cols={{ base: 1, sm: 3 }}>
          <TextInput {...flagged('arrivesLocal')} />
          <NativeSelect
            {...field('toCountry')}
            data={['', ...countries]}
            onChange={({ currentTarget: { value } }) =>
              onChange({ ...leg, toCountry: value, toRegion: '', arrivesZone: zoneOf(value) || leg.arrivesZone })
            }
          />
          <NativeSelect {...field('arrivesZone')} data={zones} />
          {leg.toCountry !== '' && (
            <RegionSelect
              label={t('toRegion')}
              country={leg.toCountry}
              unknown=""
              value={leg.toRegion}
              error={field('toRegion').error}
              onChange={(code) => onChange({ ...leg, toRegion: codeOf(code) })}
              fallback={<Loading />}
            />
          )}
        </SimpleGrid>
        <Receiver {...props} />
      </Stack>
    </Fieldset>
  );
}
