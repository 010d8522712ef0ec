import { Button, Title } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import type { PlannedReturn } from '../case/planned-return.js';
import { onlyOne, spokenBy } from '../../shared/ui/explained-in.js';

const NotificationForm = lazy(async () => ({ default: (await import('../papers/notification-form.js')).NotificationForm }));

/** A decision is read to the person by whoever stands by them: the letter, or for a counsellor, who reads no file, that it was explained. */
export function Decided({ planned, readsFile }: { readonly planned: PlannedReturn; readonly readsFile: boolean }) {
  const { t } = useTranslation(['case', 'oversight']);
  const [isOpen, setOpen] = useState(false);
  const { caseRef, revision, approval, state } = planned;
  if ((approval === null && state !== 'refused') || state === 'withdrawn') return null;
  if (!readsFile && isOpen)
    return (
      <Suspense>
        <NotificationForm
          key={caseRef}
          decision={state === 'refused' || approval === null ? planned.since : approval.grantedAt}
          caseRef={caseRef}
          revision={revision}
          written={onlyOne(spokenBy(planned))}
          spoken={spokenBy(planned)}
          isOnHold={state === 'suspended' || state === 'under-review'}
        />
      </Suspense>
    );
  return (
    <section aria-labelledby="decided">
      <Title order={2} id="decided" mb="xs">
        {t('decision.title')}
      </Title>
      {readsFile ? (
        <Button component={Link} href={`/returns/${caseRef}/letter`} variant="default">
          {t('decision.letter')}
        </Button>
      ) : (
        <Button variant="default" onClick={() => setOpen(true)}>
          {t('oversight:told')}
        </Button>
      )}
    </section>
  );
}
