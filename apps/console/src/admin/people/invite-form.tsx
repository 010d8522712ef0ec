import { Alert, Button, NativeSelect, Paper, Stack, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { TranslationSelect } from '../../shared/ui/translation-select.js';
import type { Language } from '../../shared/app/language.js';
import { useMe } from '../../shared/app/person.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';

type Invitation = components['schemas']['NewInvitationDto'];
const COLLEAGUES = ['partner-caseworker', 'partner-coordinator'] as const satisfies readonly Invitation['roles'][number][];

interface Props {
  readonly isForColleagues: boolean;
  /** Organisations whose staff sign in with an invited account. */
  readonly staff: readonly components['schemas']['StaffOrganisationDto'][];
}

/** Operators invite staff and a partner's first user, who then invites colleagues. The link is sent by e-mail and never displayed. */
export function InviteForm({ isForColleagues, staff }: Props) {
  const { t, i18n } = useTranslation(['people', 'terms']);
  const own = useMe().organisation;
  const organisationName = useOrganisationName();
  const positions = staff.map(({ organisation, roles }) => ({
    group: organisationName(organisation),
    items: roles.map((role) => ({ value: `${role} ${organisation}`, label: t(`terms:who.${role}`) })),
  }));
  const initial = {
    // For staff, the value is the role followed by the organisation.
    role: isForColleagues ? 'partner-caseworker' : staff.length > 0 ? '' : 'partner-coordinator',
    organisation: isForColleagues ? own : '',
    name: '',
    email: '',
    language: i18n.language as Language,
  };
  const [draft, saveDraft, clearDraft] = useDraft('new invitation', initial);
  const invite = api.useMutation('post', '/api/invitations');
  const send = async (): Promise<void> => {
    const { name, email, language } = draft;
    const [role, organisation = draft.organisation] = draft.role.split(' ');
    const roles = [role] as Invitation['roles'];
    await invite.mutateAsync({ body: { email, language, organisation, roles, ...(name === '' ? {} : { name }) } });
    clearDraft();
  };
  const field = (name: keyof typeof initial) => ({
    label: t(`invite.${name}`),
    value: draft[name],
    error: fieldError(invite.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <Paper withBorder p="md">
      <CheckedForm
        error={invite.error}
        aria-label={t('invite')}
        onSubmit={() => {
          send().catch(() => undefined); // The error summary shows the failure.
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
          {!isForColleagues && draft.role === 'partner-coordinator' && <TextInput {...field('organisation')} required maxLength={64} />}
          <TextInput {...field('name')} maxLength={100} autoComplete="off" />
          <TextInput {...field('email')} type="email" required maxLength={254} autoComplete="off" />
          <TranslationSelect {...field('language')} />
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
