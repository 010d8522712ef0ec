import { Center, Text } from '@mantine/core';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';

/** The page shown after signing in again in another tab. It closes itself, and the original page continues. */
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
