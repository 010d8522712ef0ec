import { Button } from '@mantine/core';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Loading } from '../../shared/ui/loading.js';

const Reviews = lazy(() => import('./reviews.js'));

/** Loads the reviews only on request, because they are large and rarely viewed. */
export function ReviewsOnDemand({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('history');
  const [isOpen, setOpen] = useState(false);
  if (isOpen)
    return (
      <Suspense fallback={<Loading />}>
        <Reviews caseRef={caseRef} />
      </Suspense>
    );
  return (
    <Button w="fit-content" variant="default" onClick={() => setOpen(true)}>
      {t('reviews.show')}
    </Button>
  );
}
