import { Anchor, Button, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { GrantAccessForm } from '../representatives/grant-access-form.js';
import { assessmentPath, useAssessment } from './assessment-view.js';
import { SignedBy, SinceSigning } from './signed-text.js';

/** Opens an officer's risk task. Officers do not write the assessment: they read it, invite its author, or attach the office's own form. */
export function RiskTaskOptions({ planned }: { readonly planned: PlannedReturn }) {
  const { t } = useTranslation(['assessment', 'representatives']);
  const { caseRef } = planned;
  const accountName = useAccountName();
  const found = useAssessment(caseRef);
  const access = api.useQuery('get', '/api/returns/{caseRef}/access', { params: { path: { caseRef } } });
  const [invitation, setInvitation] = useState<'open' | 'sent'>();
  const invited = access.data?.items.filter(({ role }) => role === 'assessor').map(({ userId }) => accountName(userId)) ?? [];
  const signed = found.data?.signed ?? null;
  return (
    <Paper component="section" aria-labelledby="written-assessment" withBorder p="md">
      <Stack gap="sm">
        <Title order={2} size="h3" id="written-assessment">
          {t('task.title')}
        </Title>
        {signed === null ? <Text size="sm">{t('task.explained')}</Text> : <SignedBy signed={signed} />}
        {found.data !== undefined && <SinceSigning planned={planned} assessment={found.data} />}
        {signed === null && <Text size="sm">{t('task.who')}</Text>}
        {invited.length > 0 && <Text size="sm">{t('task.invited', { who: invited.join(' · ') })}</Text>}
        <QueryErrors queries={[found, access]} />
        {invitation === 'sent' && <Text role="status">{t('representatives:sent')}</Text>}
        {invitation === 'open' ? (
          <GrantAccessForm to={{ caseRef }} firstRole="assessor" onDone={(wasSent) => setInvitation(wasSent ? 'sent' : undefined)} />
        ) : (
          <Group>
            {(signed !== null || found.data?.access === 'write') && (
              <Button component={Link} href={assessmentPath(caseRef)}>
                {t('open')}
              </Button>
            )}
            <Button variant="default" onClick={() => setInvitation('open')}>
              {t('task.invite')}
            </Button>
            <Anchor component={Link} href={`${assessmentPath(caseRef)}/guide`} size="sm">
              {t('guide')}
            </Anchor>
          </Group>
        )}
      </Stack>
    </Paper>
  );
}
