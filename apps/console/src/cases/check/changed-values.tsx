import { List } from '@mantine/core';
import { useAnswerText } from '../../shared/facts/answer-text.js';
import { useFacts } from '../../shared/facts/facts.js';
import { arrow, useFormat } from '../../shared/ui/format.js';
import type { PlannedReturn } from '../case/planned-return.js';

/** Lists the answers whose change suspended the approval, each with its approved and its new value. */
export function ChangedValues({ planned: { state, approval } }: { readonly planned: PlannedReturn }) {
  const { nameOf } = useFacts();
  const answerText = useAnswerText();
  const format = useFormat();
  const values = approval?.suspensionCause?.values ?? [];
  if (state !== 'suspended' || values.length === 0) return null;
  const textOf = (fact: string, value: unknown): string => {
    if (fact !== 'travelWindow' || value === null) return answerText(fact, value ?? 'unknown');
    const { earliest, latest } = value as { readonly earliest: string; readonly latest: string };
    return format.days(earliest, latest);
  };
  return (
    <List size="sm">
      {values.map(({ fact, before, after }) => (
        <List.Item key={fact}>
          {nameOf(fact)}: {arrow(textOf(fact, before), textOf(fact, after))}
        </List.Item>
      ))}
    </List>
  );
}
