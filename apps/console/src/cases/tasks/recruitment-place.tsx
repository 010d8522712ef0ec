import { NativeSelect, Stack } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useCountries } from '../../shared/ui/countries.js';
import { RegionSelect } from '../../shared/ui/region-fields.js';
import { TraffickingPlaces } from '../case/trafficking-places.js';
import type { TraffickingPlace } from '../case/trafficking-places.js';

interface Props {
  readonly value: unknown;
  readonly destination: unknown;
  readonly subject: string | undefined;
  readonly isRequired: boolean;
  readonly onChange: (value: unknown) => void;
}

/**
 * Asks where the person was recruited. The region matters only in the country of return. If several places are recorded, the full editor is
 * shown.
 */
export function RecruitmentPlace({ value, destination, subject, isRequired, onChange }: Props) {
  const { t } = useTranslation(['tasks', 'facts']);
  const countries = useCountries();
  const places = Array.isArray(value) ? (value as TraffickingPlace[]) : [];
  const [place] = places;
  if (places.length > 1 || (place !== undefined && place.stage !== 'recruitment'))
    return <TraffickingPlaces places={places} say={(all) => onChange(all.length === 0 ? 'unknown' : all)} />;
  const setPlace = (country: string, region = 'unknown'): void =>
    onChange(
      country === '' || country === 'unknown' ? country : [{ country, stage: 'recruitment', ...(region !== 'unknown' && { region }) }],
    );
  return (
    <Stack maw={480}>
      <NativeSelect
        label={t('recruited.country')}
        description={subject}
        required={isRequired}
        withAsterisk={false}
        value={place?.country ?? String(value)}
        data={[{ value: '', label: '' }, { value: 'unknown', label: t('facts:value.unknown') }, ...countries]}
        onChange={({ currentTarget }) => setPlace(currentTarget.value)}
      />
      {place !== undefined && place.country === destination && (
        <RegionSelect
          country={place.country}
          label={t('recruited.region')}
          unknown={t('facts:value.unknown')}
          value={place.region ?? 'unknown'}
          onChange={(region) => setPlace(place.country, region)}
        />
      )}
    </Stack>
  );
}
