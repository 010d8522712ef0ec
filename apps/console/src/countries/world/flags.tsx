import { useTranslation } from 'react-i18next';

const FLAGS = ['crisisEvent', 'regionAffected', 'nonReturnAdvisory', 'returnsSuspended', 'profileIncomplete', 'placeWarned'] as const;
type Flag = (typeof FLAGS)[number];
/** Analysts enter all flags but the last two, which are derived from figures and notes. */
const ENTERED_FLAG_COUNT = FLAGS.length - 2;

export const isFlag = (name: string | undefined): name is Flag => FLAGS.some((known) => known === name);

/** Names confirmed and possible flags. For a country without any data every flag is possible, so only its unknown figures are shown. */
export function useFlagLabels(): (flags: readonly string[], except?: readonly string[]) => string[] {
  const { t } = useTranslation(['world', 'terms']);
  return (flags, except = []) => {
    const isKnown =
      flags.filter((entry) => entry.endsWith(' unknown')).length < ENTERED_FLAG_COUNT || !flags.includes('profileIncomplete yes');
    return flags.flatMap((entry) => {
      const [flag, value] = entry.split(' ');
      if (!isFlag(flag) || flag === 'profileIncomplete' || except.includes(entry)) return [];
      if (value === 'yes') return t(`terms:flag.${flag}`);
      return isKnown ? t('perhaps', { what: t(`terms:flag.${flag}`) }) : [];
    });
  };
}

export function FlagLabels({ flags }: { readonly flags: readonly string[] }) {
  return useFlagLabels()(flags).join(' · ');
}
