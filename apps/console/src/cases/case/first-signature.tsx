import { List, Paper, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useAccountName } from '../history/account.js';
import { Latest } from '../history/latest.js';
import { useFormat } from '../../shared/ui/format.js';
import { AnswerTitle } from './answer-title.js';
import type { Outlook, PlannedReturn } from './planned-return.js';

/** What the first person wrote, and what happened since: the second signs what is, not what was. */
export function FirstSignature({ planned, first }: { readonly planned: PlannedReturn; readonly first: NonNullable<Outlook['first']> }) {
  const { t } = useTranslation('case');
  const format = useFormat();
  const accountName = useAccountName();
  const { signedBy, signedAt, lapsesAt, reasons, answers } = first;
  return (
    <Paper withBorder p="sm">
      <Stack gap="xs">
        <Text fw={600}>{t('decision.first', { who: signedBy === null ? '' : accountName(signedBy), when: format.time(signedAt) })}</Text>
        {reasons !== null && <Text style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>“{reasons}”</Text>}
        {answers.length > 0 && (
          <List size="sm">
            {answers.map(({ code, text }) => (
              <List.Item key={code}>
                {code === 'question' ? t('decision.answer-question') : <AnswerTitle planned={planned} code={code} />}: {text}
              </List.Item>
            ))}
          </List>
        )}
        <Text size="sm">{t('decision.second-until', { when: format.time(lapsesAt) })}</Text>
        <Text fw={600} size="sm">
          {t('decision.since-first')}
        </Text>
        <Latest
          caseRef={planned.caseRef}
          isMeant={({ recordedAt, kind }) => kind !== 'approve' && Date.parse(recordedAt) > Date.parse(signedAt)}
        />
      </Stack>
    </Paper>
  );
}
