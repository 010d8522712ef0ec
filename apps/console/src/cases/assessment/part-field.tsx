import { Alert, Button, Group, Radio, Stack, Text, Textarea, TextInput } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { FormPart } from './assessment-view.js';
import { CHOICES, LINES, useFieldLabels } from './labels.js';

interface Props {
  readonly part: FormPart;
  readonly field: string;
  readonly value: string;
  readonly isOptional: boolean;
  readonly error: ReactNode;
  readonly onChange: (value: string) => void;
}

export const fieldId = (partId: string, field: string): string => `${partId}-${field}`;

/** One field of a part. It has no `maxLength`, which would cut off a pasted text without a word; the server names the limit instead. */
export function PartField({ part: { partId, kind }, field, value, isOptional, error, onChange }: Props) {
  const { t } = useTranslation('assessment');
  const { labelOf, hintOf, choiceOf } = useFieldLabels();
  const label = isOptional ? t('optional', { label: labelOf(kind, field) }) : labelOf(kind, field);
  const common = { id: fieldId(partId, field), label, description: hintOf(kind, field), error };
  const choices = CHOICES[field];
  if (choices !== undefined)
    return (
      <Radio.Group {...common} value={value} onChange={onChange}>
        <Group mt="xs" gap="lg">
          {choices.map((choice) => (
            <Radio key={choice} value={choice} label={choiceOf(choice)} />
          ))}
        </Group>
      </Radio.Group>
    );
  const typing = { value, onChange: ({ currentTarget }: { currentTarget: { value: string } }) => onChange(currentTarget.value) };
  if (field === 'interviewedOn') return <TextInput {...common} {...typing} type="date" max="9999-12-31" />;
  if (LINES.includes(field)) return <TextInput {...common} {...typing} dir="auto" autoComplete="off" />;
  return <Textarea {...common} {...typing} dir="auto" autosize minRows={field === 'history' ? 5 : 2} />;
}

interface ConflictProps {
  readonly field: string;
  readonly theirs: string;
  readonly mine: string;
  readonly onResolve: (text: string) => void;
}

/** Shows the text that a colleague saved in a field while the user was writing in it. */
export function Conflict({ field, theirs, mine, onResolve }: ConflictProps) {
  const { t } = useTranslation('assessment');
  const { choiceOf } = useFieldLabels();
  const isProse = !(field in CHOICES) && !LINES.includes(field);
  const options = { ...(isProse && { both: `${theirs}\n\n${mine}` }), mine, theirs };
  return (
    <Alert color="yellow" role="alert" title={t('conflict')}>
      <Stack gap="xs">
        <Text size="sm" className="written" dir="auto">
          {field in CHOICES && theirs !== '' ? choiceOf(theirs) : theirs || '–'}
        </Text>
        <Group gap="xs">
          {Object.entries(options).map(([option, text]) => (
            <Button key={option} size="xs" variant="default" onClick={() => onResolve(text)}>
              {t(`conflict.${option as 'mine'}`)}
            </Button>
          ))}
        </Group>
      </Stack>
    </Alert>
  );
}
