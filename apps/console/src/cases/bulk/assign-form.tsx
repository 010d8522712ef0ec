import { Button, Group, NativeSelect, SimpleGrid, Stack, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, client } from '../../shared/api/client.js';
import { accountName } from '../history/account.js';
import { useKept } from '../../shared/ui/form-state.js';
import { aboutThese, EachOutcome, orThrow, useBulkAction } from './bulk-action.js';
import type { Chosen } from './bulk-action.js';

const EMPTY = { officer: '', team: '', deputy: '', from: '', until: '' };

/** Gives cases to an officer or a team, and names who stands in while the officer is away. */
export function AssignForm({ cases, onDone }: { readonly cases: readonly Chosen[]; readonly onDone: () => void }) {
  const { t } = useTranslation('bulk');
  const [{ officer, team, deputy, from, until }, setTyped, forget] = useKept(`assign ${aboutThese(cases)}`, EMPTY);
  const typed = { officer, team, deputy, from, until };
  const [isEmpty, setEmpty] = useState(false);
  const { data } = api.useQuery('get', '/api/returns/assignees');
  const { run, outcomes, unread, isRunning, isFixed } = useBulkAction(cases);
  const end = (): void => {
    forget();
    onDone();
  };
  const people = [
    { value: '', label: t('as-it-is') },
    ...(data?.items ?? []).filter(({ isAway }) => !isAway).map(({ user, name }) => ({ value: user, label: name ?? accountName(user) })),
  ];
  const field = (key: keyof typeof EMPTY) => ({
    label: t(key),
    value: typed[key],
    disabled: isFixed,
    onChange: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      setTyped({ ...typed, [key]: currentTarget.value }),
  });
  const assign = async ({ caseRef, revision }: Chosen): Promise<void> => {
    const params = { path: { caseRef }, header: { 'If-Match': `"${revision}"` } };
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
    <form
      onSubmit={(event) => {
        event.preventDefault();
        const says = [officer, team, deputy].some((value) => value !== '');
        setEmpty(!says);
        if (says) void run(assign).then((isDone) => (isDone ? end() : undefined));
      }}
    >
      <Stack>
        <SimpleGrid cols={{ base: 1, sm: 2 }}>
          <NativeSelect {...field('officer')} data={people} error={isEmpty ? t('nobody-chosen') : undefined} />
          <TextInput {...field('team')} maxLength={64} pattern="[A-Za-z0-9][A-Za-z0-9._\-]*" description={t('team-explained')} />
          <NativeSelect {...field('deputy')} data={people} />
          {deputy !== '' && (
            <Group grow>
              <TextInput type="date" required {...field('from')} />
              <TextInput type="date" required {...field('until')} />
            </Group>
          )}
        </SimpleGrid>
        <EachOutcome outcomes={outcomes} unread={unread} />
        <Group>
          <Button type="submit" loading={isRunning}>
            {t('assign')}
          </Button>
          <Button variant="default" onClick={end}>
            {t('close')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
