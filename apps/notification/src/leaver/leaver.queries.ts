import type { Tx } from '@safeguard/persistence';
import { lastHereOf } from '../presence/somebody-here.js';
import type { Reading } from '../text/notice-lines.js';

export type Mailbox = Reading & { readonly channel: 'email' | 'sms'; readonly address: string };

export interface Subscriber {
  readonly userId: string;
  /** Of the last sign-in. */
  readonly roles: readonly string[];
  readonly mailboxes: readonly Mailbox[];
}

/** Without those who last signed in for another organisation: nothing of this one reaches them. */
export function subscribersOf(tx: Tx, organisation: string): Promise<Subscriber[]> {
  return tx.query(
    `SELECT user_id AS "userId", p.roles, ARRAY(
         SELECT DISTINCT jsonb_build_object('channel', channel, 'address', address, 'language', coalesce(r.language, 'en'), 'timeZone', 'UTC')
           FROM subscription s WHERE s.user_id = p.user_id AND s.organisation = $1 AND address IS NOT NULL) AS mailboxes
       FROM account_presence p LEFT JOIN recipient r USING (user_id, organisation)
      WHERE organisation = $1 AND user_id IN (SELECT user_id FROM subscription WHERE organisation = $1 AND channel <> 'in-app'
        UNION SELECT user_id FROM webhook WHERE organisation = $1 UNION SELECT user_id FROM calendar_feed WHERE organisation = $1)
      ORDER BY user_id`,
    [organisation],
  );
}

/** With what waits to be sent. Answers with the webhooks that ended. */
export async function removeSubscriber(tx: Tx, userId: string, organisation: string, at: Date): Promise<string[]> {
  const [theirs, values] = ['user_id = $1 AND organisation = $2', [userId, organisation]];
  // By itself: only a later statement sees the deliveries of whoever held the lock.
  await tx.query(`SELECT FROM subscription WHERE ${theirs} FOR UPDATE`, values);
  await tx.query(
    `UPDATE delivery SET state = 'cancelled', attempt_at = NULL
      WHERE state IN ('pending', 'collected') AND subscription_id IN (SELECT subscription_id FROM subscription WHERE ${theirs})`,
    values,
  );
  await tx.query(`UPDATE account_presence SET removed_at = $3 WHERE ${theirs}`, [...values, at]);
  await tx.query(`DELETE FROM subscription WHERE ${theirs}`, values);
  await tx.query(`DELETE FROM calendar_feed WHERE ${theirs}`, values);
  const [ended] = await tx.query<[{ id: string }[], number]>(`DELETE FROM webhook WHERE ${theirs} RETURNING webhook_id AS id`, values);
  return ended.map(({ id }) => id);
}

/** None where somebody of the organisation was here since `day`. */
export async function removeContacts(tx: Tx, organisation: string, day: string): Promise<Mailbox[]> {
  const [removed] = await tx.query<[Mailbox[], number]>(
    `DELETE FROM duty_contact WHERE organisation = $1 AND (${lastHereOf('$1')} >= $2::date) IS NOT TRUE
     RETURNING channel, address, language, time_zone AS "timeZone"`,
    [organisation, day],
  );
  return removed;
}
