import type { CheckedMeasure, FactsOnRecord } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { FollowedCase } from '../follow-up/followed-case.js';
import { attentionRaised } from '../support-request/support-messages.js';
import { plannedServices, storeMeasures } from './safety-measures.queries.js';

/** Stores the safety plan's measures from every revision that states them, including one that a later revision supersedes. */
export async function recordSafetyMeasures(tx: Tx, records: readonly FactsOnRecord[]): Promise<void> {
  for (const { caseRef, revision, safetyMeasures } of records)
    if (safetyMeasures != null) await storeMeasures(tx, caseRef, revision, safetyMeasures);
}

interface Checked {
  /** The part of the report's message to intake. */
  readonly reported: { readonly measures?: CheckedMeasure[] };
  readonly alerts: readonly object[];
}

/**
 * Evaluates a report's answers about the safety plan. `version` numbers the report, so that each has its own alert (AL-120). An answer
 * about another service is ignored, because the plan may have changed while the report waited offline.
 */
export async function checkSafetyMeasures(
  tx: Tx,
  { caseRef, authority, country }: Pick<FollowedCase, 'caseRef' | 'authority' | 'country'>,
  { measures: answers }: { readonly measures?: readonly CheckedMeasure[] | null },
  version: number,
  at: Date,
): Promise<Checked> {
  if (answers == null) return { reported: {}, alerts: [] };
  const planned = await plannedServices(tx, caseRef);
  const measures = answers.flatMap(({ service, inPlace }) => (planned.includes(service) ? [{ service, inPlace }] : []));
  const reasons = [...new Set(measures.flatMap(({ service, inPlace }) => (inPlace ? [] : [service])))];
  const about = { caseRef, authority, country, reasons, audience: [{ role: 'officer', organisation: authority }, { role: 'monitor' }] };
  const dedupeKey = `AL-120:${caseRef}:${String(version)}`;
  return {
    reported: measures.length === 0 ? {} : { measures },
    alerts: reasons.length === 0 ? [] : [attentionRaised({ ...about, code: 'AL-120', severity: 'high', dedupeKey }, at)],
  };
}
