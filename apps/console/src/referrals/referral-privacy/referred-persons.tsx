import { Button, Group, Stack, Text, Title } from '@mantine/core';
import { PERSON_LANGUAGE_NAMES } from '@safeguard/vocabulary/languages';
import type { PersonLanguage } from '@safeguard/vocabulary/languages';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAccountName } from '../../shared/ui/account-names.js';
import { api, BY_CURSOR, client } from '../../shared/api/client.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { TranslationSelect } from '../../shared/ui/translation-select.js';
import { useFacts } from '../../shared/facts/facts.js';
import { comma, isolated, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { useDownload } from '../../shared/ui/use-download.js';
import { Actions } from '../record-form/actions.js';
import { Card } from '../../shared/ui/card.js';
import { ReferralSearchResults, SearchForm } from '../referral-queue/search.js';
import type { ListedReferral } from '../referral-queue/search.js';
import { ReferralStateBadge } from '../referral/badges.js';
import { useCommonFields } from '../referral/record-fields.js';

function Export({ referral: { referralId, number } }: { readonly referral: ListedReferral }) {
  const { t } = useTranslation('protection');
  const [language, setLanguage] = useState<PersonLanguage | ''>('');
  const path = { referralId };
  const query = language === '' ? {} : { language };
  const page = useDownload(`${number}.html`, () =>
    client.GET('/api/referrals/{referralId}/export/page', { params: { path, query }, parseAs: 'blob' }),
  );
  const data = useDownload(`${number}.json`, () => client.GET('/api/referrals/{referralId}/export', { params: { path }, parseAs: 'blob' }));
  const archive = useDownload(`${number}.zip`, () =>
    client.GET('/api/referrals/{referralId}/export/archive', { params: { path, query }, parseAs: 'blob' }),
  );
  const error = page.error ?? data.error ?? archive.error;
  return (
    <Card title={t('export')}>
      <Stack gap="xs">
        <ProveIdentity />
        <TranslationSelect
          w="fit-content"
          label={t('export.language')}
          value={language}
          names={{ '': t('export.own-language'), ...PERSON_LANGUAGE_NAMES }}
          onChange={({ currentTarget }) => setLanguage(currentTarget.value as typeof language)}
        />
        <Group gap="xs">
          <Button size="xs" loading={page.isFetching} onClick={page.start}>
            {t('export.page')}
          </Button>
          <Button size="xs" variant="default" loading={data.isFetching} onClick={data.start}>
            {t('export.data')}
          </Button>
          <Button size="xs" variant="default" loading={archive.isFetching} onClick={archive.start}>
            {t('export.archive')}
          </Button>
        </Group>
        {error !== undefined && <ProblemNotice error={error} />}
      </Stack>
    </Card>
  );
}

function Accesses({ referralId }: { readonly referralId: string }) {
  const { t } = useTranslation(['referral-privacy', 'record']);
  const accountName = useAccountName();
  const format = useFormat();
  const organisationName = useOrganisationName();
  const { whoOf } = useFacts();
  const log = api.useInfiniteQuery('get', '/api/referrals/{referralId}/accesses', { params: { path: { referralId } } }, BY_CURSOR);
  return (
    <Card title={t('accesses')}>
      <Loaded query={log}>
        {({ pages }) => (
          <ul className="entries">
            {pages
              .flatMap(({ items }) => items)
              .map(({ entry, at, action, actor, organisation, roles }) => (
                <li key={entry}>
                  <Text size="sm">
                    {t(`record:act.${action}`, { defaultValue: action })} · {accountName(actor)} (
                    {[organisationName(organisation), ...roles.map(whoOf)].join(comma())})
                  </Text>
                  <Text size="sm">{format.time(at)}</Text>
                </li>
              ))}
          </ul>
        )}
      </Loaded>
      {log.hasNextPage && (
        <Button size="xs" variant="default" mt="xs" loading={log.isFetchingNextPage} onClick={() => void log.fetchNextPage()}>
          {t('accesses.more')}
        </Button>
      )}
    </Card>
  );
}

function ReferralActions({ referral }: { readonly referral: ListedReferral }) {
  const { t } = useTranslation(['referral-privacy', 'referral']);
  const { reasons } = useCommonFields();
  const [isErased, setErased] = useState(false);
  const { referralId, number, state } = referral;
  if (isErased) return <Confirmation>{t('erased')}</Confirmation>;
  return (
    <>
      <Title order={2}>{t('referral:title', { number: isolated(number) })}</Title>
      <div className="cards">
        <Export referral={referral} />
        <Card title={t('erasure')}>
          <Text size="sm">{t(state === 'closed' ? 'erase.effect' : 'erasure.open')}</Text>
          <Actions
            referralId={referralId}
            actions={[
              state === 'closed' && {
                route: 'erasure',
                title: t('erase'),
                fields: [reasons],
                needsProof: true,
                onDone: () => setErased(true),
              },
            ]}
          />
        </Card>
      </div>
      <div className="cards">
        <Accesses referralId={referralId} />
      </div>
    </>
  );
}

/** For a data subject's request: the access log, the export and the erasure of one referral. */
export function Screen() {
  const { t } = useTranslation('referral-privacy');
  const [searchText, setSearchText] = useState('');
  const [chosen, choose] = useState<ListedReferral>();
  const search = (text: string): void => {
    choose(undefined);
    setSearchText(text);
  };
  return (
    <Page title={t('menu')}>
      <Text>{t('intro')}</Text>
      <SearchForm onSearch={search} />
      {chosen !== undefined && <ReferralActions referral={chosen} />}
      {chosen === undefined && searchText !== '' && (
        <ReferralSearchResults text={searchText}>
          {(item) => (
            <Group key={item.referralId} py={4}>
              <Button size="xs" variant="default" aria-label={`${t('choose')}: ${item.number}`} onClick={() => choose(item)}>
                {t('choose')}
              </Button>
              <Text size="sm">
                <bdi>{item.number}</bdi> <bdi>{item.name}</bdi>
              </Text>
              <ReferralStateBadge state={item.state} />
            </Group>
          )}
        </ReferralSearchResults>
      )}
    </Page>
  );
}
