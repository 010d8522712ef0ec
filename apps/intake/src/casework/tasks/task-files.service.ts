import { dayOf } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { evidenceOnFile } from '../../registration/evidence/evidence-on-file.js';
import { codedCases } from '../../registration/revision/case-file.service.js';
import type { StoredCase } from '../../registration/revision/stored-case.js';
import type { TaskFile } from './task-file.js';
import { loadTaskContexts } from './task.queries.js';

/** Loads the task data of these returns, keyed by return id. Omits drafts and decrypts nothing. */
export async function loadTaskFiles(tx: Tx, returnIds: readonly string[], now: Date): Promise<Map<string, TaskFile>> {
  return returnIds.length === 0 ? new Map() : taskFilesOf(tx, await codedCases(tx, returnIds), now);
}

/** The same for cases that the caller has already loaded. */
export async function taskFilesOf(tx: Tx, cases: ReadonlyMap<string, StoredCase>, now: Date): Promise<Map<string, TaskFile>> {
  const contexts = await loadTaskContexts(tx, [...cases.keys()], now);
  return new Map(
    contexts.flatMap(({ returnId, ...context }) => {
      const stored = cases.get(returnId);
      if (stored === undefined) return [];
      const { facts, persons, travelWindow } = stored;
      const evidence = evidenceOnFile({ ...stored, identities: new Map() });
      const filed = stored.evidence.map((record) => ({ kind: record.kind, revision: record.filed?.revision ?? 0 }));
      return [[returnId, { ...context, facts, persons, travelWindow, evidence, filed, today: dayOf(now) }] as const];
    }),
  );
}
