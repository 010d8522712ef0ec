import { Alert, Button, NativeSelect, Paper, Stack, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { LANGUAGES } from '../../shared/app/language.js';
import type { Language } from '../../shared/app/language.js';
import { useMe } from '../../shared/app/person.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useKept } from '../../shared/ui/form-state.js';
import { useOrganisations } from '../../shared/ui/organisations.js';

type Invitation = components['schemas']['NewInvitationDto'];
const COLLEAGUES = ['partner-caseworker', 'partner-coordinator'] as const satisfies readonly Invitation['roles'][number][];

interface Props {
  readonly isForColleagues: boolean;
  /** Organisations whose staff sign in with an invited account. */
  readonly staff: readonly components['schemas']['StaffOrganisationDto'][];
}

/** An operator invites staff, and the first person of a partner, who invites the others. The link is mailed and shown to nobody. */
export function InviteForm({ isForColleagues, staff }: Props) {
  const { t, i18n } = useTranslation(['people', 'terms']);
  const own = useMe().organisation;
  const called = useOrganisations();
  const positions = staff.map(({ organisation, roles }) => ({
    group: called(organisation),
    items: roles.map((role) => ({ value: `${role} ${organisation}`, label: t(`terms:who.${role}`) })),
  }));
  const initial = {
    // A staff role is followed by its organisation.
    role: isForColleagues ? 'partner-caseworker' : staff.length > 0 ? '' : 'partner-coordinator',
    organisation: isForColleagues ? own : '',
    name: '',
    email: '',
    language: i18n.language as Language,
  };
  const [typed, keep, forget] = useKept('new invitation', initial);
  const invite = api.useMutation('post', '/api/invitations');
  const send = async (): Promise<void> => {
    const { name, email, language } = typed;
    const [role, organisation = typed.organisation] = typed.role.split(' ');
    const roles = [role] as Invitation['roles'];
    await invite.mutateAsync({ body: { email, language, organisation, roles, ...(name === '' ? {} : { name }) } });
    forget();
  };
  const field = (name: keyof typeof initial) => ({
    label: t(`invite.${name}`),
    value: typed[name],
    error: fieldError(invite.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <Paper withBorder p="md">
      <CheckedForm
        error={invite.error}
        aria-label={t('invite')}
        onSubmit={() => {
          send().catch(() => undefined); // shown in the summary
        }}
      >
        <Stack maw={560}>
          {isForColleagues && (
            <NativeSelect
              {...field('role')}
              description={t('invite.role-explained')}
              data={COLLEAGUES.map((value) => ({ value, label: t(`terms:who.${value}`) }))}
            />
          )}
          {staff.length > 0 && (
            <NativeSelect
              {...field('role')}
              required
              data={['', ...positions, { value: 'partner-coordinator', label: t('terms:who.partner-coordinator') }]}
            />
          )}
          {!isForColleagues && typed.role === 'partner-coordinator' && <TextInput {...field('organisation')} required maxLength={64} />}
          <TextInput {...field('name')} maxLength={100} autoComplete="off" />
          <TextInput {...field('email')} type="email" required maxLength={254} autoComplete="off" />
          <NativeSelect {...field('language')} data={Object.entries(LANGUAGES).map(([value, label]) => ({ value, label }))} />
          <Button type="submit" w="fit-content" loading={invite.isPending}>
            {t('invite')}
          </Button>
          {invite.isSuccess && (
            <Alert color="green" role="status" title={t('invite.done')}>
              {t('invite.sent')}
            </Alert>
          )}
        </Stack>
      </CheckedForm>
    </Paper>
  );
}
