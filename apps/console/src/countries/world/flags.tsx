import { useTranslation } from 'react-i18next';

const FLAGS = ['crisisEvent', 'regionAffected', 'nonReturnAdvisory', 'returnsSuspended', 'profileIncomplete', 'placeWarned'] as const;
type Flag = (typeof FLAGS)[number];
/** All but the last two, which follow from figures and notes. */
const ENTERED = FLAGS.length - 2;

export const isFlag = (name: string | undefined): name is Flag => FLAGS.some((known) => known === name);

/** What stands, and what may stand. Of a place of which nobody knows anything everything may: that is said once, by its unknown figures. */
export function FlagWords({ flags }: { readonly flags: readonly string[] }) {
  const { t } = useTranslation(['world', 'terms']);
  const isKnown = flags.filter((entry) => entry.endsWith(' unknown')).length < ENTERED || !flags.includes('profileIncomplete yes');
  return flags
    .flatMap((entry) => {
      const [flag, value] = entry.split(' ');
      if (!isFlag(flag) || flag === 'profileIncomplete') return [];
      if (value === 'yes') return t(`terms:flag.${flag}`);
      return isKnown ? t('perhaps', { what: t(`terms:flag.${flag}`) }) : [];
    })
    .join(' · ');
}
