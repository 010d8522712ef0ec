import { useTranslation } from 'react-i18next';
import { useDuration } from './duration.js';
import type { Mechanism } from './mechanisms.js';

/** A remedy's time limit in words, with the former one where it may still apply. Null if the mechanism gives none. */
export function useRemedyLimit(): (remedy: Mechanism['remedies'][number]) => string | null {
  const { t } = useTranslation('referral-mechanism');
  const inWords = useDuration();
  return ({ limit, formerLimit }) => {
    if (limit === null) return null;
    const time = inWords({ default: limit });
    return formerLimit === null ? time : t('limit.changed', { time, former: inWords({ default: formerLimit }) });
  };
}
