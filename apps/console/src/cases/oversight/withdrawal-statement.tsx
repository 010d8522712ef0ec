import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { reasonsField } from '../../shared/form/fields.js';
import { ActionButton } from '../../shared/form/action-button.js';
import { TitledSection } from '../../shared/ui/titled-section.js';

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
  if (!WITHDRAWABLE_STATES.includes(state) || (state === 'refused' && facts['returnBasis'] === 'forced')) return null;
  return (
    <TitledSection id="own-word" title={t('withdraw.title')}>
      <Text mb="xs">{t('withdraw.explained')}</Text>
      <ActionButton
        label={t('withdraw')}
        button={{ variant: 'outline' }}
        path="/api/returns/{caseRef}/withdrawal"
        params={{ caseRef }}
        fields={reasonsField('reasons', t('withdraw.why'))}
        revision={revision}
        fixed={{ by: 'person' }}
      />
    </TitledSection>
  );
}
