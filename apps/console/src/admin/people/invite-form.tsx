import { Alert, Button, NativeSelect, Paper, Stack, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { LANGUAGES } from '../../shared/app/language.js';
import type { Language } from '../../shared/app/language.js';
import { useMe } from '../../shared/app/person.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

type Invitation = components['schemas']['NewInvitationDto'];
const COLLEAGUES = ['partner-caseworker', 'partner-coordinator'] as const satisfies readonly Invitation['roles'][number][];

/** An operator lets in the first person of a partner, who invites the others. Their link is sent to them and shown to nobody. */
export function InviteForm({ isForColleagues }: { readonly isForColleagues: boolean }) {
  const { t, i18n } = useTranslation(['people', 'terms']);
  const own = useMe().organisation;
  const initial = {
    role: isForColleagues ? 'partner-caseworker' : 'partner-coordinator',
    organisation: isForColleagues ? own : '',
    name: '',
    email: '',
    language: i18n.language as Language,
  };
  const [typed, keep, forget] = useKept('new invitation', initial);
  const invite = api.useMutation('post', '/api/invitations');
  const send = async (): Promise<void> => {
    const { role, name, ...rest } = typed;
    await invite.mutateAsync({ body: { ...rest, roles: [role as (typeof COLLEAGUES)[number]], ...(name === '' ? {} : { name }) } });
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
      <form
        aria-label={t('invite')}
        onSubmit={(event) => {
          event.preventDefault();
          send().catch(() => undefined); // shown below
        }}
      >
        <Stack maw={560}>
          {isForColleagues ? (
            <NativeSelect
              {...field('role')}
              description={t('invite.role-explained')}
              data={COLLEAGUES.map((value) => ({ value, label: t(`terms:who.${value}`) }))}
            />
          ) : (
            <TextInput {...field('organisation')} required maxLength={64} />
          )}
          <TextInput {...field('name')} maxLength={100} autoComplete="off" />
          <TextInput {...field('email')} type="email" required maxLength={254} autoComplete="off" />
          <NativeSelect {...field('language')} data={Object.entries(LANGUAGES).map(([value, label]) => ({ value, label }))} />
          {invite.error !== null && <ProblemNotice error={invite.error} isWrite />}
          <Button type="submit" w="fit-content" loading={invite.isPending}>
            {t('invite')}
          </Button>
          {invite.isSuccess && (
            <Alert color="green" role="status" title={t('invite.done')}>
              {t('invite.sent')}
            </Alert>
          )}
        </Stack>
      </form>
    </Paper>
  );
}
