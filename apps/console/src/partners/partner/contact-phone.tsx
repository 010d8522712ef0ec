import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Phone } from '../../shared/ui/phone.js';

/** The number that partners call about an arrival or an emergency. */
export function ContactPhone({ phone }: { readonly phone: string | null }) {
  const { t } = useTranslation('partner');
  if (phone === null) return null;
  return (
    <Text size="sm">
      {t('request.phone')}: <Phone number={phone} />
    </Text>
  );
}
