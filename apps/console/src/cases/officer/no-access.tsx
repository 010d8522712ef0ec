import { Anchor, Paper, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useState } from 'react';
import { Link, Redirect } from 'wouter';
import { api } from '../../shared/api/client.js';
import { useHasMechanism } from '../../shared/app/mechanisms.js';

/**
 * Explains to lawyers, guardians and counsellors without a case why the list is empty and how to get access. Users who have referrals start
 * on the referrals screen instead.
 */
export default function NoAccess() {
  const { t } = useTranslation('officer');
  const [isArriving] = useState(() => history.state === 'arriving');
  const referrals = api.useQuery('get', '/api/referrals', { params: { query: { limit: 1 } } }, { enabled: useHasMechanism() });
  const hasReferrals = (referrals.data?.items.length ?? 0) > 0;
  if (hasReferrals && isArriving) return <Redirect to="/referrals" replace />;
  return (
    <Paper withBorder p="xl">
      <Stack gap="xs" maw={560} mx="auto" ta="center">
        <Title order={2}>{t(hasReferrals ? 'worklist.only-referrals' : 'worklist.no-access')}</Title>
        <Text>{t('worklist.ask-access')}</Text>
        {hasReferrals && (
          <Anchor component={Link} href="/referrals" underline="always">
            {t('worklist.to-referrals')}
          </Anchor>
        )}
      </Stack>
    </Paper>
  );
}
