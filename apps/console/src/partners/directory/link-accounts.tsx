import { Button, List, Stack, Text, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { problemOf } from '../../shared/api/problem.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { useFormat } from '../../shared/ui/format.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { TitledSection } from '../../shared/ui/titled-section.js';

const EMPTY = { one: '', other: '' };

function NeverSeen({ accounts }: { readonly accounts: readonly string[] }) {
  const { t } = useTranslation('directory');
  return (
    <Text span inherit display="block" fw={700} style={{ overflowWrap: 'anywhere' }}>
      {t('link.never-seen')} <bdi>{accounts.join(', ')}</bdi>
    </Text>
  );
}

/** Lets an operator link two accounts of the same person, so that they count as one signatory. */
export default function LinkAccounts() {
  const { t } = useTranslation('directory');
  const format = useFormat();
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft('one person', EMPTY);
  const known = api.useQuery('get', '/api/accounts/links');
  const link = api.useMutation('post', '/api/accounts/links', sendsDraft);
  const wrong = problemOf(link.error)?.errors?.map(({ pointer }) => pointer) ?? [];
  const field = (name: keyof typeof EMPTY, index: number) => ({
    label: t(`link.${name}`),
    required: true,
    maxLength: 401,
    dir: 'ltr',
    autoComplete: 'off',
    value: draft[name],
    error: wrong.some((pointer) => pointer === '#/accounts' || pointer === `#/accounts/${String(index)}`) ? t('link.form') : undefined,
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  const send = async (): Promise<void> => {
    await link.mutateAsync({ body: { accounts: [draft.one.trim(), draft.other.trim()] } });
    clearDraft();
  };
  return (
    <TitledSection id="one-person" title={t('link')}>
      <CheckedForm aria-labelledby="one-person" error={link.error} onSubmit={() => void send().catch(() => undefined)}>
        <Stack maw={560}>
          <Text>{t('link.explained')}</Text>
          <TextInput {...field('one', 0)} description={t('link.form')} />
          <TextInput {...field('other', 1)} />
          <Button type="submit" variant="default" w="fit-content" loading={link.isPending}>
            {t('link.do')}
          </Button>
          {link.isSuccess && (
            <Text role="status">{link.data.neverSeen.length === 0 ? t('link.done') : <NeverSeen accounts={link.data.neverSeen} />}</Text>
          )}
        </Stack>
      </CheckedForm>
      <List mt="sm" size="sm">
        {known.data?.links.map(({ linkId, accounts, linkedAt, neverSeen }) => (
          <List.Item key={linkId} style={{ overflowWrap: 'anywhere' }}>
            <bdi>{accounts.join(' = ')}</bdi> · {format.day(linkedAt)}
            {neverSeen.length > 0 && <NeverSeen accounts={neverSeen} />}
          </List.Item>
        ))}
      </List>
    </TitledSection>
  );
}
