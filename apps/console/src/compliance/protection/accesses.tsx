import { NativeSelect, Paper, Stack, Text } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { PERSONAL_ACTS } from '@safeguard/vocabulary/personal-acts';
import type { PersonalAct } from '@safeguard/vocabulary/personal-acts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { Page } from '../../shared/ui/page.js';
import { useAccountName } from '../../shared/ui/account-names.js';

const PURPOSES = ['safeguard-review', 'support', 'arrival-and-follow-up', 'oversight', 'legal-claim', 'statistics'] as const;

/** Lists who accessed a person's identity, and for what purpose. */
export function Screen() {
  const { t } = useTranslation(['protection', 'terms']);
  const accountName = useAccountName();
  const format = useFormat();
  const organisationName = useOrganisationName();
  const [action, setAction] = useState<PersonalAct | ''>('');
  const query = action === '' ? {} : { action };
  const accesses = api.useInfiniteQuery('get', '/api/identity-accesses', { params: { query } }, BY_CURSOR);
  const purposeOf = (purpose: string | null): string => {
    const known = PURPOSES.find((one) => one === purpose);
    return known === undefined ? '' : ` · ${t(`terms:purpose.${known}`)}`;
  };
  return (
    <Page title={t('menu.accesses')}>
      <Text>{t('accesses.explained')}</Text>
      <NativeSelect
        w="fit-content"
        label={t('act')}
        value={action}
        data={[{ value: '', label: t('all') }, ...PERSONAL_ACTS.map((value) => ({ value, label: t(`terms:action.${value}`) }))]}
        onChange={({ currentTarget }) => setAction(currentTarget.value as typeof action)}
      />
      <Loaded query={accesses}>
        {({ pages }) => (
          <LongList
            label={t('menu.accesses')}
            items={pages.flatMap((page) => page.items)}
            keyOf={({ entry }) => entry}
            rowHeight={86}
            more={accesses}
            empty={t('accesses.none')}
          >
            {({ at, action: act, actor, organisation, roles, caseRef, purpose, transferGround }) => (
              <Paper withBorder p="sm" mb="xs">
                <Stack gap={2}>
                  <Text fw={600}>
                    {t(`terms:action.${act}`)}
                    {purposeOf(purpose)}
                  </Text>
                  <Text size="sm">
                    {t('case', { reference: caseNumberOf(caseRef) })} · {format.time(at)}
                  </Text>
                  <SideNote>
                    {transferGround !== null && `${t('terms:transfer-ground')}: ${t(`terms:transfer-ground.${transferGround}`)} · `}
                    {accountName(actor)} · {organisationName(organisation)} ·{' '}
                    {roles.map((role) => t(`terms:who.${role as 'officer'}`)).join(comma())}
                  </SideNote>
                </Stack>
              </Paper>
            )}
          </LongList>
        )}
      </Loaded>
    </Page>
  );
}
