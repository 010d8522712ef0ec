import type { ReportedDanger } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

/** Halts whom these reports, or the whereabouts of the `related` cases, concern and have not halted yet; answers their returns. */
export async function holdForDangers(tx: Tx, dangers: readonly ReportedDanger[], related: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ returnId: string }[]>(
    `SELECT hold_for_danger(p.return_id, d.version) AS "returnId"
       FROM unnest($1::uuid[], $2::int[]) AS d (case_ref, version) JOIN planned_return p USING (case_ref)
     UNION SELECT hold_for_whereabouts(p.return_id) FROM planned_return p WHERE p.case_ref = ANY ($3::uuid[])`,
    [dangers.map(({ caseRef }) => caseRef), dangers.map(({ version }) => version), related],
  );
  return rows.map(({ returnId }) => returnId);
}
