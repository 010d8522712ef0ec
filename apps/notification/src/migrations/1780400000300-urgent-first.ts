import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A critical alert waited behind all the mail of an import, and what a host kept refusing counted as told for three days. */
export class UrgentFirst1780400000300 implements MigrationInterface {
  readonly name = 'UrgentFirst1780400000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE delivery ADD urgency smallint NOT NULL DEFAULT 2 CONSTRAINT delivery_urgency CHECK (urgency IN (0, 1, 2)),
  ADD is_unheard boolean NOT NULL DEFAULT false;
DROP INDEX delivery_due;
CREATE INDEX delivery_due ON delivery (lane, urgency, attempt_at) WHERE state = 'pending';
UPDATE delivery SET urgency = CASE content ->> 'severity' WHEN 'critical' THEN 0 ELSE 1 END
 WHERE state = 'pending' AND (content ->> 'severity' IN ('critical', 'high') OR content ->> 'kind' = 'escalated');`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE delivery DROP urgency, DROP is_unheard;
CREATE INDEX delivery_due ON delivery (lane, attempt_at) WHERE state = 'pending';`);
  }
}
