import { Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { problemOf } from '../api/problem.js';
import type { Problem } from '../api/problem.js';
import { isInForm, useRefusalWords } from './words.js';

/** What has no words in the language of the page yet, as the server says it. */
function AsSaid({ children }: { readonly children: string }) {
  return (
    <span lang="en" dir="auto">
      {children}
    </span>
  );
}

interface Breach {
  readonly key: string;
  readonly pointer: string;
  /** The broken rule, without the field's name. */
  readonly message: ReactNode;
  readonly said: ReactNode;
}

/** A refusal in parts, to be shown when `isReady`: its words are fetched when they are first needed. */
export function useRefusal(problem: Problem | undefined) {
  const { detail, nameOf, sentenceOf, ...words } = useRefusalWords(problem);
  const breaches = new Map<string, Breach>();
  for (const breach of problem?.errors ?? []) {
    const [name, sentence] = [nameOf(breach), sentenceOf(breach)];
    // What exactly stands in a file and may not, only the server says.
    const exact = sentence === undefined || !isInForm(breach) ? breach.detail : undefined;
    const key = `${breach.pointer} ${exact ?? sentence}`;
    const message = (
      <>
        {sentence} {exact !== undefined && <AsSaid>{exact}</AsSaid>}
      </>
    );
    const said = (
      <>
        {name !== undefined && (
          <Text span inherit fw={600}>
            <bdi>{name}</bdi>
          </Text>
        )}{' '}
        {message}
      </>
    );
    breaches.set(key, { key, pointer: breach.pointer, message, said });
  }
  return { ...words, detail: detail === undefined ? undefined : <AsSaid>{detail}</AsSaid>, breaches: [...breaches.values()] };
}

/** In a line: what was refused, and which fields break which rule. */
export function Refusal({ problem, withAdvice = false }: { readonly problem: Problem; readonly withAdvice?: boolean }) {
  const { isReady, title, detail, breaches, advice } = useRefusal(problem);
  if (!isReady) return null;
  return (
    <>
      {title}
      {[...(detail === undefined ? [] : [{ key: 'detail', said: detail }]), ...breaches].map(({ key, said }) => (
        <span key={key}> · {said}</span>
      ))}
      {withAdvice && <span> · {advice}</span>}
    </>
  );
}

function FieldRefusal({ problem, pointer }: { readonly problem: Problem; readonly pointer: string }) {
  const { isReady, sentenceOf } = useRefusalWords(problem);
  const breach = problem.errors?.find((each) => each.pointer === pointer);
  if (!isReady || breach === undefined) return null;
  return sentenceOf(breach) ?? <AsSaid>{breach.detail}</AsSaid>;
}

/** What a problem says about one field, to be shown beside it: `fieldError(error, '#/reasons')`. */
export function fieldError(error: unknown, pointer: string): ReactNode {
  const problem = problemOf(error);
  if (problem?.errors?.some((each) => each.pointer === pointer) !== true) return undefined;
  // `ErrorSummary` finds the field by this mark.
  return (
    <span data-rejected={pointer}>
      <FieldRefusal problem={problem} pointer={pointer} />
    </span>
  );
}
