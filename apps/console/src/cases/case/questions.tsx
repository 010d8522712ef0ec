import { Anchor, Button, Stack, Text, Title } from '@mantine/core';
import { FACTS } from '@safeguard/vocabulary/facts';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { comma } from '../../shared/ui/format.js';
import { Loading } from '../../shared/ui/loading.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { useTitles } from '../../shared/ui/titles.js';
import { AnswersForm } from './answers-form.js';
import { Asked, askedFor, askedInVain, isToAsk, useAnswers, useTyped } from './safeguard-questions.js';
import { useSafeguardOptions } from './missing-evidence.js';
import type { PlannedReturn } from './planned-return.js';

const AffectedRules = lazy(() => import('../../shared/rules/affected-rules.js'));
const Compared = lazy(async () => ({ default: (await import('../history/reviews.js')).Compared }));

type Question = components['schemas']['DecisiveAnswerView'];
const AT_ONCE = 5;

/** The rulebook is much to fetch, and most know why. */
function Why({ question: { fact, couldClose, couldMakeAdverse } }: { readonly question: Question }) {
  const { t } = useTranslation('case');
  const [isOpen, setOpen] = useState(false);
  const codes = [...couldClose, ...couldMakeAdverse];
  return (
    <div>
      <Anchor component="button" type="button" size="sm" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {t(isOpen ? 'questions.hide' : 'questions.why')}
      </Anchor>
      {isOpen && (
        <Suspense fallback={<Loading />}>
          <AffectedRules fact={fact} {...(codes.length === 0 ? {} : { codes })} />
        </Suspense>
      )}
    </div>
  );
}

/** Of everything that is not known, what decides most for this person is asked first: the review works that out, and says what changed. */
export function Questions({ planned }: { readonly planned: PlannedReturn }) {
  const { review } = planned;
  const { t } = useTranslation(['case', 'terms', 'facts']);
  const titleOf = useTitles();
  const { whoOf } = useFacts();
  const [isAll, setAll] = useState(false);
  /** The review that knew nothing of the last answers. */
  const [before, setBefore] = useState<string>();
  const { askFirst } = useSafeguardOptions(planned);
  const toAsk = askFirst.filter(({ fact }) => isToAsk(fact, planned));
  const open = toAsk.filter(({ fact }) => askedInVain(fact, planned) === undefined);
  // What nobody knows is not asked again before the others; somebody may find it out.
  const questions = [...open, ...toAsk.filter((question) => !open.includes(question))];
  // Nor does one go while it is being answered, whoever else was asked meanwhile.
  const { isOpen: isBeingAnswered } = useTyped(planned);
  const atOnce = open.slice(0, AT_ONCE);
  const first = isAll
    ? questions
    : toAsk.filter((question) => atOnce.includes(question) || isBeingAnswered(askedFor(question.fact, planned) ?? ''));
  const { isTyped, isSaving, error, save, ...said } = useAnswers(
    planned,
    first.map(({ fact }) => askedFor(fact, planned)),
  );
  const isAnswered = before !== undefined && review !== null && review.reviewId !== before;
  if (questions.length === 0 && !isAnswered) return null;
  const send = async (): Promise<void> => {
    setBefore((await save()) ? review?.reviewId : undefined);
  };
  const about = ({ fact, couldClose, couldMakeAdverse, by }: Question): string => {
    const safeguards = [...new Set([...couldClose, ...couldMakeAdverse])].map((code) => titleOf(code)).join(comma());
    const asked = askedFor(fact, planned);
    const who = (asked === undefined ? [] : asked === fact ? by : FACTS[asked].by).map((each) => whoOf(each)).join(comma());
    if (who === '') return t('facts:about.safeguards', { safeguards });
    return safeguards === '' ? t('facts:about.level', { by: who }) : t('questions.about', { safeguards, by: who });
  };
  return (
    <section aria-labelledby="questions">
      <Title order={2} id="questions" mb="xs">
        {t('questions.title', { count: open.length })}
      </Title>
      <Stack>
        {isAnswered && (
          <div role="status">
            <Title order={3}>{t('questions.changed')}</Title>
            <Suspense fallback={<Loading />}>
              <Compared earlier={before} later={review.reviewId} />
            </Suspense>
            {planned.openSafeguards.length > 0 && <Text>{t('questions.papers')}</Text>}
          </div>
        )}
        {questions.length > 0 && <Text>{t('questions.explained')}</Text>}
        {error !== null && <ProblemNotice error={error} isWrite />}
        {first.length > 0 && (
          <AnswersForm isTyped={isTyped} isSaving={isSaving} send={send}>
            {first.map((question) => (
              <Stack key={question.fact} gap={4} maw={640}>
                <Asked planned={planned} fact={question.fact} about={about(question)} {...said} />
                <Why question={question} />
              </Stack>
            ))}
          </AnswersForm>
        )}
        {questions.length > first.length && (
          <Button variant="default" w="fit-content" onClick={() => setAll(true)}>
            {t('questions.all')}
          </Button>
        )}
      </Stack>
    </section>
  );
}
