const LOGGED = `
  logged AS MATERIALIZED (
    SELECT e.audit_entry_id AS entry, e.action, e.subject::uuid AS id, e.actor, e.organisation, e.recorded_at, e.detail
      FROM audit_entry e WHERE e.action IN ('suspension.order', 'suspension.end')),
  since AS (SELECT min(recorded_at) AS at FROM audit_entry)`;

interface Order {
  readonly table: 'suspension_order' | 'suspension_order_end';
  readonly action: string;
  readonly at: string;
  /** SQL for the row's values (`row`), and for the same values in its entry (`said`). */
  readonly row: string;
  readonly said: string;
}

const ORDERS: readonly Order[] = [
  {
    table: 'suspension_order',
    action: 'suspension.order',
    at: 'ordered_at',
    row: `jsonb_build_object('organisation', t.organisation, 'country', t.country, 'source', t.source, 'role', t.ordered_role, 'by', t.ordered_by,
      'of', t.ordered_organisation)`,
    said: `jsonb_build_object('by', l.actor, 'of', l.organisation) || l.detail - 'words' - 'document' - 'client'`,
  },
  {
    table: 'suspension_order_end',
    action: 'suspension.end',
    at: 'ended_at',
    row: `jsonb_build_object('by', t.ended_by)`,
    said: `jsonb_build_object('by', l.actor)`,
  },
];

const digest = (column: string): string => `encode(sha256(convert_to(${column}, 'UTF8')), 'hex')`;

const changedOrderQuery = ({ table, action, at, row, said }: Order): string => `WITH ${LOGGED}
  SELECT concat('${table} ', l.id, ' (entry ', l.entry, ')') AS place, CASE WHEN t.suspension_order_id IS NULL THEN 'was removed'
      WHEN ${row} || (${said}) <> ${row} THEN concat('says ', ${row}, ' now, the log holds ', ${said})
      ELSE 'its words, its document or its date were changed' END AS fault
    FROM logged l LEFT JOIN ${table} t ON t.suspension_order_id = l.id
   WHERE l.action = '${action}' AND (t.suspension_order_id IS NULL OR ${row} || (${said}) <> ${row} OR t.${at} <> l.recorded_at
      OR (l.detail ? 'words' AND (l.detail ->> 'words', l.detail ->> 'document') IS DISTINCT FROM (${digest('t.reasons')}, ${digest('t.document')})))
  UNION ALL
  SELECT concat('${table} ', t.suspension_order_id), 'comes of no act that the log holds'
    FROM ${table} t CROSS JOIN since LEFT JOIN logged l ON l.id = t.suspension_order_id AND l.action = '${action}'
   WHERE l.id IS NULL AND t.${at} > since.at`;

/** Checks suspension orders and their ends. They belong to no case, but deleting an order would still let people be returned. */
export const SUSPENSION_ORDER_CHECKS: readonly string[] = ORDERS.map(changedOrderQuery);
