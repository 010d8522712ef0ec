import { Button, Fieldset, Group, List, NativeSelect, Stack } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { useAddFirst } from '../../shared/ui/add-first.js';
import { useAnswerText } from '../../shared/facts/answer-text.js';
import { useCountries } from '../../shared/ui/countries.js';
import { Loading } from '../../shared/ui/loading.js';
import { RegionSelect } from '../../shared/ui/region-fields.js';

const STAGES = ['recruitment', 'transit', 'exploitation'] as const;
export interface TraffickingPlace {
  readonly country: string;
  readonly region?: string;
  readonly stage: (typeof STAGES)[number];
}

interface Props {
  readonly places: readonly TraffickingPlace[];
  readonly say: (places: readonly TraffickingPlace[]) => void;
}

/** Edits the places of recruitment, transit and exploitation. Returning to the place of recruitment puts the person at risk. */
export function TraffickingPlaces({ places, say }: Props) {
  const { t } = useTranslation('facts');
  const { nameOf } = useFacts();
  const inWords = useAnswerText();
  const countries = useCountries();
  const [stage, setStage] = useState<TraffickingPlace['stage']>('recruitment');
  const [country, setCountry] = useState('');
  const [region, setRegion] = useState('unknown');
  const addFirst = useAddFirst(country !== '');
  const add = (): void => {
    const place = { country, stage, ...(region === 'unknown' ? {} : { region }) };
    const others = places.filter((each) => each.country !== country || each.stage !== stage || each.region !== place.region);
    say([...others, place]);
    setCountry('');
    setRegion('unknown');
  };
  return (
    <Fieldset legend={nameOf('traffickingPlaces')}>
      <Stack gap="xs">
        {places.length > 0 && (
          <List spacing="xs">
            {places.map((place) => {
              const what = inWords('traffickingPlaces', place);
              return (
                <List.Item key={JSON.stringify(place)}>
                  {what}{' '}
                  <Button
                    size="compact-xs"
                    variant="default"
                    aria-label={`${t('place.remove')}: ${what}`}
                    onClick={() => say(places.filter((each) => each !== place))}
                  >
                    {t('place.remove')}
                  </Button>
                </List.Item>
              );
            })}
          </List>
        )}
        <Group align="flex-end">
          <NativeSelect
            label={t('place.stage')}
            value={stage}
            data={STAGES.map((value) => ({ value, label: t(`stage.${value}`) }))}
            onChange={({ currentTarget }) => setStage(currentTarget.value as typeof stage)}
          />
          <NativeSelect
            label={t('place.country')}
            ref={addFirst}
            value={country}
            data={[{ value: '', label: '' }, ...countries]}
            onChange={({ currentTarget }) => {
              setCountry(currentTarget.value);
              setRegion('unknown');
            }}
          />
          {country !== '' && (
            <RegionSelect
              country={country}
              label={t('place.region')}
              unknown={t('value.unknown')}
              value={region}
              onChange={setRegion}
              fallback={<Loading />}
            />
          )}
          <Button variant="default" disabled={country === ''} onClick={add}>
            {t('place.add')}
          </Button>
        </Group>
      </Stack>
    </Fieldset>
  );
}
