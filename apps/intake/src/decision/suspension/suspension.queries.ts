import { dayOf } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { SuspensionOrder } from './suspension-order.entity.js';

export interface ListedSuspension extends SuspensionOrder {
  readonly endedAt: Date | null;
  readonly endReasons: string | null;
}

/** Returns whether the caller can see any return of this authority, open or not. */
export async function isKnownAuthority(tx: Tx, organisation: string): Promise<boolean> {
  return (await tx.query<object[]>('SELECT FROM planned_return WHERE organisation = $1 LIMIT 1', [organisation])).length > 0;
}

interface CoveredReturns {
  readonly returns: number;
  readonly held: number;
  readonly onTheWay: number;
}

/** Counts the open returns that an order covers and the caller can see. A person who has departed does not count as held. */
export async function countCoveredReturns(
  tx: Tx,
  { organisation, country }: Pick<SuspensionOrder, 'organisation' | 'country'>,
): Promise<CoveredReturns> {
  const [counts] = await tx.query<[CoveredReturns]>(
    `SELECT count(*)::int AS returns,
            count(*) FILTER (WHERE p.state NOT IN ('departed', 'departed-outside', 'arrived', 'in-follow-up'))::int AS held,
            count(*) FILTER (WHERE p.state IN ('departed', 'departed-outside'))::int AS "onTheWay"
       FROM planned_return p LEFT JOIN return_revision v USING (return_id, revision)
      WHERE ($1::text IS NULL OR p.organisation = $1) AND ($2::text IS NULL OR v.destination_country = $2)
        AND p.state NOT IN ('draft', 'closed', 'withdrawn')`,
    [organisation, country],
  );
  return counts;
}

/** Returns whether any covered person is in transit, or was approved to travel within the next three days. */
export async function hasImminentDeparture(
  tx: Tx,
  { organisation, country }: Pick<SuspensionOrder, 'organisation' | 'country'>,
  at: Date,
): Promise<boolean> {
  const rows = await tx.query<object[]>(
    `SELECT FROM planned_return p JOIN return_revision v USING (return_id, revision)
      WHERE ($1::text IS NULL OR p.organisation = $1) AND ($2::text IS NULL OR v.destination_country = $2)
        AND (p.state IN ('departed', 'departed-outside')
             OR p.state IN ('approved', 'suspended') AND v.window_earliest <= $3::date + 3 AND v.window_latest >= $3::date) LIMIT 1`,
    [organisation, country, dayOf(at)],
  );
  return rows.length > 0;
}

/** Lists orders, newest first. `filter.authority` selects the orders that apply to that authority; null selects all orders. */
export function listSuspensions(
  tx: Tx,
  filter: { readonly authority: string | null; readonly standing: boolean | null },
  before: { readonly at: string; readonly id: string } | null,
  limit: number,
): Promise<ListedSuspension[]> {
  return tx.query<ListedSuspension[]>(
    `SELECT o.suspension_order_id AS "suspensionId", o.organisation, o.country, o.source, o.ordered_by AS "orderedBy", o.ordered_role AS "orderedRole",
            o.ordered_organisation AS "orderedOrganisation", o.document, o.reasons, o.ordered_at AS "orderedAt",
            e.ended_at AS "endedAt", e.reasons AS "endReasons"
       FROM suspension_order o LEFT JOIN suspension_order_end e USING (suspension_order_id)
      WHERE ($1::text IS NULL OR o.organisation IS NULL OR o.organisation = $1)
        AND ($2::boolean IS NULL OR (e.ended_at IS NULL) = $2)
        AND ($3::timestamptz IS NULL OR (o.ordered_at, o.suspension_order_id) < ($3, $4::uuid))
      ORDER BY o.ordered_at DESC, o.suspension_order_id DESC LIMIT $5`,
    [filter.authority, filter.standing, before?.at ?? null, before?.id ?? null, limit],
  );
}
