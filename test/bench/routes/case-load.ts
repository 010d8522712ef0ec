/** Fills the installation with copies of a few cases, so that the lists of cases at each stage grow with it. */
import { randomUUID } from 'node:crypto';
import type { DemoUserName } from '@safeguard/identity';
import { until } from '@safeguard/testing';
import type { PublicApi } from '../../../apps/demonstration/src/public-api.client.js';
import { FILE_SYSTEM } from '../../../apps/demonstration/src/registration.js';
import { completeFile } from '../complete-file.mjs';
import type { FreshSystem } from '../fresh-system.mjs';
import { storeCopies } from '../stored-cases.mjs';
import { newCase } from './new-cases.js';
import { ask, warn } from './partner-exchanges.js';
import { MONITOR, OFFICER, PATIENCE_MS, post, REASONS } from './steps.js';
import type { Ids } from './steps.js';
import { TimedApi } from './timed-api.js';

/** The cases to copy. `ready` makes up the copies that the shares of the others leave. */
export interface Originals {
  readonly ready: string;
  readonly others: readonly { readonly caseRef: string; readonly share: number }[];
}

/** Registers people without a name, because the copies would otherwise be held as the same person. */
class NamelessApi extends TimedApi {
  override post<T>(user: DemoUserName, path: string, body: object, key: string, revision?: number): Promise<T> {
    return super.post(
      user,
      path,
      path === '/api/returns' ? { ...body, persons: [{ role: 'principal', ageBand: '21-29' }] } : body,
      key,
      revision,
    );
  }
}

/** A partner's warning awaits the assessor, an enquiry awaits the partner, and a monitor awaits a document. */
async function heldCase(api: PublicApi): Promise<string> {
  const caseRef = await newCase(api, ({ goal }) => goal === 'ready-for-decision', { access: ['counsellor', 'assessor'] });
  const path = `/api/returns/${caseRef}`;
  const { evidence } = await api.get<{ evidence: [Ids] }>(OFFICER, path);
  await post(api, MONITOR, `${path}/document-calls`, { evidenceId: evidence[0]['evidenceId'], reasons: REASONS });
  await ask(api, caseRef);
  await warn(api, caseRef);
  return caseRef;
}

/** The partner must reconfirm. This is written to the database, because overbooking a service would put every case in doubt. */
async function doubtedCase(api: PublicApi, { pools }: FreshSystem): Promise<string> {
  const caseRef = await newCase(api, ({ goal }) => goal === 'ready-for-decision');
  await pools.reintegration_partner.query('UPDATE confirmation SET in_doubt = true, times_doubted = 1 WHERE case_ref = $1', [caseRef]);
  return caseRef;
}

/** No partner serves the destination. The evidence is dated back, so that the past month's sample has a population. */
async function unservedCase(api: PublicApi, { pools }: FreshSystem): Promise<string> {
  const file = completeFile() as { readonly facts: object };
  const facts = { ...file.facts, destinationCountry: 'KG', destinationRegion: 'KG-GB' };
  const { caseRef = '' } = await post(api, OFFICER, '/api/returns', { ...file, facts });
  const isWanted = async (): Promise<boolean> => (await api.get<{ items: Ids[] }>(OFFICER, '/api/partners/wanted')).items.length > 0;
  await until(isWanted, PATIENCE_MS, 'the search for a partner');
  await pools.intake.query(`SET LOCAL session_replication_role = replica;
    UPDATE act SET recorded_at = date_trunc('month', now()) - interval '15 days'
     WHERE return_id = (SELECT return_id FROM planned_return WHERE case_ref = '${caseRef}')`);
  return caseRef;
}

export async function createOriginals(system: FreshSystem): Promise<Originals> {
  const api = new NamelessApi(system, new Map());
  const number = randomUUID();
  await post(api, OFFICER, '/api/returns', { ...completeFile(), externalReferences: [{ system: FILE_SYSTEM, number }] });
  return {
    ready: await newCase(api, ({ goal }) => goal === 'ready-for-decision', {}, number),
    others: [
      { caseRef: await heldCase(api), share: 0.05 },
      // The demonstration's loader looks for a new request among the partner's first 200 open ones, which include these.
      { caseRef: await doubtedCase(api, system), share: 0.01 },
      { caseRef: await unservedCase(api, system), share: 0.05 },
      { caseRef: await newCase(api, ({ goal }) => goal === 'arrived'), share: 0.05 },
    ],
  };
}

/** Adds copies until `total` cases are stored. */
export async function storeCases(system: FreshSystem, { ready, others }: Originals, total: number): Promise<void> {
  const { rows } = await system.pools.intake.query<{ count: number }>('SELECT count(*)::int FROM planned_return');
  const stored = rows[0]?.count ?? 0;
  if (stored >= total) return;
  let reached = stored;
  for (const { caseRef, share } of others) {
    reached += Math.floor(share * (total - stored));
    await storeCopies(system, caseRef, reached);
  }
  await storeCopies(system, ready, total);
}
