import { Checkbox } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { fieldError } from '../../shared/refusals/refusal.js';
import { LanguageSelect } from '../../shared/ui/language-select.js';
import { PartnerForm } from './partner-form.js';
import type { Partner } from './partner-form.js';

/** Whom the partner can speak with: the operator says so, as part of knowing the partner. */
export function SpokenLanguages({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('offer');
  return (
    <PartnerForm partner={partner} label={t('languages')} name="languages">
      {({ languages = [], interpreterPaid = false }, say, error) => (
        <>
          <LanguageSelect
            label={t('languages')}
            description={t('languages-explained')}
            value={languages}
            error={fieldError(error, '#/languages')}
            onChange={(codes) => say({ languages: codes })}
          />
          <Checkbox
            label={t('interpreter')}
            checked={interpreterPaid}
            onChange={({ currentTarget: { checked } }) => say({ interpreterPaid: checked })}
          />
        </>
      )}
    </PartnerForm>
  );
}
