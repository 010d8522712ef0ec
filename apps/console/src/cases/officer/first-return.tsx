import { Anchor, List, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { DEMONSTRATION, useMe } from '../../shared/app/person.js';

/** Shows the first steps when no return has been registered yet. */
export default function FirstReturn() {
  const { t } = useTranslation('officer');
  const { issuer } = useMe();
  return (
    <Stack gap="xs">
      <Text>{t('first.none')}</Text>
      <List>
        <List.Item>
          <Anchor component={Link} href="/returns/new">
            {t('first.register')}
          </Anchor>
        </List.Item>
        <List.Item>
          <Anchor component={Link} href="/imports">
            {t('first.import')}
          </Anchor>
        </List.Item>
        {issuer === DEMONSTRATION && <List.Item>{t('first.demo')}</List.Item>}
      </List>
    </Stack>
  );
}
