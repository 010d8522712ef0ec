import type { Tx } from '@safeguard/persistence';
import type { Language } from '@safeguard/pages';
import type { Subscription } from './match-subscriptions.js';
import { StoredSubscription } from './subscription.entity.js';

/**
 * A subscription with the organisation and roles from its owner's last sign-in. Without a sign-in for that organisation, the subscription
 * receives nothing.
 */
export type SubscriptionRow = Subscription & {
  readonly isDefault: boolean;
  readonly createdAt: Date;
  readonly ownerSeenOn: string | null;
  readonly isSwitchedOff: boolean;
};

const SELECT = `SELECT s.subscription_id AS "subscriptionId", s.user_id AS "userId", s.organisation, coalesce(p.roles, '{}') AS roles, s.topics, s.states,
    s.min_severity AS "minSeverity", s.country, s.for_organisation AS "forOrganisation", s.channel, s.address,
    s.webhook_id AS "webhookId", s.digest, s.is_default AS "isDefault", coalesce(r.language, 'en') AS language, coalesce(r.time_zone, 'UTC') AS "timeZone",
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

/** The ids of this user's subscriptions whose address the mail server refuses. */
export async function refusedSubscriptions(tx: Tx, userId: string): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>(
    `SELECT subscription_id AS id FROM subscription WHERE user_id = $1 AND is_address_refused('subscription:' || subscription_id, address)`,
    [userId],
  );
  return rows.map(({ id }) => id);
}

/** Records that a default subscription was considered for the account in its current organisation. Returns true only the first time. */
export async function claimDefault(tx: Tx, userId: string): Promise<boolean> {
  const [, count] = await tx.query<[unknown, number]>(
    'UPDATE account_presence SET default_mail_in = organisation WHERE user_id = $1 AND default_mail_in IS DISTINCT FROM organisation',
    [userId],
  );
  return count === 1;
}

/** Returns the subscription's owner, or undefined if it has ended. */
export async function readSubscriptionOwner(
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

/** Ends a subscription of this user and returns it. Its unsent deliveries are cancelled. */
export async function deleteSubscription(
  tx: Tx,
  subscriptionId: string,
  userId: string,
  organisation: string,
): Promise<StoredSubscription | undefined> {
  const subscriptions = tx.getRepository(StoredSubscription);
  const owned = await subscriptions.findOne({ where: { subscriptionId, userId, organisation }, lock: { mode: 'pessimistic_write' } });
  if (owned === null) return undefined;
  await tx.query(
    `UPDATE delivery SET state = 'cancelled', attempt_at = NULL WHERE subscription_id = $1 AND state IN ('pending', 'collected')`,
    [subscriptionId],
  );
  await subscriptions.delete({ subscriptionId });
  return owned;
}
