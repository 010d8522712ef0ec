import { DECISION_TEXT_LIMITS, hasGap } from '@safeguard/vocabulary/decision-texts';
import { useTranslation } from 'react-i18next';
import type { Field } from '../../shared/form/fields.js';

const { name: SHORT, address: ADDRESS, remedies: LONG } = DECISION_TEXT_LIMITS;

const LIMITS = {
  'letterhead.name': SHORT,
  'letterhead.address': ADDRESS,
  'letterhead.contact': ADDRESS,
  'forced.appeal': LONG,
  'forced.suspension': LONG,
  'forced.urgentRelief': LONG,
  'forced.body': SHORT,
  'forced.address': ADDRESS,
  voluntary: LONG,
  refusal: LONG,
} as const;
type Name = keyof typeof LIMITS;

/** Describes the form's fields. A part may be left empty for later, but a part that is begun must be complete. */
export function useTextFields(): Field<Name>[] {
  const { t } = useTranslation('letterhead');
  const names = Object.keys(LIMITS) as Name[];
  return names.map((name) => ({
    name,
    kind: LIMITS[name] === SHORT ? 'line' : 'text',
    label: t(`field.${name}`),
    max: LIMITS[name],
    isOptional: !name.startsWith('letterhead.') || name === 'letterhead.contact',
    check: (values) => {
      const textOf = (each: Name): string => ((values[each] ?? '') as string).trim();
      if (hasGap(textOf(name))) return t('gap');
      const isForcedBegun = names.some((each) => each.startsWith('forced.') && textOf(each) !== '');
      return name.startsWith('forced.') && isForcedBegun && textOf(name) === '' ? t('forced-incomplete') : undefined;
    },
  }));
}
