import { Button, Group, Stack, Textarea } from '@mantine/core';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { fieldError } from '../refusals/refusal.js';
import { useKept } from './form-state.js';
import { ProblemNotice } from './problem-notice.js';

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
  const { t } = useTranslation();
  const [text, keep, forget] = useKept(name, '');
  const [error, setError] = useState<unknown>();
  const [isSending, setSending] = useState(false);
  const [isTooShort, setTooShort] = useState(false);
  const submit = async (): Promise<void> => {
    setTooShort(text.trim().length < minLength);
    if (text.trim().length < minLength) return;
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
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
    >
      <Stack>
        <Textarea
          label={label}
          description={description}
          autosize
          minRows={3}
          maxLength={4_000}
          required
          value={text}
          error={isTooShort ? t('form.too-short', { count: minLength }) : fieldError(error, pointer)}
          onChange={(event) => keep(event.currentTarget.value)}
        />
        {children}
        {error !== undefined && <ProblemNotice error={error} isWrite />}
        <Group>
          <Button type="submit" loading={isSending}>
            {action}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
