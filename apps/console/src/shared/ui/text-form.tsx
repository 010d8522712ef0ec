import { Button, Group, Stack, Textarea } from '@mantine/core';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { CheckedForm } from '../form/checked-form.js';
import { fieldError } from '../refusals/refusal.js';
import { useKept } from './form-state.js';

interface Props {
  /** Names what is typed, so that it is found again: the act and its case. */
  readonly name: string;
  readonly label: string;
  readonly description?: string;
  readonly action: string;
  /** Where a problem points to when it speaks of this field. */
  readonly pointer?: string;
  readonly minLength?: number;
  readonly send: (text: string) => Promise<unknown>;
  readonly onDone?: () => void;
  /** Fields that must be valid before anything is sent. */
  readonly children?: ReactNode;
}

/** Many acts ask for nothing but words: why, on what grounds. They stay until the server has them. */
export function TextForm({ name, label, description, action, pointer = '#/reasons', minLength = 20, send, onDone, children }: Props) {
  const [text, keep, forget] = useKept(name, '');
  const [error, setError] = useState<unknown>();
  const [isSending, setSending] = useState(false);
  const submit = async (): Promise<void> => {
    setSending(true);
    setError(undefined);
    try {
      await send(text.trim());
      forget();
      onDone?.();
    } catch (problem) {
      setError(problem);
    } finally {
      setSending(false);
    }
  };
  return (
    <CheckedForm
      error={error}
      onSubmit={() => {
        void submit();
      }}
    >
      <Stack>
        <Textarea
          label={label}
          description={description}
          autosize
          minRows={3}
          minLength={minLength}
          maxLength={4_000}
          required
          value={text}
          error={fieldError(error, pointer)}
          onChange={(event) => keep(event.currentTarget.value)}
        />
        {children}
        <Group>
          <Button type="submit" loading={isSending}>
            {action}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}
