import { Button, Group, Text, Title } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../shared/app/person.js';
import { useAccountName } from '../history/account.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loading } from '../../shared/ui/loading.js';
import type { PlannedReturn } from './planned-return.js';

const AssignForm = lazy(async () => ({ default: (await import('../bulk/assign-form.js')).AssignForm }));

const HandOver = lazy(async () => ({ default: (await import('./hand-over.js')).HandOver }));

interface Props {
  readonly planned: PlannedReturn;
  readonly onHandedOver: (to: string) => void;
}

/** Whose case it is, and who stands in. */
export function Responsible({ planned, onHandedOver }: Props) {
  const { caseRef, revision, responsible, state } = planned;
  const { t } = useTranslation(['case', 'officer']);
  const format = useFormat();
  const accountName = useAccountName();
  const [open, setOpen] = useState<'assign' | 'hand-over'>();
  const mayHandOver = useMe().roles.includes('senior-officer') && !['closed', 'withdrawn', 'refused'].includes(state);
  const close = (): void => setOpen(undefined);
  const { officer, team, deputy } = responsible ?? { officer: null, team: null, deputy: null };
  const day = (value: string | null): string => (value === null ? '' : format.day(value));
  const lines = [
    ...(officer === null ? [] : [`${t('responsible.officer')}: ${accountName(officer)}`]),
    ...(team === null ? [] : [`${t('responsible.team')}: ${team}`]),
    ...(deputy === null
      ? []
      : [
          `${t('responsible.deputy')}: ${t('responsible.until', { who: accountName(deputy.user), from: day(deputy.from), until: day(deputy.until) })}`,
        ]),
  ];
  return (
    <section aria-labelledby="responsible">
      <Title order={2} id="responsible" mb="xs">
        {t('officer:responsible.title')}
      </Title>
      <Text mb="xs">{lines.length === 0 ? t('responsible.nobody') : lines.join(' · ')}</Text>
      {open === undefined && (
        <Group>
          <Button variant="default" onClick={() => setOpen('assign')}>
            {t('responsible.change')}
          </Button>
          {mayHandOver && (
            <Button variant="default" onClick={() => setOpen('hand-over')}>
              {t('hand-over.open')}
            </Button>
          )}
        </Group>
      )}
      <Suspense fallback={<Loading />}>
        {open === 'assign' && <AssignForm cases={[{ caseRef, revision }]} onDone={close} />}
        {open === 'hand-over' && <HandOver planned={planned} onDone={onHandedOver} close={close} />}
      </Suspense>
    </section>
  );
}
