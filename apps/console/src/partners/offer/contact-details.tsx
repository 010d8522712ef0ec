import { TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { fieldError } from '../../shared/refusals/refusal.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { PartnerForm } from './partner-form.js';
import type { Partner } from './partner-form.js';

const FIELDS = [
  { name: 'contactEmail', type: 'email' },
  { name: 'contactPhone', type: 'tel' },
] as const;

/** Edits where requests reach a partner. For a vetted partner, a change applies once an operator has confirmed it. */
export function ContactDetails({ partner }: { readonly partner: Partner }) {
  const { t } = useTranslation('offer');
  return (
    <TitledSection id="contact-details" title={t('contact')}>
      <PartnerForm partner={partner} label={t('contact')} name="contact">
        {(values, update, error) =>
          FIELDS.map(({ name, type }) => (
            <TextInput
              key={name}
              type={type}
              label={t(name)}
              description={partner.proposed?.[name] != null && t('contact-waits', { value: partner.proposed[name] })}
              value={values[name] ?? ''}
              error={fieldError(error, `#/${name}`)}
              onChange={({ currentTarget: { value } }) => update({ [name]: value === '' ? null : value })}
            />
          ))
        }
      </PartnerForm>
    </TitledSection>
  );
}
