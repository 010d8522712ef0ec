import { Box } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { Card } from '../../shared/ui/card.js';
import { useDraft } from '../../shared/ui/form-state.js';
import { SideNote } from '../../shared/ui/notes.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { FromReferral } from '../case/from-referral.js';
import type { PlannedReturn } from '../case/planned-return.js';
import { SuspensionWarning } from '../case/suspension-warning.js';
import { QuestionField } from '../tasks/question-field.js';
import { readEntries, recordedValue } from '../tasks/task-entries.js';
import type { Assessment } from './assessment-view.js';
import { saveNow, useFailures } from './autosave.js';
import { ANSWERS, headingId } from './editor-steps.js';
import { fieldId } from './part-field.js';
import { isRejected } from './request.js';
import type { UnsentAnswers } from './send-answers.js';
import { unsentName } from './unsent.js';

const NO_ANSWERS: UnsentAnswers = {};

/** The risk questions. Each answer is recorded at once, so a reported risk counts before any text is written or signed. */
export function RiskQuestions({ planned, questions }: { readonly planned: PlannedReturn } & Pick<Assessment, 'questions'>) {
  const { t } = useTranslation('assessment');
  const queries = useQueryClient();
  const { caseRef, fromReferral } = planned;
  const name = unsentName(caseRef, ANSWERS);
  const [unsent, keep] = useDraft(name, NO_ANSWERS);
  const failure = useFailures().get(name)?.error;
  const answers = Object.fromEntries(Object.entries(unsent).map(([fact, { value }]) => [fact, value]));
  const { valueOf, isShown } = readEntries(planned, { answers, documents: {} });
  const answer = (given: Readonly<Record<string, unknown>>): void => {
    const changes = Object.entries(given).map(
      ([fact, value]) =>
        [fact, { was: recordedValue(planned, fact, null), ...unsent[fact], value: value === '' ? 'unknown' : value }] as const,
    );
    keep({ ...unsent, ...Object.fromEntries(changes) });
    void saveNow(queries);
  };
  return (
    <Card id={headingId(ANSWERS)} title={t('questions')}>
      <SideNote>{t('questions.explained')}</SideNote>
      <SuspensionWarning planned={planned} certainty="may" />
      <div className="risk-questions">
        {questions.filter(isShown).map((question) => (
          <Box
            key={question.id}
            id={fieldId(ANSWERS, question.id)}
            component="fieldset"
            disabled={question.type === 'choice' && fromReferral?.kept.includes(question.id)}
          >
            <QuestionField {...{ caseRef, question, valueOf, answer }} subject={undefined} isRequired={false} error={null} />
            {fromReferral?.facts.includes(question.id) === true && <FromReferral />}
          </Box>
        ))}
      </div>
      {isRejected(failure) && <ProblemNotice error={failure} isWrite />}
    </Card>
  );
}
