import { useTranslation } from 'react-i18next';

/** Marks the field invalid while it holds a choice that has not been added, which would be lost on submission. */
export function useAddFirst(hasUnaddedValue: boolean) {
  const { t } = useTranslation();
  return (field: HTMLInputElement | HTMLSelectElement | null): void => field?.setCustomValidity(hasUnaddedValue ? t('form.add-first') : '');
}
