import { dayOf } from '@safeguard/contracts';
import type { Facts, FactsOnRecord } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { KeptRefusal } from '../../case/approval-rules/active-refusal.js';
import { withTracing } from './added-services.js';
import { insertCaseRows } from '../case-rows.queries.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { loadCurrentCase } from './current-case.queries.js';
import { evidenceOnFile } from '../evidence/evidence-on-file.js';
import { factsOnRecord } from './facts-on-record.js';
import { evidenceEnds } from './prepare-revision.js';
import { revisionRow } from './revision-rows.js';
import type { Row } from './revision-rows.js';
import { raiseRevision } from './revision.queries.js';

/** What the person no longer wants. */
export interface Unwanted {
  readonly endsTracing?: boolean;
  /** Only such as no other fact is derived from. */
  readonly facts?: Facts;
}

export interface RepeatedRevision {
  /** Names of what differs from the one before. */
  readonly changed: readonly string[];
  readonly revision: number;
  readonly row: Row;
  /** For whoever judges the case and looks for support. */
  readonly message: FactsOnRecord;
}

/**
 * What is on record, unchanged, as a revision of its own for another authority: what was answered for the one before (by another State's
 * law, to other people) counts no more. Or unchanged but for what is `Unwanted`. Needs no key: what is sealed stays where it is.
 */
export async function repeatedRevision(
  tx: Tx,
  { returnId, caseRef, revision: before }: CaseSnapshot,
  of: { readonly authority: string; readonly actId: string; readonly at: Date; readonly kept?: KeptRefusal } & Unwanted,
): Promise<RepeatedRevision> {
  const file = await loadCurrentCase(tx, returnId);
  if (file === undefined) throw new Error('a locked return vanished from its own transaction');
  const { actId, at, authority, endsTracing = false } = of;
  const revision = before + 1;
  const { persons, travelWindow, excludedPlaces } = file;
  const facts = { ...file.facts, ...of.facts };
  const said = Object.entries(of.facts ?? {}).flatMap(([name, value]) => (value === file.facts[name as keyof Facts] ? [] : [name]));
  const changed = endsTracing ? [...said, 'addedServices'] : said;
  const addedServices = endsTracing ? withTracing(file.addedServices, false) : file.addedServices;
  // No name is opened: whoever came after somebody with a finding had left may be that one.
  const evidence = evidenceOnFile({ ...file, identities: new Map() });
  const prepared = { facts, persons, disclosures: {}, evidenceEnds: evidenceEnds(evidence, dayOf(at)) };
  const contents = { prepared, travelWindow, addedServices, excludedPlaces };
  return {
    changed,
    revision,
    row: revisionRow({ returnId, revision, actId, at }, { ...contents, additive: changed.length === 0 }),
    message: factsOnRecord({ ...contents, ...of.kept, caseRef, revision, recordedAt: at, authority, evidence }),
  };
}

/** Once its act is on record. */
export async function putOnRecord(tx: Tx, { returnId }: CaseSnapshot, { revision, row }: RepeatedRevision): Promise<void> {
  await insertCaseRows(tx, { revisions: [row] });
  await raiseRevision(tx, returnId, revision);
}
