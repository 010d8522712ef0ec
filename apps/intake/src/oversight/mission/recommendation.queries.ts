import type { RecommendationState } from '@safeguard/contracts';
import type { Position, Tx } from '@safeguard/persistence';
import type { RegisterQuery } from './recommendation.dto.js';

export interface StoredAnswer {
  readonly answerId: string;
  readonly answer: string;
  readonly actionDueOn: string | null;
  readonly sealed: string;
  readonly answeredAt: string;
}

interface Addressed {
  readonly recommendationId: string;
  readonly organisation: string;
  readonly authority: string;
}

interface Made extends Addressed {
  readonly missionId: string | null;
  readonly sealed: string;
  readonly madeAt: Date;
  readonly issuedAt: Date | null;
}

export interface Recommendation extends Made {
  readonly state: RecommendationState;
  readonly dueOn: string | null;
  readonly answers: readonly StoredAnswer[];
  readonly sealedClosing: string | null;
  readonly closedAt: Date | null;
}

const WITH_LAST_ANSWER = `recommendation r LEFT JOIN LATERAL (SELECT a.answer, a.action_due_on FROM recommendation_answer a
  WHERE a.recommendation_id = r.recommendation_id ORDER BY a.answered_at DESC, a.answer_id DESC LIMIT 1) l ON true`;

/**
 * SQL for the current deadline: first for the authority's response, then for the promised action. A rejected recommendation has no
 * deadline.
 */
const DUE_ON = 'CASE WHEN r.closed_at IS NOT NULL THEN NULL WHEN l.answer IS NULL THEN r.answer_due_on ELSE l.action_due_on END';

const RECOMMENDATIONS = `
  SELECT r.recommendation_id AS "recommendationId", r.organisation, r.authority, r.mission_id AS "missionId", r.sealed, r.made_at AS "madeAt",
         r.issued_at AS "issuedAt", r.sealed_closing AS "sealedClosing", r.closed_at AS "closedAt", (${DUE_ON})::text AS "dueOn",
         coalesce(r.outcome, l.answer, CASE WHEN r.issued_at IS NULL THEN 'draft' ELSE 'open' END) AS state,
         (SELECT coalesce(json_agg(json_build_object('answerId', a.answer_id, 'answer', a.answer, 'actionDueOn', a.action_due_on,
                   'sealed', a.sealed, 'answeredAt', a.answered_at) ORDER BY a.answered_at, a.answer_id), '[]')
            FROM recommendation_answer a WHERE a.recommendation_id = r.recommendation_id) AS answers
    FROM ${WITH_LAST_ANSWER}`;

export async function findRecommendation(tx: Tx, recommendationId: string): Promise<Recommendation | undefined> {
  return (await tx.query<Recommendation[]>(`${RECOMMENDATIONS} WHERE r.recommendation_id = $1`, [recommendationId]))[0];
}

/** Withdrawn drafts are left out. */
export const recommendationsOfMission = (tx: Tx, missionId: string): Promise<Recommendation[]> =>
  tx.query(`${RECOMMENDATIONS} WHERE r.mission_id = $1 AND (r.issued_at IS NOT NULL OR r.closed_at IS NULL) ORDER BY r.made_at`, [
    missionId,
  ]);

interface RegisterFilter extends Pick<RegisterQuery, 'only'> {
  readonly today: string;
  readonly before?: Position | undefined;
  /** Null returns all of them. */
  readonly limit: number | null;
}

/** Returns the issued recommendations that the organisation made or received, newest first. */
export function listRegister(tx: Tx, organisation: string, { only, today, before, limit }: RegisterFilter): Promise<Recommendation[]> {
  return tx.query(
    `${RECOMMENDATIONS} WHERE $1 IN (r.organisation, r.authority) AND r.issued_at IS NOT NULL
        AND CASE $2::text WHEN 'unanswered' THEN r.closed_at IS NULL AND l.answer IS NULL WHEN 'overdue' THEN ${DUE_ON} < $3::date
                          WHEN 'not-closed' THEN r.closed_at IS NULL ELSE true END
        AND ($4::timestamptz IS NULL OR (r.made_at, r.recommendation_id) < ($4, $5::uuid))
      ORDER BY r.made_at DESC, r.recommendation_id DESC LIMIT $6`,
    [organisation, only ?? null, today, before?.at ?? null, before?.id ?? null, limit],
  );
}

export async function otherAuthorities(tx: Tx, organisation: string): Promise<string[]> {
  const rows = await tx.query<{ name: string }[]>('SELECT name FROM known_authorities() name WHERE name <> $1', [organisation]);
  return rows.map(({ name }) => name);
}

export async function insertRecommendation(
  tx: Tx,
  row: Made & { readonly madeBy: string; readonly answerDueOn: string | null },
): Promise<void> {
  await tx.query(
    `INSERT INTO recommendation (recommendation_id, organisation, authority, mission_id, sealed, made_by, made_at, issued_at, answer_due_on)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)`,
    [
      row.recommendationId,
      row.organisation,
      row.authority,
      row.missionId,
      row.sealed,
      row.madeBy,
      row.madeAt,
      row.issuedAt,
      row.answerDueOn,
    ],
  );
}

/** Issues a mission's recommendations and returns their ids. */
export async function issueRecommendations(tx: Tx, missionId: string, at: Date, answerDueOn: string): Promise<string[]> {
  const [rows] = await tx.query<[{ id: string }[], number]>(
    'UPDATE recommendation SET issued_at = $2, answer_due_on = $3 WHERE mission_id = $1 AND closed_at IS NULL RETURNING recommendation_id AS id',
    [missionId, at, answerDueOn],
  );
  return rows.map(({ id }) => id);
}

export async function insertAnswer(tx: Tx, recommendationId: string, row: StoredAnswer, userId: string): Promise<void> {
  await tx.query(
    `INSERT INTO recommendation_answer (answer_id, recommendation_id, answer, action_due_on, sealed, answered_by, answered_at)
     VALUES ($1, $2, $3, $4, $5, $6, $7)`,
    [row.answerId, recommendationId, row.answer, row.actionDueOn, row.sealed, userId, row.answeredAt],
  );
}

/** Closes a recommendation. Returns false if it was already closed. */
export async function closeRecommendation(tx: Tx, recommendationId: string, outcome: string, sealed: string, at: Date): Promise<boolean> {
  const [, changed] = await tx.query<[unknown, number]>(
    'UPDATE recommendation SET outcome = $2, sealed_closing = $3, closed_at = $4 WHERE recommendation_id = $1 AND closed_at IS NULL',
    [recommendationId, outcome, sealed, at],
  );
  return changed > 0;
}

export interface AlertChange extends Addressed {
  /** The missed deadline before and after the change. */
  readonly before: string | null;
  readonly after: string | null;
}

/** Records which deadline each recommendation has missed by `today`, and returns the recommendations whose missed deadline changed. */
export async function markMissedDeadlines(tx: Tx, today: string, limit: number): Promise<AlertChange[]> {
  const [rows] = await tx.query<[AlertChange[], number]>(
    `WITH changed AS (
       SELECT r.recommendation_id, r.alerted_for, d.missed FROM ${WITH_LAST_ANSWER}, LATERAL (SELECT CASE WHEN ${DUE_ON} < $1::date THEN ${DUE_ON} END) d (missed)
        WHERE (r.closed_at IS NULL OR r.alerted_for IS NOT NULL) AND r.alerted_for IS DISTINCT FROM d.missed LIMIT $2 FOR UPDATE OF r SKIP LOCKED)
     UPDATE recommendation r SET alerted_for = c.missed FROM changed c WHERE r.recommendation_id = c.recommendation_id
     RETURNING r.recommendation_id AS "recommendationId", r.organisation, r.authority, c.alerted_for::text AS before, c.missed::text AS after`,
    [today, limit],
  );
  return rows;
}

export async function deleteMadeBefore(tx: Tx, before: Date): Promise<AlertChange[]> {
  const [rows] = await tx.query<[AlertChange[], number]>(
    `DELETE FROM recommendation WHERE made_at < $1
     RETURNING recommendation_id AS "recommendationId", organisation, authority, alerted_for::text AS before, NULL AS after`,
    [before],
  );
  return rows;
}
