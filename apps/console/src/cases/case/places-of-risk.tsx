import { Button, Fieldset, Group, List, NativeSelect, Stack, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAddFirst } from '../../shared/ui/add-first.js';
import { useCountries } from '../../shared/ui/countries.js';
import { Loading } from '../../shared/ui/loading.js';
import { RegionSelect } from '../../shared/ui/region-fields.js';
import { useRegionName } from '../../shared/ui/region-names.js';

/** A saved place is sent without its reason, which stays encrypted and unchanged. */
export interface PlaceOfRisk {
  readonly place: string;
  readonly reason?: string;
}

interface Props {
  readonly places: readonly PlaceOfRisk[];
  /** The destination country, or "unknown". */
  readonly destination: string;
  readonly say: (places: readonly PlaceOfRisk[]) => void;
}

/** Edits the places where a dangerous person lives or works. Partners that receive people there are not asked for support. */
export function PlacesOfRisk({ places, destination, say }: Props) {
  const { t } = useTranslation('facts');
  const countries = useCountries();
  const regionName = useRegionName();
  const [country, setCountry] = useState(destination === 'unknown' ? '' : destination);
  const [place, setPlace] = useState('unknown');
  const [reason, setReason] = useState('');
  // Ask the user to add a place that is only typed. Otherwise it would be lost, and partners there would be asked for support.
  const addFirst = useAddFirst(place !== 'unknown' || reason.trim() !== '');
  const add = (): void => {
    say([...places.filter((each) => each.place !== place), { place, ...(reason.trim() === '' ? {} : { reason: reason.trim() }) }]);
    setPlace('unknown');
    setReason('');
  };
  return (
    <Fieldset legend={t('risk')}>
      <Stack gap="xs">
        <Text size="sm">{t('risk.explained')}</Text>
        {places.length > 0 && (
          <List spacing="xs">
            {places.map((each) => (
              <List.Item key={each.place}>
                <span id={`risk-${each.place}`}>{regionName(each.place)}</span>{' '}
                <Button
                  id={`remove-${each.place}`}
                  size="compact-xs"
                  variant="default"
                  aria-labelledby={`remove-${each.place} risk-${each.place}`}
                  onClick={() => say(places.filter((other) => other !== each))}
                >
                  {t('place.remove')}
                </Button>
              </List.Item>
            ))}
          </List>
        )}
        <Group align="flex-end">
          <NativeSelect
            label={t('place.country')}
            value={country}
            data={[{ value: '', label: '' }, ...countries]}
            onChange={({ currentTarget }) => {
              setCountry(currentTarget.value);
              setPlace('unknown');
            }}
          />
          {country !== '' && (
            <RegionSelect
              country={country}
              districts
              label={t('place.region')}
              unknown={t('value.unknown')}
              value={place}
              onChange={setPlace}
              fallback={<Loading />}
            />
          )}
          <TextInput
            label={t('risk.reason')}
            maxLength={500}
            value={reason}
            ref={addFirst}
            onChange={({ currentTarget }) => setReason(currentTarget.value)}
          />
          <Button variant="default" disabled={place === 'unknown'} onClick={add}>
            {t('place.add')}
          </Button>
        </Group>
      </Stack>
    </Fieldset>
  );
}
