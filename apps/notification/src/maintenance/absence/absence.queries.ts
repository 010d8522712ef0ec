import type { Tx } from '@safeguard/persistence';

/** 0: the user is active, or is sent no alerts. 1: the user will soon stop receiving case details. 2: the user no longer receives them. */
export type AbsenceStep = 0 | 1 | 2;

export interface ChangedAbsence {
  readonly userId: string;
  readonly organisation: string;
  readonly now: AbsenceStep;
  /** The id of the absence's alert, while there is one. */
  readonly absenceId: string | null;
}

/** Returns the accounts whose absence step differs from the stored one. Rows that another replica has locked are skipped. */
export function changedAbsences(
  tx: Tx,
  seenBefore: { readonly soon: string; readonly away: string },
  limit: number,
): Promise<ChangedAbsence[]> {
  return tx.query<ChangedAbsence[]>(
    `SELECT p.user_id AS "userId", p.organisation, s.now, p.absence_id AS "absenceId"
     FROM account_presence p, LATERAL (SELECT CASE
         WHEN p.seen_on >= $1::date OR NOT EXISTS (SELECT FROM subscription s
           WHERE s.user_id = p.user_id AND s.organisation = p.organisation AND s.channel <> 'in-app') THEN 0
         WHEN p.seen_on >= $2::date THEN 1 ELSE 2 END AS now) s
     WHERE p.absence_step <> s.now ORDER BY p.user_id LIMIT $3 FOR UPDATE OF p SKIP LOCKED`,
    [seenBefore.soon, seenBefore.away, limit],
  );
}

export async function storeAbsences(
  tx: Tx,
  rows: readonly { readonly userId: string; readonly now: AbsenceStep; readonly absenceId: string | null }[],
): Promise<void> {
  await tx.query(
    `UPDATE account_presence p SET absence_step = r.now, absence_id = r."absenceId"
     FROM jsonb_to_recordset($1::jsonb) AS r ("userId" text, now smallint, "absenceId" uuid) WHERE p.user_id = r."userId"`,
    [JSON.stringify(rows)],
  );
}
