import { Center, Text } from '@mantine/core';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';

/** Where a sign-in beside a page whose session ended leads to: it closes itself, and the page goes on. */
export function SignInPopup() {
  const { t } = useTranslation();
  useEffect(() => {
    window.close();
  }, []);
  return (
    <Center component="main" mih="100dvh" p="md">
      <Text>{t('session.back-to-work')}</Text>
    </Center>
  );
}
