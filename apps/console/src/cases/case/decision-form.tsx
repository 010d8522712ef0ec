import { Button, Radio, Stack, Text, Textarea } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { useMe } from '../../shared/app/person.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useKept } from '../../shared/ui/form-state.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';
import { AnswerTitle } from './answer-title.js';
import type { Outlook, PlannedReturn } from './planned-return.js';
import { Unread, useReadMarks } from './read-marks.js';

/** What can be said now: yes, in the way that this step asks for; no; or, instead of the second signature, a question. */
type Choice = 'approve' | 'second' | 'reconfirm' | 'question' | 'refuse';
const YES = { first: 'approve', second: 'second', reconfirmation: 'reconfirm' } as const;

const EMPTY: { readonly choice: Choice | ''; readonly reasons: string; readonly answers: Readonly<Record<string, string>> } = {
  choice: '',
  reasons: '',
  answers: {},
};

/** Sends what was chosen; each is an act of its own. */
function useDecide({ caseRef, revision }: PlannedReturn, readMarks: string[]) {
  const decide = api.useMutation('post', '/api/returns/{caseRef}/decision');
  const second = api.useMutation('post', '/api/returns/{caseRef}/second-approval');
  const reconfirm = api.useMutation('post', '/api/returns/{caseRef}/reconfirmation');
  const sendBack = api.useMutation('post', '/api/returns/{caseRef}/decision/question');
  const params = { path: { caseRef }, header: { 'If-Match': `"${revision}"` } };
  const all = [decide, second, reconfirm, sendBack];
  return {
    isPending: all.some(({ isPending }) => isPending),
    error: all.find(({ error }) => error !== null)?.error ?? null,
    send: (choice: Choice, reasons: string, answers: readonly { code: string; text: string }[]): Promise<unknown> => {
      for (const { reset } of all) reset();
      switch (choice) {
        case 'approve':
          return decide.mutateAsync({ params, body: { outcome: 'approve', reasons, answers: [...answers], readMarks } });
        case 'refuse':
          return decide.mutateAsync({ params, body: { outcome: 'refuse', reasons } });
        case 'second':
          return second.mutateAsync({ params, body: { reasons, readMarks } });
        case 'reconfirm':
          return reconfirm.mutateAsync({ params, body: { reasons, readMarks } });
        case 'question':
          return sendBack.mutateAsync({ params, body: { question: reasons } });
      }
    },
  };
}

interface Props {
  readonly planned: PlannedReturn;
  readonly outlook: Outlook;
  readonly onDone: () => void;
}

export function DecisionForm({ planned, outlook, onDone }: Props) {
  const { t } = useTranslation(['case', 'outcome']);
  const isSenior = useMe().roles.includes('senior-officer');
  const name = `decision ${planned.caseRef} ${outlook.step}`;
  const [typed, keep, forget] = useKept(name, EMPTY);
  const read = useReadMarks(name, planned);
  const { send, error, isPending } = useDecide(planned, read.readMarks);
  const choices: readonly Choice[] = [
    ...(outlook.obstacles.length === 0 ? [YES[outlook.step]] : []),
    ...(outlook.first !== null && isSenior ? (['question'] as const) : []),
    'refuse',
  ];
  const toAnswer = typed.choice === 'approve' ? outlook.toAnswer : [];
  const isQuestion = typed.choice === 'question';
  const submit = async (): Promise<void> => {
    if (typed.choice === '') return;
    await send(
      typed.choice,
      typed.reasons,
      toAnswer.map((code) => ({ code, text: typed.answers[code] ?? '' })),
    );
    forget();
    onDone();
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        submit().catch(() => undefined); // shown below
      }}
    >
      <Stack>
        <Radio.Group label={t('decision.outcome')} required value={typed.choice} onChange={(choice) => keep({ ...typed, choice })}>
          <Stack mt="xs" gap="xs">
            {choices.map((choice) => (
              // Of the group alone the browser would not say that nothing is chosen, nor lead there.
              <Radio key={choice} required value={choice} label={t(`decision.${choice}`)} />
            ))}
          </Stack>
        </Radio.Group>
        {typed.choice === 'reconfirm' && <Text size="sm">{t('decision.reconfirm-means')}</Text>}
        {toAnswer.map((code) => (
          <Textarea
            key={code}
            label={
              code === 'question' ? (
                t('decision.answer-question')
              ) : (
                <>
                  {t('decision.answer')} <AnswerTitle planned={planned} code={code} />
                </>
              )
            }
            required
            minLength={20}
            maxLength={4_000}
            autosize
            value={typed.answers[code] ?? ''}
            onChange={(event) => keep({ ...typed, answers: { ...typed.answers, [code]: event.currentTarget.value } })}
          />
        ))}
        <Textarea
          label={t(isQuestion ? 'decision.your-question' : 'decision.reasons')}
          description={t(isQuestion ? 'decision.question-explained' : 'decision.reasons-explained')}
          required
          minLength={20}
          maxLength={4_000}
          autosize
          minRows={3}
          value={typed.reasons}
          error={fieldError(error, isQuestion ? '#/question' : '#/reasons')}
          onChange={(event) => keep({ ...typed, reasons: event.currentTarget.value })}
        />
        {typed.choice === YES[outlook.step] && <Unread planned={planned} {...read} />}
        {error !== null && <ProblemNotice error={error} isWrite />}
        <Button type="submit" w="fit-content" loading={isPending}>
          {t(isQuestion ? 'decision.send-question' : 'decision.send')}
        </Button>
      </Stack>
    </form>
  );
}
