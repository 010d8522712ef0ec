import { currentIdempotency, IDEMPOTENCY_COLUMNS, storedAnswer } from './idempotency-context.js';
import type { PendingIdempotency } from './idempotency-context.js';
import { afterCommit } from './transactions.js';
import type { Tx } from './transactions.js';

/** A request's Idempotency-Key, carried into a transaction that serves several requests at once. */
export type AnswerKey = PendingIdempotency;

/** Call it while handling the request, before handing the work to a batch. Returns undefined outside an `@Idempotent()` handler. */
export const answerKey = (): AnswerKey | undefined => currentIdempotency();

/**
 * Stores the responses to all requests in a batch so that they commit with the effects. `Transactions.answer` does this for a single
 * request.
 */
export async function rememberAnswers(tx: Tx, answers: readonly { readonly key: AnswerKey; readonly answer: unknown }[]): Promise<void> {
  if (answers.length === 0) return;
  await tx.query(
    `INSERT INTO idempotency_key (${IDEMPOTENCY_COLUMNS})
     SELECT r.organisation, r.user_id, r.key, r.digest, r.answer::jsonb
     FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[]) AS r (organisation, user_id, key, digest, answer)`,
    [
      answers.map(({ key }) => key.organisation),
      answers.map(({ key }) => key.userId),
      answers.map(({ key }) => key.key),
      answers.map(({ key }) => key.digest),
      answers.map(({ key, answer }) => storedAnswer(key, answer)),
    ],
  );
  afterCommit(tx, () => {
    for (const { key } of answers) key.remembered = true;
  });
}
