import { Badge, Button, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { comma, useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { LongList } from '../../shared/ui/long-list.js';
import { SideNote } from '../../shared/ui/notes.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { Page } from '../../shared/ui/page.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';
import { inviterRoleOf } from '../../shared/app/roles.js';
import { ConfirmAction } from '../../shared/form/confirm-action.js';
import { InviteForm } from './invite-form.js';
import { Lists } from './lists.js';
import { NoStaff } from './no-staff.js';
import type { Staff } from './positions.js';
import { ReleaseForm } from './release-form.js';
import { RoleChange } from './role-change.js';

const LinkAccounts = lazy(() => import('../../partners/directory/link-accounts.js'));

type Invitation = components['schemas']['AccountInvitationDto'];
type Account = components['schemas']['AccountDto'];

interface InvitationProps {
  readonly invitation: Invitation;
  readonly invitedBy: string;
  /** Only an operator or senior officer other than the inviter can approve an invitation. */
  readonly mayRelease: boolean;
}

function InvitationCard({ invitation, invitedBy, mayRelease }: InvitationProps) {
  const { t } = useTranslation(['people', 'terms']);
  const format = useFormat();
  const organisationName = useOrganisationName();
  const { invitationId, organisation, roles, state, expiresAt, name, email } = invitation;
  const params = { path: { invitationId } };
  const revoke = api.useMutation('post', '/api/invitations/{invitationId}/revocation');
  const isOpen = state === 'waiting' || state === 'open';
  return (
    <Paper withBorder p="sm" mb="xs">
      <Group justify="space-between" align="flex-start">
        <Stack gap={2}>
          <Text fw={600}>
            {organisationName(organisation)} · {roles.map((role) => t(`terms:who.${role}`)).join(comma())}
          </Text>
          {(name ?? email) !== undefined && (
            <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
              <bdi>{name}</bdi>
              {name !== undefined && email !== undefined && ' · '}
              <bdi>{email}</bdi>
            </Text>
          )}
          <SideNote>
            {t(invitation.invitedBy === 'system' ? 'invited-by-command' : 'invited-by', { who: invitedBy, when: format.time(expiresAt) })}
          </SideNote>
        </Stack>
        <Badge variant="dot" tt="none">
          {t(`invitation.${state}`)}
        </Badge>
      </Group>
      {state === 'waiting' && mayRelease && <ReleaseForm invitationId={invitationId} isStaff={!roles.includes('partner-coordinator')} />}
      {isOpen && (
        <Group mt="xs">
          <Button size="xs" variant="default" loading={revoke.isPending} onClick={() => revoke.mutate({ params })}>
            {t('invitation.revoke')}
          </Button>
        </Group>
      )}
      {revoke.error !== null && <ProblemNotice error={revoke.error} isWrite />}
    </Paper>
  );
}

interface AccountProps {
  readonly account: Account;
  readonly staff: Staff;
  readonly nameOf: (user: string) => string;
}

function AccountCard({ account, staff, nameOf }: AccountProps) {
  const me = useMe();
  const { t } = useTranslation(['people', 'terms']);
  const format = useFormat();
  const organisationName = useOrganisationName();
  const { accountId, name, organisation, roles, signedInAt, endedAt, lastOf, invitedBy, mayEnd } = account;
  const offered = staff.find((each) => each.organisation === organisation)?.roles ?? [];
  const mayChange = me.may('account.change-roles') && endedAt === null && roles.every((role) => offered.some((each) => each === role));
  const warning = lastOf === null ? '' : ` ${t(`account.last-of-${lastOf}`, { organisation: organisationName(organisation) })}`;
  return (
    <Paper withBorder p="sm" mb="xs">
      <Group justify="space-between" align="flex-start">
        <Stack gap={2}>
          <Text fw={600}>{name}</Text>
          <SideNote>
            {organisationName(organisation)} · {roles.map((role) => t(`terms:who.${role as 'officer'}`)).join(comma())}
          </SideNote>
          {invitedBy !== null && (
            <Text size="sm">
              {t(invitedBy === 'system' ? 'account.invited-by-command' : 'account.invited-by', { who: nameOf(invitedBy) })}
            </Text>
          )}
          <Text size="sm">{signedInAt === null ? t('account.never') : t('account.signed-in', { when: format.time(signedInAt) })}</Text>
        </Stack>
        {endedAt === null && mayEnd && (
          <ConfirmAction
            label={t('account.end')}
            about={name}
            consequence={t('account.end-sure', { name }) + warning}
            path="/api/accounts/{accountId}/end"
            params={{ accountId }}
          />
        )}
        {endedAt !== null && <Text size="sm">{t('account.ended', { when: format.day(endedAt) })}</Text>}
      </Group>
      {mayChange && <RoleChange account={account} offered={offered} nameOf={nameOf} />}
    </Paper>
  );
}

/** Lists the invitations and the resulting accounts of users who have no external directory. */
export function Screen() {
  const { t } = useTranslation('people');
  const me = useMe();
  const inviterRole = inviterRoleOf(me);
  const invitations = api.useInfiniteQuery('get', '/api/invitations', { params: { query: {} } }, BY_CURSOR);
  const accounts = api.useInfiniteQuery('get', '/api/accounts', { params: { query: {} } }, BY_CURSOR);
  const staff = invitations.data?.pages[0]?.staff ?? [];
  const invitesPartners = inviterRole === 'operator' || inviterRole === 'senior-officer' || inviterRole === 'partner-coordinator';
  const withStaff = inviterRole === 'operator' ? 'staff' : inviterRole;
  const withoutStaff = inviterRole === 'senior-officer' ? 'partners-only' : inviterRole;
  const explanation = (staff.length > 0 ? withStaff : withoutStaff) ?? 'officer';
  const accountName = useAccountName();
  const known = accounts.data?.pages.flatMap((page) => page.items) ?? [];
  const inviters = [...(invitations.data?.pages ?? []), ...(accounts.data?.pages ?? [])].flatMap((page) => page.inviters);
  /** An invited user's id is an account id rather than a readable name, so the name is looked up. */
  const nameOf = (user: string): string =>
    inviters.find((each) => each.user === user)?.name ??
    known.find(({ accountId }) => user.endsWith(`|${accountId}`))?.name ??
    accountName(user);
  return (
    <Page title={t('menu')}>
      <Text>{t(`explained.${explanation}`)}</Text>
      {invitations.isSuccess && staff.length === 0 && me.may('account.approve') && (
        <Text>
          <NoStaff />
        </Text>
      )}
      {(invitesPartners || staff.length > 0 || me.may('account.approve')) && !invitations.isPending && <ProveIdentity />}
      {(invitesPartners || staff.length > 0) && !invitations.isPending && (
        <>
          <InviteForm staff={staff} isForPartner={inviterRole === 'partner-coordinator'} />
          {me.may('account.approve') && <Lists staff={staff} />}
        </>
      )}
      <Title order={2}>{t('invitations')}</Title>
      <Loaded query={invitations}>
        {({ pages }) => (
          <LongList
            label={t('invitations')}
            items={pages.flatMap((page) => page.items)}
            keyOf={({ invitationId }) => invitationId}
            rowHeight={110}
            more={invitations}
            empty={t('invitations.none')}
          >
            {(invitation) => (
              <InvitationCard
                invitation={invitation}
                invitedBy={nameOf(invitation.invitedBy)}
                mayRelease={me.may('account.approve') && invitation.invitedBy !== me.userId}
              />
            )}
          </LongList>
        )}
      </Loaded>
      <Title order={2}>{t('accounts')}</Title>
      <Loaded query={accounts}>
        {({ pages }) => (
          <LongList
            label={t('accounts')}
            items={pages.flatMap((page) => page.items)}
            keyOf={({ accountId }) => accountId}
            rowHeight={118}
            more={accounts}
            empty={t('accounts.none')}
          >
            {(account) => <AccountCard account={account} staff={staff} nameOf={nameOf} />}
          </LongList>
        )}
      </Loaded>
      {me.may('account.link') && (
        <Suspense>
          <LinkAccounts />
        </Suspense>
      )}
    </Page>
  );
}
