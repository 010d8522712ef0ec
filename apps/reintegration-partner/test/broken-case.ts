import type { PartnerHarness } from './harness.js';

/** While `work` runs, the database refuses every write about this case to the table. */
export async function whileBroken({ db }: PartnerHarness, table: string, caseRef: string, work: () => Promise<void>): Promise<void> {
  await db.query(`ALTER TABLE ${table} ADD CONSTRAINT broken CHECK (case_ref <> '${caseRef}') NOT VALID`);
  try {
    await work();
  } finally {
    await db.query(`ALTER TABLE ${table} DROP CONSTRAINT broken`);
  }
}
