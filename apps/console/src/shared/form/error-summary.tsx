import { Alert, Anchor, List } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ProblemNotice } from '../ui/problem-notice.js';
import { fieldAround, focusField, labelOf, reveal } from './controls.js';

export interface FieldProblem {
  readonly field: Element;
  readonly message: string;
}

function FieldLink({ field, children }: { readonly field: Element; readonly children: ReactNode }) {
  return (
    <Anchor
      href="#"
      inherit
      c="var(--mantine-color-text)"
      onClick={(event) => {
        event.preventDefault();
        focusField(field);
      }}
    >
      <b>
        <bdi>{labelOf(field)}</bdi>
      </b>
      {' – '}
      {children}
    </Anchor>
  );
}

/** The fields in which `fieldError` shows a message, by pointer. */
function rejectedIn(form: Element | null | undefined): Map<string | undefined, Element> {
  const messages = [...(form?.querySelectorAll<HTMLElement>('[data-rejected]') ?? [])];
  return new Map(messages.map((message) => [message.dataset['rejected'], fieldAround(message)]));
}

interface Props {
  /** Problems found before sending. */
  readonly problems?: readonly FieldProblem[] | undefined;
  /** Why the request failed. */
  readonly error?: unknown;
}

/** Says why a form was not saved, takes the focus, and links to the fields concerned. Put it first in the form; `CheckedForm` does. */
export function ErrorSummary({ problems, error }: Props) {
  const { t } = useTranslation();
  const summary = useRef<HTMLDivElement>(null);
  const [rejected, setRejected] = useState(() => rejectedIn(null));
  useEffect(() => {
    if (summary.current === null) return;
    const fields = rejectedIn(summary.current.closest('form'));
    fields.forEach(reveal);
    setRejected(fields);
    summary.current.focus();
  }, [problems, error]);
  if (problems === undefined && (error === undefined || error === null)) return null;
  const linkTo = (pointer: string, message: ReactNode): ReactNode => {
    const field = rejected.get(pointer);
    return field && <FieldLink field={field}>{message}</FieldLink>;
  };
  return (
    <div ref={summary} tabIndex={-1} className="error-summary">
      {problems === undefined ? (
        <ProblemNotice error={error} isWrite linkTo={linkTo} />
      ) : (
        <Alert color="red" role="alert" title={t('form.problems')}>
          <List size="sm" spacing={6}>
            {problems.map(({ field, message }, index) => (
              <List.Item key={index}>
                <FieldLink field={field}>{message}</FieldLink>
              </List.Item>
            ))}
          </List>
        </Alert>
      )}
    </div>
  );
}
