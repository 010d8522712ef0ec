import { List, Paper, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { SideNote } from '../../shared/ui/notes.js';
import { StatusBadge } from '../../shared/ui/status-badge.js';
import { TextList } from '../../shared/ui/text-list.js';
import { InlineUserText, UserText } from '../../shared/ui/user-text.js';

type Enquiry = components['schemas']['PartnerEnquiryView'];
type Message = Enquiry['messages'][number];
type Answer = Message['answers'][number];

function GivenAnswer({ enquiry, answer }: { readonly enquiry: Enquiry; readonly answer: Answer }) {
  const { t } = useTranslation('enquiry-exchange');
  const { outcome, text, source, certainty, isLatest, mayBeNamed, mayBeUsedInBrief } = answer;
  const question = enquiry.questions.find(({ number }) => number === answer.question);
  const basis = [
    source !== null && t(`source.${source}`),
    certainty !== null && t(`certainty.${certainty}`),
    mayBeNamed && t('named'),
    mayBeUsedInBrief && t('forBrief'),
  ];
  return (
    <div>
      <Text size="sm" fw={600}>
        {t('numbered', { number: answer.question })}: <InlineUserText text={question?.text} />
      </Text>
      <Text fw={600} {...(outcome === 'danger' && isLatest && { c: 'red' })}>
        {question?.choices.find((choice) => choice.outcome === outcome)?.label}
      </Text>
      {text !== null && <UserText text={text} />}
      <SideNote>{basis.filter((part) => part !== false).join(' · ')}</SideNote>
      {!isLatest && <StatusBadge tone="neutral">{t('replaced')}</StatusBadge>}
    </div>
  );
}

interface Props {
  readonly enquiry: Enquiry;
  /** What to call the partner. */
  readonly partner: string;
  /** Leaves out the list of questions, for a page whose form shows them. */
  readonly hidesQuestions?: boolean;
  /** Renders a file for a reader who may open it. By default, only its name is shown. */
  readonly renderFile?: (file: NonNullable<Message['file']>) => ReactNode;
}

/** Shows a local enquiry and all its messages, the same for both sides. */
export function Exchange({ enquiry, partner, hidesQuestions = false, renderFile }: Props) {
  const { t } = useTranslation('enquiry-exchange');
  const format = useFormat();
  const { subject, background, questions, messages } = enquiry;
  return (
    <Stack gap="sm">
      <TextList size="sm" items={subject.lines} />
      {background !== null && <UserText text={background} />}
      {!hidesQuestions && (
        <List type="ordered">
          {questions.map(({ number, text }) => (
            <List.Item key={number}>
              <InlineUserText text={text} />
            </List.Item>
          ))}
        </List>
      )}
      {messages.map(({ messageId, from, at, text, answers, file }) => (
        <Paper key={messageId} withBorder p="sm">
          <Stack gap="xs">
            <SideNote>
              <bdi>{from === 'asker' ? subject.authority : partner}</bdi> · {format.time(at)}
            </SideNote>
            {answers.map((answer) => (
              <GivenAnswer key={answer.answerId} enquiry={enquiry} answer={answer} />
            ))}
            {text !== null && <UserText text={text} />}
            {file !== null &&
              (renderFile?.(file) ?? (
                <Text size="sm">
                  {t('file')}: <InlineUserText text={file.name} />
                </Text>
              ))}
          </Stack>
        </Paper>
      ))}
    </Stack>
  );
}
