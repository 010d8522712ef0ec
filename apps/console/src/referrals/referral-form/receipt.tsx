import { Alert, Anchor, Stack, Text } from '@mantine/core';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useMechanisms } from '../../shared/app/mechanisms.js';
import { isolated, useFormat } from '../../shared/ui/format.js';
import { useOrganisationName } from '../../shared/ui/organisations.js';
import { Phone } from '../../shared/ui/phone.js';

export type ReceiptOfReferral = components['schemas']['ReferralReceiptView'];

/** Warns the referrer not to assume that there is a bed, because they never learn the outcome of the request. */
function BedRequested({ mechanism }: Pick<ReceiptOfReferral, 'mechanism'>) {
  const { t } = useTranslation('referral-form');
  const organisationName = useOrganisationName();
  const { keeper: keeperId, bodies = [], dutyNumber } = useMechanisms().data?.items.find(({ id }) => id === mechanism) ?? {};
  const keeper = bodies.find(({ id }) => id === keeperId)?.organisation;
  return (
    <>
      <Text size="sm" fw={600}>
        {t('bed.requested')}
      </Text>
      {typeof keeper === 'string' && (
        <>
          <Text size="sm">{t('bed.call', { keeper: isolated(organisationName(keeper)) })}</Text>
          <Text size="sm" fw={600}>
            {dutyNumber ? <Phone number={dutyNumber} /> : t('bed.call.no-number')}
          </Text>
        </>
      )}
    </>
  );
}

export function Receipt({ receipt }: { readonly receipt: ReceiptOfReferral }) {
  const { number, submittedAt, screeningResult, isScreened, isBedRequested, language } = receipt;
  const { t } = useTranslation('referral-form');
  const format = useFormat();
  // Scrolls to the top, because the receipt replaces a long form that was scrolled to its end.
  useEffect(() => {
    window.scrollTo(0, 0);
  }, []);
  return (
    <Alert
      color={isBedRequested ? 'yellow' : 'green'}
      role="status"
      maw={672}
      title={number === null ? t('sent.anonymous') : t('sent', { number: isolated(number) })}
    >
      <Stack gap={4}>
        <Text size="sm">
          {format.time(submittedAt)}
          {isScreened && ` · ${t(`result.${screeningResult}`)}`}
        </Text>
        <Text size="sm">{t(number === null ? 'anonymous.hint' : 'sent.next')}</Text>
        {isBedRequested && <BedRequested mechanism={receipt.mechanism} />}
        <Anchor href={`/rights-sheet?language=${language ?? ''}`} target="_blank" size="sm" c="inherit" w="fit-content" underline="always">
          {t('rights.open')}
        </Anchor>
      </Stack>
    </Alert>
  );
}
