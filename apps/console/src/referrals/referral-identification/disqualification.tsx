import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Caution } from '../../shared/ui/notes.js';
import { Actions } from '../record-form/actions.js';
import { Card } from '../../shared/ui/card.js';
import { RecordEntry } from '../referral/record-entry.js';
import { useRecordFields } from '../referral/record-fields.js';
import { mayAct, recordsOf } from '../referral/referral.js';
import type { SectionProps } from '../referral/referral.js';

export function DisqualificationNotice({ referral }: SectionProps) {
  const { t } = useTranslation('referral');
  if (recordsOf(referral, 'disqualification').length === 0) return null;
  return <Caution title={t('kind.disqualification')}>{t('disqualification.hint')}</Caution>;
}

export function Disqualification({ referral }: SectionProps) {
  const { t } = useTranslation('referral');
  const [ground, ...rest] = useRecordFields().disqualification;
  const { referralId, status, mechanism } = referral;
  const records = recordsOf(referral, 'disqualification');
  const options = ground.options.filter(({ value }) => mechanism.disqualification.some((each) => each === value));
  const may = mayAct(referral, 'referral.decide') && options.length > 0 && ['reasonable-grounds', 'confirmed'].includes(status);
  if (records.length === 0 && !may) return null;
  return (
    <Card title={t('kind.disqualification')}>
      <Text size="sm">{t('disqualification.hint')}</Text>
      {records.map((record) => (
        <RecordEntry key={record.recordId} referral={referral} record={record} />
      ))}
      <Actions
        referralId={referralId}
        actions={[
          may && {
            route: 'disqualifications',
            title: t('disqualification.record'),
            fields: [{ ...ground, options }, ...rest],
            needsProof: true,
          },
        ]}
      />
    </Card>
  );
}
