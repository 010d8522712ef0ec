import { useTranslation } from 'react-i18next';
import { useDuration } from './duration.js';
import type { Mechanism } from './mechanisms.js';

/** Formats a remedy's time limit, with the former limit if it may still apply. Returns null if the mechanism gives none. */
export function useRemedyLimit(): (remedy: Mechanism['remedies'][number]) => string | null {
  const { t } = useTranslation('referral-mechanism');
  const formatDuration = useDuration();
  return ({ limit, formerLimit }) => {
    if (limit === null) return null;
    const time = formatDuration({ default: limit });
    return formerLimit === null ? time : t('limit.changed', { time, former: formatDuration({ default: formerLimit }) });
  };
}
