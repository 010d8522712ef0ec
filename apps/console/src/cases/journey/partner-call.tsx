import { Text } from '@mantine/core';
import { phoneText } from '@safeguard/vocabulary/phone-text';
import { useTranslation } from 'react-i18next';
import { ApiForm } from '../../shared/form/api-form.js';
import { optionsOf } from '../../shared/form/fields.js';
import type { FormValues } from '../../shared/form/fields.js';
import { nameOfPartner } from './travel.js';
import type { Travel } from './travel.js';

interface Props {
  readonly caseRef: string;
  readonly partner: Travel['toCall'][number];
  readonly journey: Travel['journeys'][number];
}

const isReached = ({ result }: FormValues): boolean => result === 'passed-on';

/** Supports a phone call that gives the name and flight to a partner without an account, because e-mails never contain them. */
export function PartnerCall({ caseRef, partner, journey: { journeyId, version, answer, toAccept } }: Props) {
  const { t } = useTranslation('journey');
  const { partnerId, phone, lead } = partner;
  const title = t('call.title', { partner: nameOfPartner(partner) });
  return (
    <div className="travel-task">
      <ApiForm
        method="post"
        path="/api/returns/{caseRef}/handover/calls"
        params={{ caseRef }}
        fixed={{ partnerId, journeyId, version }}
        title={phone === null ? title : `${title}: ${phoneText(phone, title)}`}
        titleOrder={4}
        hint={t(lead ? 'call.lead' : 'call.receiving')}
        submit={t('call.save')}
        fields={[
          {
            name: 'result',
            kind: 'choice',
            label: t('call.result'),
            options: optionsOf(['passed-on', 'not-reached'], (each) => t(`call.${each}`)),
          },
          { name: 'spokeTo', kind: 'line', label: t('call.spoke-to'), max: 120, isAsked: isReached },
          {
            name: 'receiver',
            kind: 'choice',
            label: toAccept.map((what) => t(`call.${what}`)).join(' · '),
            options: optionsOf(['accepted', 'refused'], (each) => t(`receiver.${each}`)),
            isAsked: (typed) => isReached(typed) && lead && answer !== null && answer !== 'accepted',
          },
        ]}
      >
        {phone === null && <Text size="sm">{t('no-number')}</Text>}
      </ApiForm>
    </div>
  );
}
