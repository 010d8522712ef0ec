import { Anchor, Group, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'wouter';
import { useFacts } from '../../shared/facts/facts.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Page } from '../../shared/ui/page.js';
import { PrintButton } from '../../shared/ui/print-button.js';
import { TextList } from '../../shared/ui/text-list.js';
import { assessmentPath, useAssessment } from './assessment-view.js';
import type { Assessment, FormPart } from './assessment-view.js';
import { CHOICES, FIELDS, LINES, useFieldLabels } from './labels.js';
import './assessment.css';

const OPENING_QUESTIONS = ['left', 'since', 'fear', 'home', 'wish'] as const;

function Boxes({ label, options }: { readonly label: string; readonly options: readonly string[] }) {
  return (
    <div className="blank">
      <Text fw={600}>{label}</Text>
      <ul>
        {options.map((option) => (
          <li key={option}>{option}</li>
        ))}
      </ul>
    </div>
  );
}

function BlankPart({ kind }: Pick<FormPart, 'kind'>) {
  const { t } = useTranslation('assessment');
  const { labelOf, hintOf, choiceOf } = useFieldLabels();
  return (
    <>
      <Title order={2}>{t(kind === 'finding' ? 'guide.finding' : `part.${kind}`)}</Title>
      {kind === 'finding' && (
        <div className="blank" data-space="line">
          <Text fw={600}>{t('guide.risk')}</Text>
        </div>
      )}
      {FIELDS[kind]
        .filter((field) => field !== 'searched')
        .map((field) =>
          field in CHOICES ? (
            <Boxes key={field} label={labelOf(kind, field)} options={CHOICES[field]?.map(choiceOf) ?? []} />
          ) : (
            <div key={field} className="blank" data-space={LINES.includes(field) ? 'line' : 'text'}>
              <Text fw={600}>{labelOf(kind, field)}</Text>
              <Text size="sm">{hintOf(kind, field)}</Text>
            </div>
          ),
        )}
    </>
  );
}

function BlankForm({ assessment: { questions, form } }: { readonly assessment: Assessment }) {
  const { t } = useTranslation(['assessment', 'tasks']);
  const { nameOf, questionOf, answerOf } = useFacts();
  // The risks are not named, because the printout may be lost or seen by others.
  const findings = Math.max(1, form.filter(({ kind }) => kind === 'finding').length);
  return (
    <Stack className="paper" gap="sm" maw={820}>
      <Text>{t('guide.explained')}</Text>
      <Text>{t('guide.readers')}</Text>
      <Title order={2}>{t('guide.ask')}</Title>
      <TextList items={OPENING_QUESTIONS.map((question) => t(`guide.ask.${question}`))} />
      <BlankPart kind="account" />
      <Title order={2}>{t('questions')}</Title>
      {questions.map(({ id, type, facts, values }) =>
        type === 'checklist' ? (
          <Boxes key={id} label={t(`tasks:checklist.${id}`, { defaultValue: t('tasks:checklist.any') })} options={facts.map(nameOf)} />
        ) : (
          <Boxes key={id} label={questionOf(id)} options={[...values, 'unknown'].map((value) => answerOf(value, id))} />
        ),
      )}
      {Array.from({ length: findings }, (_, index) => (
        <BlankPart key={index} kind="finding" />
      ))}
      <BlankPart kind="health" />
      <BlankPart kind="protection" />
      <BlankPart kind="relocation" />
      {form.some(({ kind }) => kind === 'child') && <BlankPart kind="child" />}
      <BlankPart kind="conclusion" />
    </Stack>
  );
}

/** The blank form, to take into an interview. It holds nothing that is recorded about the person. */
export function Screen() {
  const { t } = useTranslation('assessment');
  const { caseRef = '' } = useParams();
  const found = useAssessment(caseRef);
  return (
    <Page title={t('guide')}>
      <Group>
        <PrintButton>{t('print')}</PrintButton>
        <Anchor component={Link} href={assessmentPath(caseRef)} className="not-on-paper">
          {t('open')}
        </Anchor>
      </Group>
      <Loaded query={found}>{(assessment) => <BlankForm assessment={assessment} />}</Loaded>
    </Page>
  );
}
