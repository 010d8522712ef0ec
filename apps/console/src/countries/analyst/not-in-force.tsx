import { Alert } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';

export type Timed = Pick<components['schemas']['EnteredEventView'], 'timing' | 'from' | 'until'>;

/** Warns about dates that exclude today. They may be intended, or mistyped by an analyst who now believes that returns are held. */
export function NotInForce({ entered: { timing, from, until } }: { readonly entered: Timed }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  if (timing === 'current') return null;
  const day = format.dayInWords(timing === 'ahead' ? from : (until ?? from));
  return (
    <Alert color="yellow" mb="xs">
      {t(`entered.${timing}`, { day })} {t('entered.check')}
    </Alert>
  );
}
