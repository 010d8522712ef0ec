import { TextInput, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { fieldError } from '../../shared/refusals/refusal.js';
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
    <section aria-labelledby="contact-details">
      <Title order={2} id="contact-details" mb="xs">
        {t('contact')}
      </Title>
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
    </section>
  );
}
