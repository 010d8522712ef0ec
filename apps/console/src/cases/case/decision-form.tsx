import { Button, Checkbox, Radio, Stack, Text, Textarea } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { CheckedForm } from '../../shared/form/checked-form.js';
import { FieldInputs } from '../../shared/form/field-inputs.js';
import { today } from '../../shared/form/fields.js';
import type { Field } from '../../shared/form/fields.js';
import { useMe } from '../../shared/app/person.js';
import { useDraft } from '../../shared/ui/form-state.js';
import type { SendsDraft } from '../../shared/ui/form-state.js';
import { apiFields } from '../../shared/form/api-fields.js';
import { SideNote } from '../../shared/ui/notes.js';
import { DocumentPreview } from '../decision-document/document-preview.js';
import { AnswerTitle } from './answer-title.js';
import type { DecisionPreview, PlannedReturn } from './planned-return.js';
import { UnreadNotice } from './read-tokens.js';

/** The available choices: the approval that this step needs, a refusal, or a question instead of the second signature. */
type Choice = 'approve' | 'second' | 'reconfirm' | 'question' | 'refuse';
const APPROVAL_BY_STEP = { first: 'approve', second: 'second', reconfirmation: 'reconfirm' } as const;

const CITED = ['issuer', 'issuedOn', 'reference'] as const;
type ReturnDecision = Readonly<Record<(typeof CITED)[number], string>>;

/** Drafts are stored on devices: add fields only as optional ones. */
interface Draft {
  readonly choice: Choice | '';
  readonly reasons: string;
  readonly answers: Readonly<Record<string, string>>;
  readonly returnDecision: ReturnDecision;
  /** Whether a refusal refers the person for protection. It does by default. */
  readonly refers?: boolean;
  /** The case's change tokens that the user has read. They are part of the draft, so that a reload hides no change. */
  readonly readMarks?: string[];
}

const EMPTY: Draft = { choice: '', reasons: '', answers: {}, returnDecision: { issuer: '', issuedOn: '', reference: '' } };

interface Written {
  readonly reasons: string;
  readonly answers: { code: string; text: string }[];
  readonly returnDecision?: ReturnDecision;
  readonly referForProtection?: boolean;
}

/** Sends the decision. Each choice has its own API route. */
function useDecide({ caseRef, revision }: PlannedReturn, readMarks: string[], sendsDraft: SendsDraft) {
  const decide = api.useMutation('post', '/api/returns/{caseRef}/decision', sendsDraft);
  const second = api.useMutation('post', '/api/returns/{caseRef}/second-approval', sendsDraft);
  const reconfirm = api.useMutation('post', '/api/returns/{caseRef}/reconfirmation', sendsDraft);
  const sendBack = api.useMutation('post', '/api/returns/{caseRef}/decision/question', sendsDraft);
  const params = { path: { caseRef }, version: revision };
  const all = [decide, second, reconfirm, sendBack];
  return {
    isPending: all.some(({ isPending }) => isPending),
    error: all.find(({ error }) => error !== null)?.error ?? null,
    send: (choice: Choice, written: Written): Promise<unknown> => {
      const { reasons } = written;
      for (const { reset } of all) reset();
      switch (choice) {
        case 'approve':
          return decide.mutateAsync({ params, body: { outcome: 'approve', ...written, readMarks } });
        case 'refuse':
          return decide.mutateAsync({ params, body: { outcome: 'refuse', ...written } });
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
  readonly outlook: DecisionPreview;
  readonly onDone: () => void;
}

export function DecisionForm({ planned, outlook, onDone }: Props) {
  const { t } = useTranslation(['case', 'decision-document']);
  const maySignSecond = useMe().may('return.second-approve');
  const [draft, saveDraft, clearDraft, sendsDraft] = useDraft(`decision ${planned.caseRef} ${outlook.step}`, EMPTY);
  const { readMarks = planned.marks } = draft;
  const change = (changed: Partial<Draft>): void => saveDraft({ ...draft, readMarks, ...changed });
  const { send, error, isPending } = useDecide(planned, readMarks, sendsDraft);
  const choices: readonly Choice[] = [
    ...(outlook.obstacles.length === 0 ? [APPROVAL_BY_STEP[outlook.step]] : []),
    ...(outlook.first !== null && maySignSecond ? (['question'] as const) : []),
    'refuse',
  ];
  const toAnswer = draft.choice === 'approve' ? outlook.toAnswer : [];
  const isQuestion = draft.choice === 'question';
  const citesReturnDecision = draft.choice === 'approve' && planned.facts['returnBasis'] === 'forced';
  const { returnDecision, refers = true } = draft;
  const written: Written = {
    reasons: draft.reasons.trim(),
    answers: toAnswer.map((code) => ({ code, text: draft.answers[code] ?? '' })),
    ...(citesReturnDecision && CITED.every((name) => returnDecision[name] !== '') && { returnDecision }),
    ...(draft.choice === 'refuse' && { referForProtection: refers }),
  };
  const citedFields = CITED.map((name): Field => ({
    name,
    label: t(`decision.cited.${name}`),
    ...(name === 'issuedOn' ? { kind: 'day', max: today() } : { kind: 'line', max: 200 }),
  }));
  const textField: Field = isQuestion
    ? { name: 'question', kind: 'reasons', label: t('decision.your-question'), hint: t('decision.question-explained') }
    : {
        name: 'reasons',
        kind: 'reasons',
        label: t('decision.reasons'),
        hint: t('decision.reasons-explained'),
      };
  const submit = async (): Promise<void> => {
    if (draft.choice === '') return;
    await send(draft.choice, written);
    clearDraft();
    onDone();
  };
  return (
    <CheckedForm error={error} onSubmit={() => void submit().catch(() => undefined)}>
      <Stack>
        <Radio.Group label={t('decision.outcome')} required value={draft.choice} onChange={(choice) => change({ choice })}>
          <Stack mt="xs" gap="xs">
            {choices.map((choice) => (
              // Each radio is required, because the browser would not report or focus a required group that has no selection.
              <Radio key={choice} required value={choice} label={t(`decision.${choice}`)} />
            ))}
          </Stack>
        </Radio.Group>
        {draft.choice === 'reconfirm' && <Text size="sm">{t('decision.reconfirm-means')}</Text>}
        {draft.choice === 'refuse' && (
          <Checkbox
            label={t('decision.refer')}
            description={t('decision.refer-explained')}
            checked={refers}
            onChange={({ currentTarget }) => change({ refers: currentTarget.checked })}
          />
        )}
        {citesReturnDecision && (
          <FieldInputs
            fields={citedFields}
            typed={returnDecision}
            pointer="#/returnDecision"
            error={error}
            onChange={(typed) => change({ returnDecision: typed as ReturnDecision })}
          />
        )}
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
            description={t('decision.answer-explained')}
            required
            minLength={20}
            maxLength={4_000}
            autosize
            value={draft.answers[code] ?? ''}
            onChange={(event) => change({ answers: { ...draft.answers, [code]: event.currentTarget.value } })}
          />
        ))}
        <FieldInputs
          fields={apiFields('post', isQuestion ? '/api/returns/{caseRef}/decision/question' : '/api/returns/{caseRef}/decision', [
            textField,
          ])}
          typed={{ [textField.name]: draft.reasons }}
          error={error}
          onChange={(typed) => change({ reasons: typed[textField.name] as string })}
        />
        <SideNote>{t('decision.kept')}</SideNote>
        {draft.choice === APPROVAL_BY_STEP[outlook.step] && (
          <UnreadNotice planned={planned} readMarks={readMarks} readOn={() => change({ readMarks: planned.marks })} />
        )}
        {/* A reconfirmation and a question produce no new document. */}
        {['approve', 'second', 'refuse'].includes(draft.choice) && (
          <DocumentPreview planned={planned} body={{ outcome: draft.choice === 'refuse' ? 'refuse' : 'approve', ...written }} />
        )}
        <Button type="submit" w="fit-content" loading={isPending}>
          {t(isQuestion ? 'decision.send-question' : 'decision.send')}
        </Button>
      </Stack>
    </CheckedForm>
  );
}
