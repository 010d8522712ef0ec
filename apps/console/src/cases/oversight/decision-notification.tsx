import { Button } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { TitledSection } from '../../shared/ui/titled-section.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { waitsAfterRefusal } from '../case/referring.js';
import { soleLanguageOf, spokenBy } from '../../shared/ui/explained-in.js';

const NotificationForm = lazy(async () => ({ default: (await import('../printouts/notification-form.js')).NotificationForm }));

/**
 * Lets the person's supporters notify the person of a decision. Users who can read the file get the letter; a counsellor only records that
 * the decision was explained.
 */
export function DecisionNotification({ planned, readsFile }: { readonly planned: PlannedReturn; readonly readsFile: boolean }) {
  const { t } = useTranslation(['case', 'oversight']);
  const [isOpen, setOpen] = useState(false);
  const { caseRef, revision, approval, state } = planned;
  const isRefusal = state === 'refused' || waitsAfterRefusal(planned);
  if (!isRefusal && (approval === null || state === 'withdrawn')) return null;
  if (!readsFile && isOpen)
    return (
      <Suspense>
        <NotificationForm
          key={caseRef}
          decision={isRefusal || approval === null ? planned.since : approval.grantedAt}
          caseRef={caseRef}
          revision={revision}
          written={soleLanguageOf(spokenBy(planned))}
          spoken={spokenBy(planned)}
          isRefusal={isRefusal}
          isOnHold={state === 'suspended' || state === 'under-review'}
        />
      </Suspense>
    );
  return (
    <TitledSection id="decided" title={t('decision.title')}>
      {readsFile ? (
        <Button component={Link} href={`/returns/${caseRef}/letter`} variant="default">
          {t('decision.letter')}
        </Button>
      ) : (
        <Button variant="default" onClick={() => setOpen(true)}>
          {t('oversight:told')}
        </Button>
      )}
    </TitledSection>
  );
}
