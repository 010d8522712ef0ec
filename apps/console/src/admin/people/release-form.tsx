import { Button, Stack, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

/** The second operator is not shown where the link went: he says where it must have gone. */
export function ReleaseForm({ invitationId, isStaff }: { readonly invitationId: string; readonly isStaff: boolean }) {
  const { t } = useTranslation('people');
  const [typed, keep, forget] = useKept(`release of ${invitationId}`, { email: '' });
  const release = api.useMutation('post', '/api/invitations/{invitationId}/release');
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        release.mutateAsync({ params: { path: { invitationId } }, body: typed }).then(forget, () => undefined); // shown below
      }}
    >
      <Stack gap="xs" mt="xs" maw={560}>
        <TextInput
          label={t(isStaff ? 'invitation.staff-address' : 'invitation.address')}
          description={t(isStaff ? 'invitation.staff-address-explained' : 'invitation.address-explained')}
          type="email"
          required
          maxLength={254}
          autoComplete="off"
          value={typed.email}
          error={fieldError(release.error, '#/email')}
          onChange={({ currentTarget }) => keep({ email: currentTarget.value })}
        />
        {release.error !== null && <ProblemNotice error={release.error} isWrite />}
        <Button type="submit" size="xs" w="fit-content" loading={release.isPending}>
          {t('invitation.release')}
        </Button>
      </Stack>
    </form>
  );
}
