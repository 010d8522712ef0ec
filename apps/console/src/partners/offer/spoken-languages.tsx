import { Checkbox } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { fieldError } from '../../shared/refusals/refusal.js';
import { LanguageSelect } from '../../shared/ui/language-select.js';
import { PartnerForm } from './partner-form.js';
import type { Partner } from './partner-form.js';

/** Lets the operator record the languages that the partner can work in. */
export function SpokenLanguages({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('offer');
  return (
    <PartnerForm partner={partner} label={t('languages')} name="languages">
      {({ languages = [], interpreterPaid = false }, update, error) => (
        <>
          <LanguageSelect
            label={t('languages')}
            description={t('languages-explained')}
            value={languages}
            error={fieldError(error, '#/languages')}
            onChange={(codes) => update({ languages: codes })}
          />
          <Checkbox
            label={t('interpreter')}
            checked={interpreterPaid}
            onChange={({ currentTarget: { checked } }) => update({ interpreterPaid: checked })}
          />
        </>
      )}
    </PartnerForm>
  );
}
