import { Button, List, NativeSelect, Stack, Text, TextInput } from '@mantine/core';
import { SERVICES } from '@safeguard/vocabulary/services';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { Loaded } from '../../shared/ui/loading.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { Limits, LimitsSummary } from './limits.js';
import type { Partner } from './partner-form.js';
import { SeveralServices } from './several-services.js';

type Service = components['schemas']['ServiceViewDto'];
type Code = Service['code'];
/** The list is shortened, because a partner in several countries may have a hundred offers. */
const INITIAL_ROWS = 8;
const CODES = Object.keys(SERVICES) as Code[];

/** Records a service that a partner offers, its location and its daily capacity. Entering it again replaces the previous offer. */
function OfferForm({ partner, offered }: { readonly partner: Partner; readonly offered: readonly Service[] }) {
  const { t } = useTranslation(['offer', 'terms']);
  const format = useFormat();
  const { partnerId, places } = partner;
  const initial = { code: CODES[0] ?? '', placeId: places[0]?.placeId ?? '', places: '' };
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft(`offer ${partnerId}`, initial);
  const add = api.useMutation('post', '/api/partners/{id}/services', sendsDraft);
  const change = api.useMutation('patch', '/api/partners/{id}/services/{serviceId}', sendsDraft);
  const error = add.error ?? change.error;
  const send = async (): Promise<void> => {
    const before = offered.find(({ code, placeId }) => code === draft.code && placeId === draft.placeId);
    const count = Number(draft.places);
    if (before === undefined)
      await add.mutateAsync({
        params: { path: { id: partnerId } },
        body: { code: draft.code as Code, placeId: draft.placeId, places: count },
      });
    else
      await change.mutateAsync({
        params: { path: { id: partnerId, serviceId: before.serviceId }, version: before.version },
        body: { places: count, active: true },
      });
    clearDraft();
  };
  const field = (name: keyof typeof initial) => ({
    label: t(name),
    value: draft[name],
    error: fieldError(error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm aria-label={t('add')} error={error} onSubmit={() => void send().catch(() => undefined)}>
      <Stack maw={480}>
        <NativeSelect {...field('code')} data={CODES.map((value) => ({ value, label: t(`terms:${value}`) }))} />
        {places.length > 1 && (
          <NativeSelect
            {...field('placeId')}
            data={places.map(({ placeId, country, label }) => ({ value: placeId, label: `${format.country(country)}: ${label}` }))}
          />
        )}
        <TextInput {...field('places')} description={t('places-explained')} type="number" min={0} required />
        <Button type="submit" variant="default" w="fit-content" loading={add.isPending || change.isPending}>
          {t('add')}
        </Button>
        {(add.isSuccess || change.isSuccess) && error === null && <Text role="status">{t('saved')}</Text>}
      </Stack>
    </CheckedForm>
  );
}

function Offered({ partner: { partnerId, places: sites }, service }: { readonly partner: Partner; readonly service: Service }) {
  const { t } = useTranslation(['offer', 'terms']);
  const format = useFormat();
  const [isLimiting, setLimiting] = useState(false);
  const change = api.useMutation('patch', '/api/partners/{id}/services/{serviceId}');
  const { serviceId, placeId, code, country, places, active, version } = service;
  const site = sites.find((each) => each.placeId === placeId)?.label;
  const what = `${t(`terms:${code}`)} (${[format.country(country), site].filter(Boolean).join(comma())})`;
  const action = t(active ? 'stop' : 'again');
  return (
    <List.Item>
      {what}: {t('a-day', { places: format.number(places) })}
      {!active && ` · ${t('stopped')}`}{' '}
      <Button
        size="compact-xs"
        variant="default"
        loading={change.isPending}
        aria-label={`${action}: ${what}`}
        onClick={() =>
          change.mutate({
            params: { path: { id: partnerId, serviceId }, version },
            body: { active: !active },
          })
        }
      >
        {action}
      </Button>{' '}
      {!isLimiting && (
        <Button size="compact-xs" variant="default" aria-label={`${t('limits')}: ${what}`} onClick={() => setLimiting(true)}>
          {t('limits')}
        </Button>
      )}
      <LimitsSummary service={service} />
      {isLimiting && <Limits partnerId={partnerId} service={service} what={what} onDone={() => setLimiting(false)} />}
      {change.error !== null && <ProblemNotice error={change.error} isWrite />}
    </List.Item>
  );
}

/** Lists a partner's services. A partner without any receives no requests. */
export function Offer({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('offer');
  const { partnerId } = partner;
  const [isWhole, showWhole] = useState(false);
  const offered = api.useQuery('get', '/api/partners/{id}/services', { params: { path: { id: partnerId } } });
  return (
    <TitledSection id="offer" title={t('title')}>
      <Loaded query={offered}>
        {({ items }) => (
          <Stack>
            <SeveralServices partner={partner} offered={items} />
            <OfferForm partner={partner} offered={items} />
            {items.length === 0 ? (
              <Text>{t('none')}</Text>
            ) : (
              <List spacing="xs">
                {items.slice(0, isWhole ? undefined : INITIAL_ROWS).map((service) => (
                  <Offered key={service.serviceId} partner={partner} service={service} />
                ))}
              </List>
            )}
            {items.length > INITIAL_ROWS && !isWhole && (
              <Button variant="default" w="fit-content" onClick={() => showWhole(true)}>
                {t('all', { count: items.length })}
              </Button>
            )}
          </Stack>
        )}
      </Loaded>
    </TitledSection>
  );
}
