import { Paper } from '@mantine/core';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { problemOf } from '../../shared/api/problem.js';
import type { components } from '../../shared/api/schema.js';
import type { Role } from '../../shared/app/area.js';
import type { Language } from '../../shared/app/language.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { ListForm } from './list-form.js';
import type { LabelledPosition } from './list-form.js';

type Staff = readonly components['schemas']['StaffOrganisationDto'][];
type Send = ComponentProps<typeof ListForm>['send'];

const ROLE_ALIASES: Partial<Record<Role, string>> = {
  dpo: 'data protection officer',
  'partner-coordinator': 'coordinator',
  'partner-liaison': 'liaison',
};

function partsOf(position: string): { role: Role; organisation: string } {
  const [role, organisation = ''] = position.split(' ');
  return { role: role as Role, organisation };
}

/** The staff roles, and the coordinator of each partner on the directory's first page. */
function usePositions(staff: Staff): LabelledPosition[] {
  const { t } = useTranslation('terms');
  const organisationName = useOrganisationName();
  const partners = api.useQuery('get', '/api/partners').data?.items ?? [];
  const position = (role: Role, organisation: string, name: string): LabelledPosition => ({
    value: `${role} ${organisation}`,
    label: `${t(`who.${role}`)} · ${name}`,
    roleNames: [role, t(`who.${role}`), ROLE_ALIASES[role] ?? role],
    organisationNames: [organisation, name],
  });
  return [
    ...staff.flatMap(({ organisation, roles }) => roles.map((role) => position(role, organisation, organisationName(organisation)))),
    ...partners.map(({ organisation, name }) => position('partner-coordinator', organisation, name)),
  ];
}

/** Bulk invitation: one operator invites from a list, and a second approves from a separate list. */
export function Lists({ staff }: { readonly staff: Staff }) {
  const { t, i18n } = useTranslation('people');
  const positions = usePositions(staff);
  const invitation = api.useMutation('post', '/api/invitations');
  const releases = api.useMutation('post', '/api/invitations/releases');
  const invite: Send = async (people, report) => {
    for (const { email, name, position } of people) {
      const { role, organisation } = partsOf(position);
      const body = { email, organisation, roles: [role], language: i18n.language as Language, ...(name === '' ? {} : { name }) };
      try {
        await invitation.mutateAsync({ body });
        report(email, { isDone: true, message: t('invite.done') });
      } catch (error) {
        // Continue after an invalid address, which affects only one person. Rethrow any other error, which would recur for everyone else.
        if (problemOf(error)?.errors?.some(({ pointer }) => pointer === '#/email') !== true) throw error;
        report(email, { isDone: false, message: fieldError(error, '#/email') });
      }
    }
  };
  const approve: Send = async (people, report) => {
    const { outcomes } = await releases.mutateAsync({
      body: { people: people.map(({ email, position }) => ({ email, ...partsOf(position) })) },
    });
    for (const [at, { email }] of people.entries()) {
      const outcome = outcomes[at] ?? 'no-match';
      report(email, { isDone: outcome === 'released', message: t(`list.${outcome}`) });
    }
  };
  return (
    <Paper withBorder p="md">
      <details>
        <summary>{t('list.invite')}</summary>
        <ListForm purpose="invite" positions={positions} send={invite} />
      </details>
      <details>
        <summary>{t('list.approve')}</summary>
        <ListForm purpose="approve" positions={positions} send={approve} />
      </details>
    </Paper>
  );
}
