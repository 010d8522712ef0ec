import { Button, List, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../../shared/api/client.js';
import type { components } from '../../../shared/api/schema.js';
import { CheckedForm } from '../../../shared/form/checked-form.js';
import { FormButtons } from '../../../shared/form/form-buttons.js';
import { comma, useFormat } from '../../../shared/ui/format.js';
import { useDraft } from '../../../shared/ui/form-state.js';
import { SideNote } from '../../../shared/ui/notes.js';
import { useRegionName } from '../../../shared/ui/region-names.js';
import { TitledSection } from '../../../shared/ui/titled-section.js';
import { NO_PLACE, PlaceFields } from './place-fields.js';
import type { Place } from './place-fields.js';

type Partner = components['schemas']['PartnerViewDto'];

interface PlaceFormProps {
  readonly partner: Partner;
  /** The saved place to edit. Omit it to add a new place. */
  readonly known?: Place;
  readonly onDone: () => void;
}

function PlaceForm({ partner: { partnerId, version }, known = NO_PLACE, onDone }: PlaceFormProps) {
  const { t } = useTranslation(['operator', 'directory']);
  const { placeId = '' } = known;
  const action = t(placeId === '' ? 'partner.place-add' : 'directory:place-save');
  // The draft records the version it started from. The whole place is sent, so saving could otherwise overwrite a colleague's later
  // changes.
  const [{ place, over }, saveDraft, clearDraft, sendsDraft] = useDraft(`place ${partnerId} ${placeId}`, { place: known, over: version });
  const baseVersion = placeId === '' ? version : over;
  const change = api.useMutation('patch', '/api/partners/{id}', sendsDraft);
  const close = (): void => {
    clearDraft();
    onDone();
  };
  const send = async (): Promise<void> => {
    const params = { path: { id: partnerId }, version: baseVersion };
    await change.mutateAsync({ params, body: { places: [place] } });
    close();
  };
  return (
    <CheckedForm
      error={change.error}
      aria-label={placeId === '' ? action : `${action}: ${known.label}`}
      onSubmit={() => {
        send().catch(() => undefined); // The error summary shows the failure.
      }}
    >
      <Stack maw={480}>
        <PlaceFields place={place} say={(draft) => saveDraft({ place: draft, over })} error={change.error} />
        {change.error !== null && baseVersion !== version && <Text>{t('directory:place-outdated')}</Text>}
        <FormButtons submit={action} cancel={t('cancel')} isPending={change.isPending} onCancel={close} />
      </Stack>
    </CheckedForm>
  );
}

type SavedPlace = Partner['places'][number];

function PlaceItem({ partner, place }: { readonly partner: Partner; readonly place: SavedPlace }) {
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
      <SideNote>
        {premises.length === 0 ? t('directory:premises-none') : `${t('directory:premises')}: ${premises.map(regionName).join(comma())}`}
      </SideNote>
    </List.Item>
  );
}

/** Lists a partner's locations. A saved place cannot be deleted, because cases refer to it. */
export function Places({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('operator');
  const [isAdding, setAdding] = useState(false);
  return (
    <TitledSection id="places" title={t('partner.places')}>
      <Stack>
        <List spacing="xs">
          {partner.places.map((place) => (
            <PlaceItem key={place.placeId} partner={partner} place={place} />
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
    </TitledSection>
  );
}
