import { Button, Group, NativeSelect, Stack, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { TranslationSelect } from '../../shared/ui/translation-select.js';
import { useFacts } from '../../shared/facts/facts.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { ProveIdentity } from '../../shared/ui/prove-identity.js';

type Invitation = components['schemas']['NewInvitationDto'];

const ROLES = ['representative', 'guardian', 'counsellor'] as const;
const EMPTY = { role: 'representative', organisation: '', email: '', language: 'en' };

interface Props {
  readonly to: { readonly caseRef: string } | { readonly referralId: string };
  /** The role that is chosen at first. */
  readonly firstRole?: 'representative' | 'assessor';
  readonly onDone: (wasSent: boolean) => void;
}

/** Invites a lawyer, guardian or counsellor, and to a return also an assessor. The link is sent to them and never displayed, not even to the inviter. */
export function GrantAccessForm({ to, firstRole = 'representative', onDone }: Props) {
  const { t } = useTranslation('representatives');
  const { whoOf } = useFacts();
  const [draft, saveDraft, clearDraft] = useDraft(`let in ${Object.values(to).join()}`, { ...EMPTY, role: firstRole });
  const invite = api.useMutation('post', '/api/invitations');
  const send = async (): Promise<void> => {
    const { role, ...where } = draft;
    await invite.mutateAsync({ body: { ...where, roles: [role], ...to } as Invitation });
    clearDraft();
    onDone(true);
  };
  const cancel = (): void => {
    clearDraft();
    onDone(false);
  };
  const field = (name: keyof typeof EMPTY) => ({
    label: t(name),
    value: draft[name],
    error: fieldError(invite.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  return (
    <CheckedForm
      error={invite.error}
      aria-label={t('let-in')}
      onSubmit={() => {
        send().catch(() => undefined); // The error summary shows the failure.
      }}
    >
      <Stack maw={560}>
        <ProveIdentity />
        <NativeSelect
          {...field('role')}
          data={[...ROLES, ...('caseRef' in to ? ['assessor'] : [])].map((value) => ({ value, label: whoOf(value) }))}
        />
        <TextInput {...field('organisation')} description={t('organisation.explained')} required maxLength={64} />
        <TextInput {...field('email')} description={t('email.explained')} type="email" required maxLength={254} autoComplete="off" />
        <TranslationSelect {...field('language')} />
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
