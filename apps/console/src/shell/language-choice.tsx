import { useTranslation } from 'react-i18next';
import { TranslationSelect } from '../shared/ui/translation-select.js';
import { chooseLanguage } from '../shared/app/language.js';
import type { Language } from '../shared/app/language.js';

export function LanguageChoice() {
  const { t, i18n } = useTranslation();
  return (
    <TranslationSelect
      label={t('language')}
      value={i18n.language}
      onChange={(event) => void chooseLanguage(event.currentTarget.value as Language)}
    />
  );
}
