import { Alert, Button, List, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { BarredPartners } from './barred-partners.js';
import { useRequestOf } from './request-of.js';

type Matching = components['schemas']['MatchingView'];

/** Why somebody is not asked: what the case needs, and (named where partners are vetted) what the vetting lacks. */
function useObstacles() {
  const { t, i18n } = useTranslation(['support', 'operator']);
  const sayOf = (code: string): string => {
    const known = [`support:obstacle.${code}`, `operator:obstacle.${code}`].find((key) => i18n.exists(key));
    return known === undefined ? code : t(known as 'obstacle.language');
  };
  return (codes: readonly string[]): string => codes.map(sayOf).join(' ');
}

/** @param open what an unanswered request means at present */
function Explained({ matching, open }: { readonly matching: Matching; readonly open: 'open' | 'unsent' | 'paused' }) {
  const { t } = useTranslation(['support', 'terms']);
  const format = useFormat();
  const obstaclesOf = useObstacles();
  const { suitable, partners, excluded, notSuitable, elsewhere, shortNotice } = matching;
  const named = (services: Matching['partners'][number]['gives']): string => services.map((code) => t(`terms:${code}`)).join(comma());
  return (
    <Stack gap="xs">
      {suitable === 0 && <Alert color="yellow">{t('matching.nobody')}</Alert>}
      {partners.length > 0 && (
        <List spacing="xs">
          {partners.map(({ placeId, name, gives, asked }) => (
            <List.Item key={placeId}>
              <strong>{name}</strong>: {asked === null ? t('matching.could') : t(`asked.${asked.state === 'open' ? open : asked.state}`)}{' '}
              <Text span size="sm" c="dimmed">
                {named(asked?.services ?? gives)}
              </Text>
            </List.Item>
          ))}
        </List>
      )}
      {excluded.length > 0 && (
        <>
          <Title order={4} size="md">
            {t('matching.excluded', { count: notSuitable })}
          </Title>
          <List spacing="xs">
            {excluded.map(({ placeId, name, obstacles }) => (
              <List.Item key={placeId}>
                <strong>{name}</strong>: {obstaclesOf(obstacles)}
              </List.Item>
            ))}
          </List>
        </>
      )}
      {elsewhere > 0 && <Text>{t('matching.elsewhere', { count: elsewhere })}</Text>}
      {shortNotice.map(({ code, readyFrom }) => (
        <Text key={code} size="sm">
          {t('matching.short-notice', { service: t(`terms:${code}`), when: format.day(readyFrom) })}
        </Text>
      ))}
      <BarredPartners matching={matching} />
    </Stack>
  );
}

interface Props {
  readonly caseRef: string;
  /** Something is needed and nobody was asked for it: said without being asked. */
  readonly isStuck: boolean;
}

/** Who was asked for support and who was not, each with the reasons: only who knows them can do something about it. */
export default function MatchingOf({ caseRef, isStuck }: Props) {
  const { t } = useTranslation('support');
  const [isOpen, setOpen] = useState(isStuck);
  const { request, requestId } = useRequestOf(caseRef);
  const open = request?.paused === true ? 'paused' : request?.provisional === true ? 'unsent' : 'open';
  const matching = api.useQuery(
    'get',
    '/api/support-requests/{id}/matching',
    { params: { path: { id: requestId ?? '' } } },
    { enabled: requestId !== undefined && isOpen },
  );
  if (requestId === undefined) return null;
  if (!isOpen)
    return (
      <Button variant="default" w="fit-content" onClick={() => setOpen(true)}>
        {t('matching.title')}
      </Button>
    );
  return (
    <section aria-labelledby="matching">
      <Title order={3} id="matching" mb="xs">
        {t('matching.title')}
      </Title>
      <Loaded query={matching}>{(found) => <Explained matching={found} open={open} />}</Loaded>
    </section>
  );
}
