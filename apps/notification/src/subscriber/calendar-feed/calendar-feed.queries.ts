import type { Tx } from '@safeguard/persistence';
import type { Language } from '@safeguard/pages';

export interface FeedRow {
  readonly userId: string;
  readonly organisation: string;
  readonly roles: readonly string[];
  readonly language: Language;
  readonly timeZone: string;
}

/** Reads a feed with the roles of its owner's last sign-in. Returns undefined if that sign-in was before `activeSince`. */
export async function readFeed(tx: Tx, feedId: string, activeSince: string): Promise<FeedRow | undefined> {
  const [row] = await tx.query<FeedRow[]>(
    `SELECT f.user_id AS "userId", f.organisation, p.roles, coalesce(r.language, 'en') AS language, coalesce(r.time_zone, 'UTC') AS "timeZone"
     FROM calendar_feed f JOIN account_presence p USING (user_id, organisation) LEFT JOIN recipient r USING (user_id, organisation)
     WHERE f.calendar_feed_id = $1 AND p.seen_on >= $2`,
    [feedId, activeSince],
  );
  return row;
}
