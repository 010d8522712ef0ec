import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { specificTitleOf } from './alert-text.js';

/** Returns a function that gives an alert's title. The default title for each code is the one that e-mails use. */
export function useAlertTitle(): (alert: Pick<components['schemas']['AlertView'], 'code' | 'reasons'>) => string {
  const { t } = useTranslation(['alerts', 'alert-titles']);
  return (alert) => {
    const specific = specificTitleOf(alert);
    return specific === undefined ? t(`alert-titles:alert.${alert.code}`) : t(specific);
  };
}
