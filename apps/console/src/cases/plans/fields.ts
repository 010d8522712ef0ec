import { useTranslation } from 'react-i18next';
import { optionsOf } from '../../shared/form/fields.js';
import type { Field } from '../../shared/form/fields.js';

/** Fields that several forms of a plan share. */
export function usePlanFields() {
  const { t, i18n } = useTranslation('plans');
  return {
    /** If left empty, the server's current date is used, regardless of the device's clock. */
    pastDay: <Name extends string>(name: Name, label: string): Field<Name> => ({
      name,
      label,
      kind: 'day',
      hint: t('today'),
      isOptional: true,
    }),
    currency: <Name extends string>(name: Name): Field<Name> => {
      const names = new Intl.DisplayNames(i18n.language, { type: 'currency' });
      const options = optionsOf(Intl.supportedValuesOf('currency'), (code) => `${code} – ${names.of(code) ?? code}`);
      return { name, label: t('currency'), kind: 'select', options };
    },
  };
}
