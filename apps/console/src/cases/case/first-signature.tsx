import { List, Paper, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useAccountName } from '../../shared/ui/account-names.js';
import { RecentHistory } from '../history/recent-history.js';
import { useFormat } from '../../shared/ui/format.js';
import { AnswerTitle } from './answer-title.js';
import type { DecisionPreview, PlannedReturn } from './planned-return.js';
import { QuotedReasons } from './quoted-reasons.js';

/** Shows the first signatory's reasons and what has happened since, so that the second signatory signs the case as it is now. */
export function FirstSignature({
  planned,
  first,
}: {
  readonly planned: PlannedReturn;
  readonly first: NonNullable<DecisionPreview['first']>;
}) {
  const { t } = useTranslation('case');
  const format = useFormat();
  const accountName = useAccountName();
  const { signedBy, signedAt, lapsesAt, reasons, answers } = first;
  return (
    <Paper withBorder p="sm">
      <Stack gap="xs">
        <Text fw={600}>{t('decision.first', { who: signedBy === null ? '' : accountName(signedBy), when: format.time(signedAt) })}</Text>
        {reasons !== null && <QuotedReasons reasons={reasons} />}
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
        <RecentHistory
          caseRef={planned.caseRef}
          isMeant={({ recordedAt, kind }) => kind !== 'approve' && Date.parse(recordedAt) > Date.parse(signedAt)}
        />
      </Stack>
    </Paper>
  );
}
