import { Button, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { Page } from '../ui/page.js';

export function NotFound() {
  const { t } = useTranslation();
  return (
    <Page title={t('nowhere.title')}>
      <Text>{t('nowhere.explained')}</Text>
      <Button w="fit-content" component={Link} href="/">
        {t('nowhere.home')}
      </Button>
    </Page>
  );
}
