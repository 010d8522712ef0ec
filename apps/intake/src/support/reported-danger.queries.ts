import type { ReportedDanger } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** Halts whom these reports concern and have not halted yet; answers their returns. */
export async function holdForDangers(tx: Tx, dangers: readonly ReportedDanger[]): Promise<string[]> {
  const rows = await tx.query<{ returnId: string }[]>(
    `SELECT DISTINCT hold_for_danger(p.return_id, d.version) AS "returnId"
       FROM unnest($1::uuid[], $2::int[]) AS d (case_ref, version) JOIN planned_return p USING (case_ref)`,
    [dangers.map(({ caseRef }) => caseRef), dangers.map(({ version }) => version)],
  );
  return rows.map(({ returnId }) => returnId);
}
