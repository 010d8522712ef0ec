import { registerConstraintProblems } from '@safeguard/platform';

type Query = (sql: string) => Promise<unknown>;

/**
 * Matches the audit entries that record what a list showed. A list request writes nothing else, and its contents tell the test more than
 * its audit entry does.
 */
const IS_LIST_ENTRY = `NEW.detail ? 'shown'`;

/** Presence records and stored responses, which every request writes and which concern no user's resources. */
const PER_REQUEST_TABLES: Readonly<Record<string, readonly string[]>> = {
  intake: ['idempotency_key', 'account', 'account_person'],
  notification: ['idempotency_key', 'account_presence', 'subscription_version'],
};

/** Columns derived from a return's history, and their events, are the system's work, whichever user triggers the recalculation. */
const DERIVED = 'state,state_reasons,state_as_of,state_since,next_change_at,announced_state,attention,event_version,guard_version';

const triggerFunctionSql = (body: string): string =>
  `CREATE OR REPLACE FUNCTION rehearse() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
   BEGIN ${body} END $$`;

const trigger = (name: string, after: string, when: string): string =>
  `CREATE CONSTRAINT TRIGGER ${name} AFTER ${after} DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (${when}) EXECUTE FUNCTION rehearse()`;

/**
 * Installs triggers that call `rehearse()` at the end of every transaction in which a user changed something. A second call has no effect.
 */
async function installTriggers(service: string, query: Query): Promise<void> {
  await query(`
    DO $do$ DECLARE name text; BEGIN
      FOR name IN SELECT relname FROM pg_class c WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace
                     AND relname <> ALL ('{audit_entry,audit_pending,${(PER_REQUEST_TABLES[service] ?? ['idempotency_key']).join()}}')
                     AND NOT EXISTS (SELECT FROM pg_trigger t WHERE t.tgrelid = c.oid AND t.tgname = 'rehearsed')
      LOOP EXECUTE format($f$${trigger('rehearsed', 'INSERT OR UPDATE OR DELETE ON %I', `current_setting('app.user_id', true) LIKE '%%|%%'`)}$f$, name); COMMIT; END LOOP;
      -- The audit log also reveals writes that a service makes in its own name on behalf of a user.
      IF NOT EXISTS (SELECT FROM pg_trigger WHERE tgname = 'rehearsed_for') THEN
        ${trigger('rehearsed_for', 'INSERT ON audit_entry', `NEW.actor LIKE '%|%' AND NOT ${IS_LIST_ENTRY}`)};
      END IF;
    END $do$`);
}

/**
 * Rolls back every user transaction in this database at its commit. The request fails with the problem `rehearsed`, or `unaudited` if it
 * wrote no audit entry. The system's own work continues. Returns a function that ends the dry run.
 */
export async function startDryRun(service: string, query: Query): Promise<() => Promise<void>> {
  registerConstraintProblems({
    rehearsed: { slug: 'rehearsed', status: 409, detail: 'Let through, and taken back by the test.' },
    unaudited: { slug: 'unaudited', status: 409, detail: 'Let through without an entry in the audit log.' },
  });
  // Refusals are still audited. A file is stored before it is attached to a case, and the attachment is audited.
  await query(
    triggerFunctionSql(`IF TG_TABLE_NAME = 'audit_entry' AND to_jsonb(NEW) ->> 'action' = 'access.refuse' THEN RETURN NULL; END IF;
    IF TG_TABLE_NAME = 'stored_file' OR EXISTS (SELECT FROM audit_entry WHERE xmin = pg_current_xact_id()::xid) THEN
      RAISE EXCEPTION 'rehearsed' USING ERRCODE = 'check_violation', CONSTRAINT = 'rehearsed'; END IF;
    IF TG_TABLE_NAME = 'outbox' OR TG_TABLE_NAME = 'planned_return' AND TG_OP = 'UPDATE'
        AND to_jsonb(NEW) - '{${DERIVED}}'::text[] = to_jsonb(OLD) - '{${DERIVED}}'::text[] THEN
      RETURN NULL; END IF;
    RAISE EXCEPTION '% changes unaudited', TG_TABLE_NAME USING ERRCODE = 'check_violation', CONSTRAINT = 'unaudited';`),
  );
  await installTriggers(service, query);
  return async () => {
    await query(triggerFunctionSql('RETURN NULL;'));
  };
}

/** Starts recording in `noted.change` which account changed which table. */
export async function trackChanges(service: string, query: Query): Promise<void> {
  await query('CREATE SCHEMA noted; CREATE TABLE noted.change (name text, user_id text, PRIMARY KEY (name, user_id))');
  await query(
    triggerFunctionSql(`INSERT INTO noted.change VALUES (TG_TABLE_NAME,
      CASE TG_TABLE_NAME WHEN 'audit_entry' THEN to_jsonb(NEW) ->> 'actor' ELSE current_setting('app.user_id', true) END) ON CONFLICT DO NOTHING;
    RETURN NULL;`),
  );
  await installTriggers(service, query);
}
