import { List, Stack, Table, Text, Title } from '@mantine/core';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { PrintButton } from '../../shared/ui/print-button.js';
import { ReportPage } from '../../cases/dashboard/report-page.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { WideTable } from '../../shared/ui/wide-table.js';

type Assessment = components['schemas']['SelfAssessmentView'];
type Question = Assessment['questions'][number];

const TONES = { yes: 'success', partly: 'waiting', no: 'danger', unknown: 'neutral' } as const;
/** Gaps come first. An unanswered question is not a gap, and is listed separately. */
const GROUPS = { gaps: ['no', 'partly'], open: ['unknown'], met: ['yes'] } as const satisfies Record<string, readonly Question['answer'][]>;

function Questions({ label, questions }: { readonly label: string; readonly questions: readonly Question[] }) {
  const { t } = useTranslation(['referral-statistics', 'referral-mechanism']);
  return (
    <WideTable label={label} head={[t('question'), t('pillar'), t('answer'), t('source')]}>
      {questions.map(({ question, pillar, answer, computedFrom, unverified, source }) => (
        <Table.Tr key={question} style={{ breakInside: 'avoid' }}>
          <Table.Th scope="row" fw={400} w="45%">
            {question}. {t(`question.${String(question)}` as 'question.1')}
          </Table.Th>
          <Table.Td w="20%">{t(`pillar.${pillar}`)}</Table.Td>
          <Table.Td w="12%">
            <StatusBadge tone={TONES[answer]}>{t(`answer.${answer}`)}</StatusBadge>
          </Table.Td>
          <Table.Td>
            {computedFrom !== null && t('computed')} <bdi>{source}</bdi>{' '}
            {unverified && <StatusBadge tone="waiting">{t('referral-mechanism:unverified')}</StatusBadge>}
          </Table.Td>
        </Table.Tr>
      ))}
    </WideTable>
  );
}

function Report({ assessment: { title, questions, sources } }: { readonly assessment: Assessment }) {
  const { t } = useTranslation(['referral-statistics', 'referral-mechanism']);
  const heading = useId();
  return (
    <Stack component="section" aria-labelledby={heading} gap="sm">
      <Title order={2} id={heading}>
        <bdi>{title}</bdi>
      </Title>
      {(['gaps', 'open', 'met'] as const).map((group) => {
        const listed = questions.filter(({ answer }) => GROUPS[group].some((each) => each === answer));
        return (
          <div key={group}>
            <Title order={3} size="h5" style={{ breakAfter: 'avoid' }}>
              {t(`group.${group}`)}
            </Title>
            {listed.length === 0 ? (
              <Text size="sm">{t('group.none')}</Text>
            ) : (
              <Questions label={`${title}: ${t(`group.${group}`)}`} questions={listed} />
            )}
          </div>
        );
      })}
      {sources.length > 0 && (
        <div>
          <Title order={3} size="h5">
            {t('referral-mechanism:sources')}
          </Title>
          <List size="sm">
            {sources.map((source) => (
              <List.Item key={source}>
                <bdi>{source}</bdi>
              </List.Item>
            ))}
          </List>
        </div>
      )}
    </Stack>
  );
}

/** Shows each mechanism's gap report, for screen and print. It gives no score. */
export function Screen() {
  const { t } = useTranslation('referral-statistics');
  const format = useFormat();
  const found = api.useQuery('get', '/api/referral-statistics/self-assessment');
  const printing = <PrintButton variant="default">{t('print')}</PrintButton>;
  return (
    <ReportPage actions={printing}>
      <Text>{t('assessment.explained')}</Text>
      <Loaded query={found}>
        {({ items }) => (
          <>
            <SideNote>{format.time(new Date(found.dataUpdatedAt).toISOString())}</SideNote>
            {items.map((assessment) => (
              <Report key={assessment.mechanism} assessment={assessment} />
            ))}
          </>
        )}
      </Loaded>
    </ReportPage>
  );
}
