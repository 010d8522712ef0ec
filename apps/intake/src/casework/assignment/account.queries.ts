import type { Tx } from '@safeguard/persistence';

export interface Account {
  readonly userId: string;
  readonly organisation: string;
  readonly grade: string | null;
  readonly sealedName: Buffer;
}

/**
 * Stores the account. An officer who was recorded as having left loses that mark when seen again, except within the first hour, when their
 * last token may still be in use.
 */
export async function storeAccount(tx: Tx, { userId, organisation, grade, sealedName }: Account, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO account (user_id, organisation, grade, seen_at, sealed_name) VALUES ($1, $2, $3, $4, $5)
     ON CONFLICT (user_id) DO UPDATE SET organisation = excluded.organisation, grade = excluded.grade, seen_at = excluded.seen_at, sealed_name = excluded.sealed_name,
       left_at = CASE WHEN excluded.seen_at <= account.left_at + interval '1 hour' THEN account.left_at END`,
    [userId, organisation, grade, at, sealedName],
  );
}

/** Links accounts to a person. Repeating it changes nothing. */
export async function storePersonLink(tx: Tx, accounts: readonly string[], person: string, by: string, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO account_person (user_id, person, recorded_by, recorded_at) SELECT a.id, $2, $3, $4 FROM unnest($1::text[]) a (id)
     ON CONFLICT DO NOTHING`,
    [accounts, person, by, at],
  );
}

export async function isSamePerson(tx: Tx, one: string, other: string): Promise<boolean> {
  const rows = await tx.query<{ same: boolean }[]>('SELECT is_same_person($1, $2) AS same', [one, other]);
  return rows[0]?.same ?? false;
}

export async function neverSeenOf(tx: Tx, link: string): Promise<readonly string[]> {
  const rows = await tx.query<{ account: string }[]>('SELECT unnest(unseen_linked_accounts($1)) AS account', [link]);
  return rows.map(({ account }) => account);
}

export interface Linked {
  readonly linkId: string;
  readonly neverSeen: readonly string[];
}

export interface AccountLink extends Linked {
  readonly accounts: readonly string[];
  readonly linkedAt: Date;
}

/** Returns the links that operators created, newest first. */
export function linksOf(tx: Tx, limit: number): Promise<AccountLink[]> {
  return tx.query<AccountLink[]>(
    `SELECT substr(person, 6) AS "linkId", array_agg(user_id ORDER BY user_id) AS accounts, min(recorded_at) AS "linkedAt",
            unseen_linked_accounts(person) AS "neverSeen"
       FROM account_person WHERE person LIKE 'link:%' GROUP BY person ORDER BY min(recorded_at) DESC, person LIMIT $1`,
    [limit],
  );
}

/** Returns the encrypted names of those accounts that the caller may know by name. */
export function encryptedNames(tx: Tx, users: readonly string[]): Promise<{ user: string; sealedName: Buffer }[]> {
  return tx.query('SELECT user_id AS "user", sealed_name AS "sealedName" FROM account_names($1) ORDER BY user_id', [users]);
}
