import { Radio, Stack } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { comma } from '../../shared/ui/format.js';
import { TextList } from '../../shared/ui/text-list.js';
import type { Entries } from './task-entries.js';
import type { Question } from './tasks.js';
import type { UsualAnswers } from './usual-answers.js';

interface Props {
  readonly usual: UsualAnswers;
  readonly isRequired: boolean;
  readonly keep: (entries: Entries) => void;
}

/** Lists the usual answers as statements, and asks whether all of them are true. */
export function ConfirmUsual({ usual: { questions, confirmation, withConfirmation }, isRequired, keep }: Props) {
  const { t } = useTranslation('tasks');
  const { nameOf, answerOf } = useFacts();
  // A question that an operator added to the rule file has no statement of its own.
  const statementOf = ({ id, facts, usual = '' }: Question): string =>
    t(`usual.${id}`, { defaultValue: `${facts.map(nameOf).join(comma())}: ${answerOf(usual)}` });
  return (
    <Stack gap="xs">
      <TextList spacing={4} items={questions.map((question) => statementOf(question))} />
      <Radio.Group label={t('usual.question')} value={confirmation} onChange={(value) => keep(withConfirmation(value))}>
        <Stack mt="xs" gap="xs">
          <Radio value="yes" label={t('usual.yes')} required={isRequired} />
          <Radio value="no" label={t('usual.no')} required={isRequired} />
        </Stack>
      </Radio.Group>
    </Stack>
  );
}
