import { Alert } from '@mantine/core';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import type { PlannedReturn } from './planned-return.js';

interface Props {
  readonly planned: Pick<PlannedReturn, 'state' | 'approval'>;
  /** `may` means that the suspension depends on what is entered, or on the review that follows. */
  readonly certainty?: 'will' | 'may';
}

function Warning({ certainty }: Required<Pick<Props, 'certainty'>>) {
  const { t } = useTranslation('case-page');
  return (
    <Alert color="yellow" role="note" variant="outline" c="var(--mantine-color-text)" maw={640}>
      <strong>{t(`suspends.${certainty}`)}</strong> {t('suspends.explained')}
    </Alert>
  );
}

/** Warns that an edit suspends the approval. Place it above the save button of every such edit. Renders nothing if there is no approval. */
export function SuspensionWarning({ planned: { state, approval }, certainty = 'will' }: Props) {
  // An approval also survives the short review of a renewed document.
  const isApproved = state === 'approved' || (state === 'under-review' && approval?.suspendedBecause === null);
  return (
    isApproved && (
      <Suspense>
        <Warning certainty={certainty} />
      </Suspense>
    )
  );
}
