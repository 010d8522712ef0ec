import { lockName } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { Language } from '../text/catalogue.js';
import type { Subscription } from './match-subscriptions.js';

/** Organisation and roles are those of the owner's last sign-in; without one in that organisation it tells nobody. */
export type SubscriptionRow = Subscription & {
  readonly createdAt: Date;
  readonly ownerSeenOn: string | null;
  readonly isSwitchedOff: boolean;
};

const SELECT = `SELECT s.subscription_id AS "subscriptionId", s.user_id AS "userId", s.organisation, coalesce(p.roles, '{}') AS roles, s.topics, s.states,
    s.min_severity AS "minSeverity", s.country, s.for_organisation AS "forOrganisation", s.channel, s.address,
    s.webhook_id AS "webhookId", s.digest, coalesce(r.language, 'en') AS language, coalesce(r.time_zone, 'UTC') AS "timeZone",
    CASE WHEN r.quiet_from IS NOT NULL THEN jsonb_build_object('from', r.quiet_from, 'to', r.quiet_to) END AS quiet,
    s.created_at AS "createdAt", p.seen_on::text AS "ownerSeenOn", w.state IS NOT DISTINCT FROM 'disabled' AS "isSwitchedOff"
  FROM subscription s LEFT JOIN account_presence p ON p.user_id = s.user_id AND p.organisation = s.organisation
    LEFT JOIN recipient r ON r.user_id = s.user_id AND r.organisation = s.organisation LEFT JOIN webhook w ON w.webhook_id = s.webhook_id`;

export async function subscriptionVersion(tx: Tx): Promise<string> {
  const [row] = await tx.query<{ version: string }[]>('SELECT version::text FROM subscription_version');
  return row?.version ?? '0';
}

export function allSubscriptions(tx: Tx): Promise<SubscriptionRow[]> {
  return tx.query<SubscriptionRow[]>(`${SELECT} ORDER BY s.subscription_id`);
}

export function ownSubscriptions(tx: Tx, userId: string, organisation: string): Promise<SubscriptionRow[]> {
  return tx.query<SubscriptionRow[]>(`${SELECT} WHERE s.user_id = $1 AND s.organisation = $2 ORDER BY s.created_at, s.subscription_id`, [
    userId,
    organisation,
  ]);
}

/** Requests side by side would each count without the others. */
export async function lockSubscriptionsOf(tx: Tx, userId: string): Promise<void> {
  await lockName(tx, `subscriptions:${userId}`);
}

export type SubscriptionWrite = Omit<Subscription, 'language' | 'timeZone' | 'quiet'>;

export async function insertSubscription(tx: Tx, row: SubscriptionWrite, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO subscription (subscription_id, user_id, organisation, roles, topics, states, min_severity, country, for_organisation,
       channel, address, webhook_id, digest, created_at) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)`,
    [
      row.subscriptionId,
      row.userId,
      row.organisation,
      row.roles,
      row.topics,
      row.states,
      row.minSeverity,
      row.country,
      row.forOrganisation,
      row.channel,
      row.address,
      row.webhookId,
      row.digest,
      at,
    ],
  );
}

/** Locks it against its end. */
export async function isOwnWebhook(tx: Tx, webhookId: string, userId: string, organisation: string): Promise<boolean> {
  const rows = await tx.query<unknown[]>('SELECT FROM webhook WHERE webhook_id = $1 AND user_id = $2 AND organisation = $3 FOR KEY SHARE', [
    webhookId,
    userId,
    organisation,
  ]);
  return rows.length > 0;
}

/** Whose subscription it is; undefined when it has ended. */
export async function subscriber(
  tx: Tx,
  subscriptionId: string,
): Promise<{ readonly userId: string; readonly organisation: string; readonly language: Language } | undefined> {
  const [row] = await tx.query<{ userId: string; organisation: string; language: Language }[]>(
    `SELECT s.user_id AS "userId", s.organisation, coalesce(r.language, 'en') AS language
     FROM subscription s LEFT JOIN recipient r USING (user_id, organisation) WHERE s.subscription_id = $1`,
    [subscriptionId],
  );
  return row;
}

/** What somebody chose to be told, and where. */
export type Chosen = Pick<
  SubscriptionWrite,
  'topics' | 'states' | 'minSeverity' | 'country' | 'forOrganisation' | 'channel' | 'address' | 'webhookId' | 'digest'
>;

/** Ends a subscription of this user and says what it was; what was not sent yet is not sent any more. */
export async function deleteSubscription(
  tx: Tx,
  subscriptionId: string,
  userId: string,
  organisation: string,
): Promise<Chosen | undefined> {
  const owned = await tx.query<unknown[]>(
    'SELECT 1 FROM subscription WHERE subscription_id = $1 AND user_id = $2 AND organisation = $3 FOR UPDATE',
    [subscriptionId, userId, organisation],
  );
  if (owned.length === 0) return undefined;
  await tx.query(
    `UPDATE delivery SET state = 'cancelled', attempt_at = NULL WHERE subscription_id = $1 AND state IN ('pending', 'collected')`,
    [subscriptionId],
  );
  const [[chosen]] = await tx.query<[Chosen[], number]>(
    `DELETE FROM subscription WHERE subscription_id = $1 RETURNING topics, states, min_severity AS "minSeverity", country,
       for_organisation AS "forOrganisation", channel, address, webhook_id AS "webhookId", digest`,
    [subscriptionId],
  );
  return chosen;
}
