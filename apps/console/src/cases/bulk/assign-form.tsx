import { Group, NativeSelect, SimpleGrid, Stack, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, client } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { FormButtons } from '../../shared/form/form-buttons.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { selectionKey, OutcomeList, orThrow, useBulkAction } from './bulk-action.js';
import type { SelectedCase } from './bulk-action.js';

const EMPTY = { officer: '', team: '', deputy: '', from: '', until: '' };

/** Assigns cases to an officer or a team, and sets a deputy for the officer's absence. */
export function AssignForm({ cases, onDone }: { readonly cases: readonly SelectedCase[]; readonly onDone: () => void }) {
  const { t } = useTranslation('bulk');
  const accountName = useAccountName();
  const [{ officer, team, deputy, from, until }, saveDraft, clearDraft] = useDraft(`assign ${selectionKey(cases)}`, EMPTY);
  const draft = { officer, team, deputy, from, until };
  const [isEmpty, setEmpty] = useState(false);
  const { data } = api.useQuery('get', '/api/returns/assignees');
  const { run, outcomes, unread, isRunning, isFixed } = useBulkAction(cases);
  const end = (): void => {
    clearDraft();
    onDone();
  };
  const people = [
    { value: '', label: t('as-it-is') },
    ...(data?.items ?? []).filter(({ isAway }) => !isAway).map(({ user, name }) => ({ value: user, label: name ?? accountName(user) })),
  ];
  const field = (key: keyof typeof EMPTY) => ({
    label: t(key),
    value: draft[key],
    disabled: isFixed,
    onChange: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      saveDraft({ ...draft, [key]: currentTarget.value }),
  });
  const assign = async ({ caseRef, revision }: SelectedCase): Promise<void> => {
    const params = { path: { caseRef }, version: revision };
    if (officer !== '' || team !== '')
      await orThrow(
        client.PUT('/api/returns/{caseRef}/assignment', {
          params,
          body: { ...(officer === '' ? {} : { officer }), ...(team === '' ? {} : { team }) },
        }),
      );
    if (deputy !== '') await orThrow(client.PUT('/api/returns/{caseRef}/deputy', { params, body: { deputy, from, until } }));
  };
  return (
    <CheckedForm
      onSubmit={() => {
        const hasInput = [officer, team, deputy].some((value) => value !== '');
        setEmpty(!hasInput);
        if (hasInput) void run(assign).then((isDone) => (isDone ? end() : undefined));
      }}
    >
      <Stack>
        <SimpleGrid cols={{ base: 1, sm: 2 }}>
          <NativeSelect {...field('officer')} data={people} error={isEmpty ? t('nobody-chosen') : undefined} />
          <TextInput {...field('team')} maxLength={64} pattern="[A-Za-z0-9][A-Za-z0-9._\-]*" description={t('team-explained')} />
          <NativeSelect {...field('deputy')} data={people} />
          {deputy !== '' && (
            <Group grow>
              <TextInput type="date" data-date="from" required {...field('from')} />
              <TextInput type="date" data-date="until" required {...field('until')} />
            </Group>
          )}
        </SimpleGrid>
        <OutcomeList outcomes={outcomes} unread={unread} />
        <FormButtons submit={t('assign')} cancel={t('close')} isPending={isRunning} onCancel={end} />
      </Stack>
    </CheckedForm>
  );
}
