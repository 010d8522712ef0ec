import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { optionsOf } from '../../shared/form/fields.js';
import type { Field } from '../../shared/form/fields.js';
import { districtsOf } from '../../shared/ui/regions.js';

/** The fields of an emergency bed request, used on the referral form and on the referral's page. */
export function useBedFields() {
  const { t } = useTranslation('referral-form');
  const { answerOf } = useFacts();
  return (country: string) =>
    [
      { name: 'personAgrees', kind: 'flag', label: t('bed.agrees'), hint: t('bed.hint') },
      {
        name: 'sharesContact',
        kind: 'yes-no',
        label: t('bed.shares'),
        hint: t('bed.shares.hint'),
        options: optionsOf(['yes', 'no', 'unknown'], answerOf),
        isOptional: true,
      },
      { name: 'callback', kind: 'line', label: t('bed.callback'), hint: t('bed.callback.hint'), isOptional: true, max: 200 },
      {
        name: 'region',
        kind: 'select',
        label: t('bed.region'),
        hint: t('bed.region.hint'),
        options: districtsOf(country),
        isOptional: true,
      },
      { name: 'children', kind: 'count', label: t('bed.children'), isOptional: true, min: 0, max: 20 },
    ] as const satisfies readonly Field[];
}
