import { Button } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PlannedReturn } from '../case/planned-return.js';
import { Loading } from '../../shared/ui/loading.js';

const ReviewedSafeguards = lazy(async () => ({ default: (await import('../printouts/reviewed-safeguards.js')).ReviewedSafeguards }));

/** Shows every safeguard with its reasons, including those that are satisfied or do not apply. */
export function Reasoning({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation('oversight');
  const [isOpen, setOpen] = useState(false);
  if (planned.review === null) return null;
  if (!isOpen)
    return (
      <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
        {t('reasoning')}
      </Button>
    );
  return (
    <Suspense fallback={<Loading />}>
      <ReviewedSafeguards planned={planned} />
    </Suspense>
  );
}
