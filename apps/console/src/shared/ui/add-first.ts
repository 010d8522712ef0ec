import { useTranslation } from 'react-i18next';

/** What is chosen and not added yet would be lost when its form is sent: the field says so first. */
export function useAddFirst(isLeft: boolean) {
  const { t } = useTranslation();
  return (field: HTMLInputElement | HTMLSelectElement | null): void => field?.setCustomValidity(isLeft ? t('form.add-first') : '');
}
