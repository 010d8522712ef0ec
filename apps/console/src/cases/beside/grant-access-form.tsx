import { Button, Group, NativeSelect, Stack, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { LANGUAGES } from '../../shared/app/language.js';
import { useFacts } from '../../shared/facts/facts.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';

type Invitation = components['schemas']['NewInvitationDto'];

const ROLES = ['representative', 'guardian', 'counsellor'] as const;
const EMPTY = { role: 'representative', organisation: '', email: '', language: 'en' };

interface Props {
  readonly to: { readonly caseRef: string } | { readonly referralId: string };
  readonly onDone: (wasSent: boolean) => void;
}

/** Their link is sent to them and shown to nobody, not to whoever invites either. */
export function GrantAccessForm({ to, onDone }: Props) {
  const { t } = useTranslation('beside');
  const { whoOf } = useFacts();
  const [typed, keep, forget] = useKept(`let in ${Object.values(to).join()}`, EMPTY);
  const invite = api.useMutation('post', '/api/invitations');
  const send = async (): Promise<void> => {
    const { role, ...where } = typed;
    await invite.mutateAsync({ body: { ...where, roles: [role], ...to } as Invitation });
    forget();
    onDone(true);
  };
  const cancel = (): void => {
    forget();
    onDone(false);
  };
  const field = (name: keyof typeof EMPTY) => ({
    label: t(name),
    value: typed[name],
    error: fieldError(invite.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => keep({ ...typed, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm
      error={invite.error}
      aria-label={t('let-in')}
      onSubmit={() => {
        send().catch(() => undefined); // shown in the summary
      }}
    >
      <Stack maw={560}>
        <ProveIdentity />
        <NativeSelect {...field('role')} data={ROLES.map((value) => ({ value, label: whoOf(value) }))} />
        <TextInput {...field('organisation')} description={t('organisation.explained')} required maxLength={64} />
        <TextInput {...field('email')} description={t('email.explained')} type="email" required maxLength={254} autoComplete="off" />
        <NativeSelect {...field('language')} data={Object.entries(LANGUAGES).map(([value, label]) => ({ value, label }))} />
        <Group>
          <Button type="submit" loading={invite.isPending}>
            {t('send')}
          </Button>
          <Button variant="default" onClick={cancel}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}
