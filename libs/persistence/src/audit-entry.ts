import { currentTrace } from '@safeguard/platform';
import type { AccessContext } from './access-context.js';
import type { Tx } from './transactions.js';

export interface AuditEntry {
  /** An action of the policy, such as `return.decide`. */
  readonly action: string;
  readonly caller: AccessContext;
  /** Pseudonymous reference: a case reference or another id. */
  readonly subject: string;
  /** Only codes and references, never personal values. The request's origin is added automatically. */
  readonly detail: Readonly<Record<string, unknown>>;
}

/** Records actions in the transaction that performs them, so that an action and its audit entry always commit together. */
export async function recordAudit(tx: Tx, entries: AuditEntry | readonly AuditEntry[], at: Date): Promise<void> {
  const list = Array.isArray(entries) ? (entries as readonly AuditEntry[]) : [entries as AuditEntry];
  if (list.length === 0) return;
  const client = currentTrace()?.client;
  const from = client === undefined ? {} : { client };
  await tx.query(
    `INSERT INTO audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
     SELECT $1, e.action, e.actor, e.organisation, string_to_array(e.roles, ','), e.subject, e.detail::jsonb
     FROM unnest($2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[])
       AS e (action, actor, organisation, roles, subject, detail)`,
    [
      at,
      list.map((entry) => entry.action),
      list.map((entry) => entry.caller.userId),
      list.map((entry) => entry.caller.organisation),
      list.map((entry) => entry.caller.roles.join(',')),
      list.map((entry) => entry.subject),
      list.map((entry) => JSON.stringify({ ...entry.detail, ...from })),
    ],
  );
}
