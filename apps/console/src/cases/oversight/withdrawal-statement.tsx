import { Button, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';

type Planned = components['schemas']['ReturnView'];

const WITHDRAWABLE_STATES: readonly Planned['state'][] = [
  'under-review',
  'awaiting-support',
  'blocked',
  'ready-for-decision',
  'approved',
  'suspended',
  'refused',
];

/** Lets a supporter record that the person no longer wants to return, which ends the plan. */
export function WithdrawalStatement({ planned: { caseRef, revision, state, facts } }: { readonly planned: Planned }) {
  const { t } = useTranslation('oversight');
  const [isOpen, setOpen] = useState(false);
  if (!WITHDRAWABLE_STATES.includes(state) || (state === 'refused' && facts['returnBasis'] === 'forced')) return null;
  return (
    <section aria-labelledby="own-word">
      <Title order={2} id="own-word" mb="xs">
        {t('withdraw.title')}
      </Title>
      <Text mb="xs">{t('withdraw.explained')}</Text>
      {isOpen ? (
        <ApiForm
          method="post"
          path="/api/returns/{caseRef}/withdrawal"
          params={{ caseRef }}
          fields={reasonsField('reasons', t('withdraw.why'))}
          submit={t('withdraw')}
          revision={revision}
          fixed={{ by: 'person' }}
        />
      ) : (
        <Button variant="outline" onClick={() => setOpen(true)}>
          {t('withdraw')}
        </Button>
      )}
    </section>
  );
}
