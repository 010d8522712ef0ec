import { Checkbox, Fieldset, Stack, Text, TextInput, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { fieldError } from '../../shared/refusals/refusal.js';
import { PartnerForm } from './partner-form.js';
import type { Partner } from './partner-form.js';
import { CheckboxList } from './checkbox-list.js';

/** Children are sent to a partner that has all three, people of an exposed group to one that knows both. */
const FOR_CHILDREN = ['childLicensed', 'childPolicy', 'childStaffVetted'] as const;
const COMPETENCES = ['lgbti', 'minority'] as const;
const SPECIALISATIONS = ['trafficking', 'children', 'health', 'disability', 'protection'] as const;

/** Whom the partner can take care of, as its vetting found: what nobody ticked counts as missing. */
export function Suitability({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('offer');
  return (
    <section aria-labelledby="suited">
      <Title order={2} id="suited" mb="xs">
        {t('suited')}
      </Title>
      <PartnerForm partner={partner} label={t('suited')} name="suited">
        {(said, say, error) => (
          <>
            <Fieldset legend={t('children')}>
              <Stack gap="xs">
                <Text size="sm">{t('children-explained')}</Text>
                {FOR_CHILDREN.map((name) => (
                  <Checkbox
                    key={name}
                    label={t(name)}
                    checked={said[name] ?? false}
                    onChange={({ currentTarget: { checked } }) => say({ [name]: checked })}
                  />
                ))}
              </Stack>
            </Fieldset>
            <CheckboxList
              legend={t('competences')}
              explained={t('competences-explained')}
              all={COMPETENCES}
              nameOf={(code) => t(`competence.${code}`)}
              chosen={said.competences ?? []}
              choose={(competences) => say({ competences })}
            />
            <CheckboxList
              legend={t('specialisations')}
              explained={t('specialisations-explained')}
              all={SPECIALISATIONS}
              nameOf={(code) => t(`special.${code}`)}
              chosen={said.specialisations ?? []}
              choose={(specialisations) => say({ specialisations })}
            />
            <Checkbox
              label={t('hasAccount')}
              description={t('hasAccount-explained')}
              checked={said.hasAccount ?? true}
              onChange={({ currentTarget: { checked } }) => say({ hasAccount: checked })}
            />
            <TextInput
              type="email"
              label={t('contactEmail')}
              value={said.contactEmail ?? ''}
              error={fieldError(error, '#/contactEmail')}
              onChange={({ currentTarget: { value } }) => say({ contactEmail: value === '' ? null : value })}
            />
            <TextInput
              type="tel"
              label={t('contactPhone')}
              value={said.contactPhone ?? ''}
              error={fieldError(error, '#/contactPhone')}
              onChange={({ currentTarget: { value } }) => say({ contactPhone: value === '' ? null : value })}
            />
          </>
        )}
      </PartnerForm>
    </section>
  );
}
