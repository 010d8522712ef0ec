import { readFile } from 'node:fs/promises';
import { extname } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { ImportApi } from './import-api.client.js';
import { machineTokens, secureUrl } from './machine-token.client.js';
import type { MachineAccount } from './machine-token.client.js';
import { summaryLines } from './summary.js';
import type { Job, Refusal } from './summary.js';

export interface SyncOptions extends MachineAccount {
  readonly url: string;
  readonly source: string;
  readonly mapping?: string;
  readonly encoding?: string;
  readonly newSource?: boolean;
  readonly dryRun?: boolean;
}

const TYPES: Readonly<Record<string, string>> = {
  '.csv': 'text/csv',
  '.txt': 'text/csv',
  '.tsv': 'text/tab-separated-values',
  '.xlsx': 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  '.jsonl': 'application/x-ndjson',
  '.ndjson': 'application/x-ndjson',
};
const POLL_MS = 1_000;
/** The command reports a job that makes no progress for this long. The job continues on the server. */
const STALLED_MS = 30 * 60_000;
const PARTLY_APPLIED = 2;

async function untilEnded(api: ImportApi, started: Job): Promise<Job> {
  let job = started;
  for (let waitedMs = 0; job.status === 'applying'; waitedMs = job.waiting === null ? 0 : waitedMs + POLL_MS) {
    if (waitedMs > STALLED_MS)
      throw new Error(
        `Import ${job.jobId} has waited 30 minutes for ${job.waiting?.for ?? ''}. It continues by itself; tell the operator.`,
      );
    await pause(POLL_MS);
    job = await api.job(job.jobId);
  }
  if (job.status !== 'done') throw new Error(`Import ${job.jobId} was ${job.status} before it finished. Send the file again.`);
  return job;
}

const refusalsOf = async (api: ImportApi, { jobId, rows }: Job): Promise<readonly Refusal[]> =>
  rows.refused === 0 ? [] : (await api.refusals(jobId)).items;

/** Rejects an unknown source. File numbers are unique per source, so a mistyped source would register every person again. */
function refuseUnknownSource(source: string, names: readonly string[]): void {
  if (names.includes(source)) return;
  const known = names.length === 0 ? 'none' : [...new Set(names)].sort().join(', ');
  throw new Error(
    `The source "${source}" has never been used. Known sources: ${known}. Correct --source, or add --new-source for a new register.`,
  );
}

/** Sends a register's export as an update, prints what it did, and returns the exit code. Throws if the file was not applied. */
export async function sync(file: string, options: SyncOptions, token: string | undefined): Promise<number> {
  const { source, mapping, encoding, dryRun = false } = options;
  const url = secureUrl(options.url, '--url');
  const type = TYPES[extname(file).toLowerCase()];
  if (type === undefined) throw new Error(`${file} must end in one of ${Object.keys(TYPES).join(', ')}.`);
  const content = await readFile(file).catch((cause: unknown) => {
    throw new Error(`${file} cannot be read: ${(cause as NodeJS.ErrnoException).code ?? ''}. Check that the export was written.`);
  });
  const api = new ImportApi(url, token && options.clientId === undefined ? () => Promise.resolve(token) : machineTokens(options));
  const { mappings, sources } = await api.names();
  if (options.newSource !== true) refuseUnknownSource(source, [...sources, ...mappings]);
  const query = { source, mode: 'update', ...(mapping !== undefined && { savedMapping: mapping }) };
  const preview = await api.preview(query, { type: encoding === undefined ? type : `${type}; charset=${encoding}`, content });
  const job = dryRun ? preview : await untilEnded(api, await api.act(preview.jobId, 'application'));
  const refusals = await refusalsOf(api, job);
  if (dryRun) await api.act(job.jobId, 'cancellation');
  console.log(dryRun ? 'Dry run: nothing was changed. The file would have this result.' : `Updated from ${source}.`);
  console.log(summaryLines(job, refusals).join('\n'));
  console.log(`Details: ${new URL(`/imports/${job.jobId}`, url).href}`);
  return job.rows.refused === 0 && job.mayMissDanger !== true ? 0 : PARTLY_APPLIED;
}
