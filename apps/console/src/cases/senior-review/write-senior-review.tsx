import { Button } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PlannedReturn } from '../case/planned-return.js';
import { SeniorReviewForm } from './senior-review-form.js';

/** Opens the senior review for one safeguard. The task offers it only once the other tasks are done. */
export default function WriteSeniorReview({ planned, safeguard }: { readonly planned: PlannedReturn; readonly safeguard: string }) {
  const { t } = useTranslation('senior-review');
  const [isOpen, setOpen] = useState(false);
  if (isOpen) return <SeniorReviewForm planned={planned} safeguards={[safeguard]} onSaved={() => setOpen(false)} />;
  return (
    <Button w="fit-content" onClick={() => setOpen(true)}>
      {t('write')}
    </Button>
  );
}
