import { Button, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { SideNote } from '../../shared/ui/notes.js';
import type { Question } from './tasks.js';

interface Props {
  readonly question: Question;
  readonly answer: string;
  readonly subject: string | undefined;
  readonly change: () => void;
}

/** States an answer that is already recorded or follows from the document, with its reason. */
export function SettledAnswer({ question: { id, carriedOver }, answer, subject, change }: Props) {
  const { t } = useTranslation('tasks');
  const { nameOf, answerOf } = useFacts();
  const reason = carriedOver === undefined ? t(`settled.${id}`, { defaultValue: t('settled.document') }) : t('settled.recorded');
  return (
    <div className="settled-answer">
      <div>
        <Text size="sm">
          {nameOf(id)}: <b>{answerOf(answer, id)}</b>
        </Text>
        <SideNote size="xs">
          {subject} {reason}
        </SideNote>
      </div>
      <Button variant="default" size="xs" aria-label={`${t('settled.change')}: ${nameOf(id)}`} onClick={change}>
        {t('settled.change')}
      </Button>
    </div>
  );
}
