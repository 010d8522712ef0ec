import type { ReferralState, ReferrerKind, Urgency } from '@safeguard/contracts';
import type { AccessContext, Position, Tx } from '@safeguard/persistence';

export interface QueueRow {
  readonly referralId: string;
  readonly mechanism: string;
  readonly state: ReferralState;
  readonly referredAt: Date;
  readonly referrerKind: ReferrerKind;
  readonly isChild: boolean;
  readonly urgency: readonly Urgency[];
  readonly urgentNeeds: readonly Urgency[];
  readonly urgentSince: Date | null;
  readonly dueFor: string | null;
  readonly dueAt: Date | null;
  readonly queueAt: Date;
}

const COLUMNS = `referral_id AS "referralId", mechanism, state, referred_at AS "referredAt", referrer_kind AS "referrerKind",
  is_child AS "isChild", urgency, urgent_needs AS "urgentNeeds", urgent_since AS "urgentSince",
  due_for AS "dueFor", due_at AS "dueAt", queue_at AS "queueAt"`;
const FIRST: Position = { at: '-infinity', id: '00000000-0000-0000-0000-000000000000' };

/**
 * Returns one page in the caller's context, so row-level security decides what is listed. The branches only steer the planner to an ordered
 * index, so that a page's cost does not depend on the queue's length.
 */
export function queuePage(
  tx: Tx,
  { organisation, userId, roles }: AccessContext,
  {
    state,
    after = FIRST,
    limit,
  }: { readonly state: ReferralState | undefined; readonly after: Position | undefined; readonly limit: number },
): Promise<QueueRow[]> {
  const values: unknown[] = [after.at, after.id, limit];
  const parameter = (value: unknown): string => `$${String(values.push(value))}`;
  const filter = [
    ...(state === 'closed' ? [] : ['closed_at IS NULL']),
    ...(state === undefined ? [] : [`state = ${parameter(state)}`]),
    '(queue_at, referral_id) > ($1::timestamptz, $2::uuid)',
  ].join(' AND ');
  const invited = (): string =>
    `referral_id = ANY (ARRAY(SELECT a.referral_id FROM referral_access a WHERE a.user_id = ${parameter(userId)} AND a.ended_at IS NULL))`;
  const scopes = roles.includes('monitor')
    ? ['true']
    : [invited(), ...(roles.includes('identifier') ? [`organisation = ${parameter(organisation)}`] : [])];
  const branches = scopes.map(
    (scope) => `(SELECT ${COLUMNS} FROM referral WHERE ${scope} AND ${filter} ORDER BY queue_at, referral_id LIMIT $3)`,
  );
  return tx.query(`SELECT * FROM (${branches.join(' UNION ')}) page ORDER BY "queueAt", "referralId" LIMIT $3`, values);
}

/** Returns those of the given referrals that the caller may see. Must run in the caller's context. */
export const visibleAmong = (tx: Tx, referralIds: readonly string[], limit: number): Promise<QueueRow[]> =>
  tx.query(`SELECT ${COLUMNS} FROM referral WHERE referral_id = ANY ($1::uuid[]) ORDER BY queue_at, referral_id LIMIT $2`, [
    referralIds,
    limit,
  ]);

/** Returns the referrals whose person left on a linked return without clearance. Must run in the system context. */
export async function removedAmong(tx: Tx, referralIds: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>(
    `SELECT referral_id AS id FROM referral_match WHERE referral_id = ANY ($1::uuid[]) AND 'removed' = ANY (announced)`,
    [referralIds],
  );
  return rows.map(({ id }) => id);
}

/** Finds referrals by search token or by the `digits` of a referral number. Must run in the system context. */
export async function findReferrals(tx: Tx, tokens: readonly number[], digits: string | null): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>(
    `SELECT referral_id AS id FROM referral_token WHERE token = ANY ($1::bigint[])
     UNION SELECT referral_id FROM referral WHERE ('x' || right(referral_id::text, 10))::bit(40)::bigint % 1000000000000 = $2::bigint`,
    [tokens, digits],
  );
  return rows.map(({ id }) => id);
}

/**
 * Returns the keeper's other referrals that share a distinctive search token, ordered by the most shared tokens. Must run in the system
 * context.
 */
export async function similarReferrals(tx: Tx, referralId: string, keeper: string, limit: number): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>(
    `SELECT other.referral_id AS id FROM referral_token own
       JOIN referral_token other ON other.token = own.token AND other.referral_id <> own.referral_id
       JOIN referral r ON r.referral_id = other.referral_id AND r.organisation = $2
      WHERE own.referral_id = $1 AND (own.identifying OR own.tentative OR other.tentative)
      GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT $3`,
    [referralId, keeper, limit],
  );
  return rows.map(({ id }) => id);
}
