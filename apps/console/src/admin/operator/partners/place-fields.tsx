import { Checkbox, NativeSelect, TextInput } from '@mantine/core';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { fieldError } from '../../../shared/refusals/refusal.js';
import { useCountries } from '../../../shared/ui/countries.js';
import { Loading } from '../../../shared/ui/loading.js';

const RegionsSelect = lazy(async () => ({ default: (await import('../../../shared/ui/region-select.js')).RegionsSelect }));

export interface Place {
  readonly country: string;
  /** Empty: the whole country. */
  readonly regions: string[];
  /** Districts where people are received; empty: not said, so maybe near a danger. */
  readonly premises: string[];
  readonly label: string;
  /** Of one on record. */
  readonly placeId?: string;
  /** No address is kept, so a move within a district has to be said. */
  readonly moved?: boolean;
}
export const NO_PLACE: Place = { country: '', regions: [], premises: [], label: '' };

interface Props {
  readonly place: Place;
  readonly say: (place: Place) => void;
  readonly error: unknown;
}

/** Where a partner helps: people are sent to it only if they go to a region it serves from there. */
export function PlaceFields({ place, say, error }: Props) {
  const { t } = useTranslation(['operator', 'directory']);
  const countries = useCountries();
  const { country, regions, premises, label, placeId, moved = false } = place;
  return (
    <>
      <NativeSelect
        label={t('partner.country')}
        required
        value={country}
        error={fieldError(error, '#/places/0/country')}
        data={['', ...countries]}
        disabled={placeId !== undefined}
        // A region belongs to its country.
        onChange={({ currentTarget: { value } }) => say({ ...place, country: value, regions: [], premises: [] })}
      />
      {country !== '' && (
        <Suspense fallback={<Loading />}>
          <RegionsSelect
            country={country}
            label={t('partner.regions')}
            description={t('partner.regions-explained')}
            value={regions}
            error={fieldError(error, '#/places/0/regions')}
            onChange={(codes) => say({ ...place, regions: codes })}
          />
          <RegionsSelect
            country={country}
            districts
            label={t('directory:premises')}
            description={t('directory:premises-explained')}
            value={premises}
            error={fieldError(error, '#/places/0/premises')}
            onChange={(codes) => say({ ...place, premises: codes })}
          />
        </Suspense>
      )}
      <TextInput
        label={t('partner.label')}
        description={t('partner.label-explained')}
        required
        maxLength={80}
        value={label}
        error={fieldError(error, '#/places/0/label')}
        onChange={({ currentTarget: { value } }) => say({ ...place, label: value })}
      />
      {placeId !== undefined && (
        <Checkbox
          label={t('directory:place-moved')}
          description={t('directory:place-moved-explained')}
          checked={moved}
          onChange={({ currentTarget: { checked } }) => say({ ...place, moved: checked })}
        />
      )}
    </>
  );
}
