import { Button, Group, List, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { CheckedForm } from '../../../shared/form/checked-form.js';
import { comma, useFormat } from '../../../shared/ui/format.js';
import { useKept } from '../../../shared/ui/form-state.js';
import { useRegionName } from '../../../shared/ui/region-names.js';
import { NO_PLACE, PlaceFields } from './place-fields.js';
import type { Place } from './place-fields.js';

type Partner = components['schemas']['PartnerViewDto'];

interface PlaceFormProps {
  readonly partner: Partner;
  /** One on record, to be said anew; else a further one. */
  readonly known?: Place;
  readonly onDone: () => void;
}

function PlaceForm({ partner: { partnerId, version }, known = NO_PLACE, onDone }: PlaceFormProps) {
  const { t } = useTranslation(['operator', 'directory']);
  const { placeId = '' } = known;
  const action = t(placeId === '' ? 'partner.place-add' : 'directory:place-save');
  // With the version that was typed over: the whole place is sent, and would undo what a colleague has changed since.
  const [{ place, over }, keep, forget] = useKept(`place ${partnerId} ${placeId}`, { place: known, over: version });
  const read = placeId === '' ? version : over;
  const change = api.useMutation('patch', '/api/partners/{id}');
  const close = (): void => {
    forget();
    onDone();
  };
  const send = async (): Promise<void> => {
    const params = { path: { id: partnerId }, header: { 'If-Match': `"${read}"` } };
    await change.mutateAsync({ params, body: { places: [place] } });
    close();
  };
  return (
    <CheckedForm
      error={change.error}
      aria-label={placeId === '' ? action : `${action}: ${known.label}`}
      onSubmit={() => {
        send().catch(() => undefined); // shown in the summary
      }}
    >
      <Stack maw={480}>
        <PlaceFields place={place} say={(typed) => keep({ place: typed, over })} error={change.error} />
        {change.error !== null && read !== version && <Text>{t('directory:place-outdated')}</Text>}
        <Group>
          <Button type="submit" loading={change.isPending}>
            {action}
          </Button>
          <Button variant="default" onClick={close}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}

type OnRecord = Partner['places'][number];

function OnePlace({ partner, place }: { readonly partner: Partner; readonly place: OnRecord }) {
  const { t } = useTranslation(['operator', 'directory']);
  const format = useFormat();
  const regionName = useRegionName();
  const [isChanging, setChanging] = useState(false);
  const { country, regions, premises = [], label } = place;
  return (
    <List.Item>
      {format.country(country)}
      {regions.length > 0 && ` (${regions.map(regionName).join(comma())})`}: {label}{' '}
      {isChanging ? (
        <PlaceForm partner={partner} known={{ ...place, premises }} onDone={() => setChanging(false)} />
      ) : (
        <Button
          size="compact-xs"
          variant="default"
          aria-label={`${t('directory:place-change')}: ${label}`}
          onClick={() => setChanging(true)}
        >
          {t('directory:place-change')}
        </Button>
      )}
      <Text size="sm" c="dimmed">
        {premises.length === 0 ? t('directory:premises-none') : `${t('directory:premises')}: ${premises.map(regionName).join(comma())}`}
      </Text>
    </List.Item>
  );
}

/** Where a partner helps. A place that is on record stays: cases refer to it. */
export function Places({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('operator');
  const [isAdding, setAdding] = useState(false);
  return (
    <section aria-labelledby="places">
      <Title order={2} id="places" mb="xs">
        {t('partner.places')}
      </Title>
      <Stack>
        <List spacing="xs">
          {partner.places.map((place) => (
            <OnePlace key={place.placeId} partner={partner} place={place} />
          ))}
        </List>
        {isAdding ? (
          <PlaceForm partner={partner} onDone={() => setAdding(false)} />
        ) : (
          <Button variant="default" w="fit-content" onClick={() => setAdding(true)}>
            {t('partner.place-add')}
          </Button>
        )}
      </Stack>
    </section>
  );
}
