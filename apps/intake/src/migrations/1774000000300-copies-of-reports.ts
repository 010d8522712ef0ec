import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const KEYS_GO = 'DELETE FROM public.evidence_file_key k WHERE k.return_id = e.return_id AND k.is_report;';
const WITH_REPORTS = 'SELECT DISTINCT k.return_id FROM public.evidence_file_key k WHERE k.is_report';
const UNHELD = 'AND public.retention_hold(r.return_id) IS NULL';
const KEPT = 'c.is_report AND c.sealed IS NOT NULL';

/** Function, what it said, what it says now. $1 and $2: now, and the instant half a year ago; a late copy has half a year of its own. */
const CHANGES = [
  ['erase_contents', KEYS_GO, `${KEYS_GO} UPDATE public.document_call c SET sealed = NULL WHERE c.return_id = e.return_id AND ${KEPT};`],
  ['plan_report_erasures', WITH_REPORTS, `${WITH_REPORTS} UNION SELECT c.return_id FROM public.document_call c WHERE ${KEPT}`],
  [
    'plan_report_erasures',
    UNHELD,
    `AND NOT EXISTS (SELECT FROM public.document_call c WHERE c.return_id = r.return_id AND ${KEPT} AND c.supplied_at > $2
            AND c.supplied_at - ($1 - $2) > (SELECT min(e.at) FROM public.arrival_event e WHERE e.return_id = r.return_id AND e.kind = 'confirmed'))
       ${UNHELD}`,
  ],
] as const;

const whole = (sealed: string): string => `DROP CONSTRAINT document_call_copy, ADD CONSTRAINT document_call_copy
  CHECK ((supplied_at IS NULL) = (file_id IS NULL) AND ${sealed} AND (file_id IS NULL) = (redacted IS NULL))`;

/** The copy of a health report that a monitor was given stayed readable when the report was destroyed, for as long as the rest of the file. */
export class CopiesOfReports1774000000300 implements MigrationInterface {
  readonly name = 'CopiesOfReports1774000000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE document_call ADD is_report boolean NOT NULL DEFAULT false, ADD is_apart boolean NOT NULL DEFAULT false,
  ${whole('(file_id IS NOT NULL OR sealed IS NULL) AND (file_id IS NULL OR sealed IS NOT NULL OR is_report)')};
COMMENT ON COLUMN document_call.is_report IS 'The copy is of a health report, and loses its key with those';
COMMENT ON COLUMN document_call.is_apart IS 'Sealed with the key of health reports; else with that of the file';
UPDATE document_call c SET is_report = true FROM evidence e
 WHERE (e.return_id, e.evidence_id) = (c.return_id, c.evidence_id) AND c.file_id IS NOT NULL
   AND e.kind IN ('EV-16', 'EV-17', 'EV-23', 'EV-32', 'EV-35');
CREATE INDEX document_call_reports ON document_call (return_id) WHERE is_report AND sealed IS NOT NULL;
GRANT UPDATE (is_report, is_apart) ON document_call TO intake_acts;
${CHANGES.map(([name, before, after]) => inFunction(name, before, after)).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
${CHANGES.map(([name, before, after]) => inFunction(name, after, before)).join('')}
UPDATE document_call SET sealed = '' WHERE file_id IS NOT NULL AND sealed IS NULL;
ALTER TABLE document_call ${whole('(file_id IS NULL) = (sealed IS NULL)')};
ALTER TABLE document_call DROP is_report, DROP is_apart;`);
  }
}
