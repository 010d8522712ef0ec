import { Anchor, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';

/** The number that partners call about an arrival or an emergency. */
export function ContactPhone({ phone }: { readonly phone: string | null }) {
  const { t } = useTranslation('partner');
  if (phone === null) return null;
  return (
    <Text size="sm">
      {t('request.phone')}:{' '}
      <Anchor href={`tel:${phone.replaceAll(' ', '')}`} dir="ltr" underline="always" inherit>
        {phone}
      </Anchor>
    </Text>
  );
}
