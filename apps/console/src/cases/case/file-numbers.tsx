import { Button, Group, List, Stack, Text, TextInput, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import type { PlannedReturn } from './planned-return.js';

const EMPTY = { system: '', number: '' };

function NumberForm({ caseRef, close }: { readonly caseRef: string; readonly close: () => void }) {
  const { t } = useTranslation(['case', 'officer']);
  const [draft, saveDraft, clearDraft] = useDraft(`file number ${caseRef}`, EMPTY);
  const add = api.useMutation('put', '/api/returns/{caseRef}/external-references');
  const field = (name: keyof typeof EMPTY) => ({
    label: t(`officer:register.${name}`),
    value: draft[name],
    error: fieldError(add.error, `#/${name}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => saveDraft({ ...draft, [name]: currentTarget.value }),
  });
  const end = (): void => {
    clearDraft();
    close();
  };
  const send = async (): Promise<void> => {
    await add.mutateAsync({ params: { path: { caseRef } }, body: draft });
    end();
  };
  return (
    <CheckedForm aria-label={t('numbers.add')} error={add.error} onSubmit={() => void send().catch(() => undefined)}>
      <Stack maw={480}>
        <TextInput {...field('system')} description={t('numbers.system-explained')} required maxLength={64} />
        <TextInput {...field('number')} required maxLength={120} autoComplete="off" />
        <Group>
          <Button type="submit" loading={add.isPending}>
            {t('numbers.add')}
          </Button>
          <Button variant="subtle" onClick={end}>
            {t('cancel')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}

/** Lists the case's file numbers in the authority's own systems. The search also finds the case by them. */
export function FileNumbers({ planned: { caseRef, externalReferences } }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const remove = api.useMutation('delete', '/api/returns/{caseRef}/external-references');
  return (
    <section aria-labelledby="numbers">
      <Title order={2} id="numbers" mb="xs">
        {t('numbers.title')}
      </Title>
      {externalReferences.length === 0 && <Text mb="xs">{t('numbers.none')}</Text>}
      <List mb="xs" spacing="xs">
        {externalReferences.map(({ system, number }) => (
          <List.Item key={`${system} ${number}`}>
            <bdi>{system}</bdi>: <bdi>{number}</bdi>{' '}
            <Button
              size="compact-xs"
              variant="default"
              loading={remove.isPending}
              aria-label={`${t('numbers.remove')}: ${number}`}
              onClick={() => remove.mutate({ params: { path: { caseRef } }, body: { system, number } })}
            >
              {t('numbers.remove')}
            </Button>
          </List.Item>
        ))}
      </List>
      {remove.error !== null && <ProblemNotice error={remove.error} isWrite />}
      {isOpen ? (
        <NumberForm caseRef={caseRef} close={() => setOpen(false)} />
      ) : (
        <Button variant="default" onClick={() => setOpen(true)}>
          {t('numbers.add')}
        </Button>
      )}
    </section>
  );
}
