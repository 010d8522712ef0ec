import { Checkbox, Fieldset, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { PartnerForm } from './partner-form.js';
import type { Partner } from './partner-form.js';
import { CheckboxList } from './checkbox-list.js';

/**
 * Children are referred only to a partner that meets all three conditions. Members of an at-risk group need a partner with both
 * competences.
 */
const FOR_CHILDREN = ['childLicensed', 'childPolicy', 'childStaffVetted'] as const;
const COMPETENCES = ['lgbti', 'minority'] as const;
const SPECIALISATIONS = ['trafficking', 'children', 'health', 'disability', 'protection'] as const;

/** Edits whom the partner can care for, as found by its vetting. Anything unticked counts as missing. */
export function Suitability({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('offer');
  return (
    <TitledSection id="suited" title={t('suited')}>
      <PartnerForm partner={partner} label={t('suited')} name="suited">
        {(values, update) => (
          <>
            <Fieldset legend={t('children')}>
              <Stack gap="xs">
                <Text size="sm">{t('children-explained')}</Text>
                {FOR_CHILDREN.map((name) => (
                  <Checkbox
                    key={name}
                    label={t(name)}
                    checked={values[name] ?? false}
                    onChange={({ currentTarget: { checked } }) => update({ [name]: checked })}
                  />
                ))}
              </Stack>
            </Fieldset>
            <CheckboxList
              legend={t('competences')}
              explained={t('competences-explained')}
              all={COMPETENCES}
              nameOf={(code) => t(`competence.${code}`)}
              chosen={values.competences ?? []}
              choose={(competences) => update({ competences })}
            />
            <CheckboxList
              legend={t('specialisations')}
              explained={t('specialisations-explained')}
              all={SPECIALISATIONS}
              nameOf={(code) => t(`special.${code}`)}
              chosen={values.specialisations ?? []}
              choose={(specialisations) => update({ specialisations })}
            />
            <Checkbox
              label={t('hasAccount')}
              description={t('hasAccount-explained')}
              checked={values.hasAccount ?? true}
              onChange={({ currentTarget: { checked } }) => update({ hasAccount: checked })}
            />
          </>
        )}
      </PartnerForm>
    </TitledSection>
  );
}
