/** Stores every kind of record and file, then lets three years pass with every background task running under its own database role. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Schedule } from '@safeguard/platform';
import { ManualSchedule } from '@safeguard/testing';
import type { DatabaseService } from '@safeguard/testing';
import { ENCRYPTED_COLUMNS } from '../../apps/intake/src/database/personal-data/columns.js';
import { encryptedColumnsIn } from '../database/encrypted-columns.js';
import { TestSystem } from '../e2e/test-system.js';
import { failedTasks, forgetFailedTasks, runEveryTask } from './background-work.js';
import { storeCorrections, storeHeldCase, storeReturn, storeUnfinishedWork } from './case-records.js';
import { tablesWithHiddenRows } from './hidden-rows.js';
import { storeComplaints, storeLastingRecords, storeReferrals } from './other-records.js';
import { Archive, CLOSING_DAY } from './stored-record.js';

const SERVICES = ['intake', 'country-risk', 'reintegration-partner', 'notification', 'gateway'] as const;
const LAST_DAY = 1_096;
/**
 * The days on which the short run stops. Key housekeeping destroys a key a week after marking it, so the first two days are more than a
 * week apart.
 */
const SHORT_RUN = [1, 9, 200, CLOSING_DAY, 760, 770, LAST_DAY];

/** The other databases whose encrypted data lasts. Sessions expire within days, and staff-accounts.spec.ts covers the issuer. */
const OTHER_DATABASES = ['intake-keys', 'country-risk', 'reintegration-partner', 'notification', 'gateway'] as const;
const SESSIONS = ['gateway.session.sealed', 'gateway.sign_in.sealed'];

const files = mkdtempSync(join(tmpdir(), 'safeguard-long-life-'));
const schedule = new ManualSchedule();
let system: TestSystem;
let archive: Archive;
let withdrawn: string;

beforeAll(async () => {
  forgetFailedTasks();
  system = await TestSystem.start({
    environment: { INTAKE_FILES_FOLDER: files, NOTIFICATION_WEBHOOK_PRIVATE_HOSTS: '127.0.0.1' },
    beforeStart: (starting) => void (starting.overrides = [[Schedule, schedule]]),
  });
  archive = new Archive(system);
  await storeReturn(archive);
  withdrawn = await storeHeldCase(archive);
  for (const store of [storeCorrections, storeUnfinishedWork, storeComplaints, storeReferrals, storeLastingRecords]) await store(archive);
  await system.settled();
});
afterAll(async () => {
  await system.stop();
  rmSync(files, { recursive: true });
});

test('every encrypted column belongs to a record that this test stores', async () => {
  const covered = new Set<string>(archive.records.flatMap(({ columns }) => columns));
  // All case texts share their code, so the case note stands for the rest.
  const required = ENCRYPTED_COLUMNS.filter(({ isCaseText }) => !isCaseText).map(({ table, column }) => `${table}.${column}`);
  for (const service of OTHER_DATABASES)
    required.push(...(await encryptedColumnsIn(system.database(service).superUrl)).map((column) => `${service}.${column}`));
  expect(required.filter((column) => !covered.has(column))).toEqual(SESSIONS);
  const empty: string[] = [];
  for (const column of covered) {
    const [name, table, service = 'intake'] = column.split('.').reverse() as [string, string, DatabaseService?];
    if ((await system.rows(service, `SELECT FROM ${table} WHERE ${name}::text <> '{}'`)).length === 0) empty.push(column);
  }
  expect(empty).toEqual([]);
});

test('row-level security hides nothing that a worker or consumer may read', async () => {
  // Consumers only close evidence requests that were sent to a partner, and may not read other requests.
  // An upgrade reads a signed assessment's parts only until their citations are marked.
  expect(await tablesWithHiddenRows(system)).toEqual(['intake_projections assessment_part', 'intake_projections evidence_request']);
});

/** The full run also stops every month, and on the days before and after each period ends. */
function daysToStopOn(): number[] {
  if (process.env['TEST_FULL'] !== '1') return SHORT_RUN;
  const ends = archive.records.map(({ goneOn }) => goneOn).filter((day) => day < LAST_DAY);
  const months = Array.from({ length: 36 }, (_, month) => 30 * month + 15).filter((day) => !ends.includes(day));
  return [...new Set([...SHORT_RUN, ...months, ...ends.flatMap((day) => [day - 1, day + 1])])].sort((a, b) => a - b);
}

/** Compares what users can read, which keys exist and how many files are stored with what the retention periods require. */
async function faultsOn(day: number, timesAtFirst: readonly number[]): Promise<[what: string, fault: string][]> {
  const keys = (await system.rows<{ id: string }>('intake-keys', 'SELECT return_id AS id FROM case_key')).map(({ id }) => id);
  const counts: [what: string, found: number, expected: number][] = [];
  const times = await archive.timesRead();
  for (const [index, { name, keyId, goneOn }] of archive.records.entries()) {
    counts.push([`texts of the ${name}`, times[index]!, day < goneOn ? timesAtFirst[index]! : 0]);
    if (keyId !== undefined) counts.push([`keys of the ${name}`, Number(keys.includes(keyId)), Number(day < goneOn)]);
  }
  const stored = readdirSync(files, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  counts.push(['files', stored.length, archive.records.filter(({ isFile, goneOn }) => isFile && day < goneOn).length]);
  const { items } = await archive.get('olga.officer', `/api/alerts?code=AL-100&caseRef=${withdrawn}`);
  counts.push(['alerts to close the withdrawn case', items.length, Number(day >= 30 && day < CLOSING_DAY)]);
  return counts.flatMap(([what, found, expected]) => (found === expected ? [] : [[what, `${found} instead of ${expected}`]]));
}

/** Returns the columns that still hold a value of an erased case, although the register says that erasure removes it. */
async function columnsLeftAfterErasure(): Promise<string[]> {
  const left: string[] = [];
  for (const { table, column, erased, through } of ENCRYPTED_COLUMNS) {
    if (erased !== 'row' && erased !== 'value') continue;
    const rows = through ? `${table} x JOIN ${through.table} USING (${through.id})` : `${table} x`;
    const found = await system.rows(
      'intake',
      `SELECT FROM ${rows} WHERE x.${column} IS NOT NULL AND (return_id IS NULL OR is_case_erased(return_id))`,
    );
    if (found.length > 0) left.push(`${table}.${column}`);
  }
  return left;
}

test('for three years, every record reads back whole until its retention period ends, and is gone afterwards', async () => {
  const atFirst = await archive.timesRead();
  const faults = Object.fromEntries(archive.records.filter((_, index) => atFirst[index] === 0).map(({ name }) => [name, 'never read']));
  let today = 0;
  for (const day of daysToStopOn()) {
    // The host's clock does not move, so the retention clock trusts each step.
    await system.advance({ days: day - today });
    today = day;
    if (day === CLOSING_DAY) for (const close of archive.closings) await close();
    // The second round finishes what the first began in another task or service, such as deleting an erased case's files.
    for (let round = 0; round < 2; round += 1) {
      await runEveryTask(SERVICES.map((service) => system.within(service)));
      await system.settled();
    }
    for (const [what, fault] of await faultsOn(day, atFirst)) faults[what] ??= `day ${day}: ${fault}`;
  }
  expect(faults).toEqual({});
  expect(await columnsLeftAfterErasure()).toEqual([]);
  expect(await failedTasks()).toEqual([]);
  for (const service of SERVICES.filter((each) => each !== 'gateway'))
    expect(await system.rows(service, 'SELECT type FROM dead_letter')).toEqual([]);
});
