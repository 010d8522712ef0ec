/**
 * Runs the examples of docs/integration and docs/operations, with their placeholders filled in. The quickstart runs in test/faults, the
 * installation page in test/installation, and the key page's SQL in the issuer's tests.
 */
import { exec, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { DEMO_USERS, oidcIssuers } from '@safeguard/identity';
import type { DemoUserName } from '@safeguard/identity';
import { inFullRun, until } from '@safeguard/testing';
import { csvOf, SAMPLE_TABLES } from '../../apps/country-risk/test/sample-files.js';
import { pdf } from '../../apps/intake/test/file-services.js';
import { blocksOf } from '../docs/markdown.js';
import { baselineCase, caseOf, dayFrom, registerCase } from './cases.js';
import { TestSystem } from './test-system.js';

const examplesIn = (page: string, language: string) => blocksOf(readFileSync(`docs/${page}.md`, 'utf8'), language);
/** Runs a test that needs curl. On a minimal machine without curl, the test runs only in the full run. */
const withCurl = spawnSync('sh', ['-c', 'command -v curl']).status === 0 ? test : inFullRun;
const folder = mkdtempSync(join(tmpdir(), 'safeguard-examples-'));

let system: TestSystem;
beforeAll(async () => {
  writeFileSync(join(folder, 'installation.yaml'), examplesIn('operations/mechanisms', 'yaml')[0]!);
  system = await TestSystem.start();
});
afterAll(async () => {
  await system.stop();
  rmSync(folder, { recursive: true });
});

/** Shell functions that replace commands which would work only in a clone where `npm start` is running. */
const PRELUDE = `set -e
uuidgen() { node -p 'crypto.randomUUID()'; }
npx() { node "${resolve('deploy/local/return-safeguard.mjs')}" "\${@:2}"; }
npm() { if [ "$3" = token ]; then echo "$TOKEN"; else npx return-safeguard "$3" "\${@:5}"; fi; }
`;

async function run(user: DemoUserName, script: string, variables: Record<string, string> = {}): Promise<string> {
  const env = { PATH: process.env['PATH'], TOKEN: await system.tokenFor(DEMO_USERS[user]), ...variables };
  return (await promisify(exec)(PRELUDE + script, { cwd: folder, env, shell: 'bash' })).stdout;
}

withCurl('a referral is sent', async () => {
  const script = examplesIn('integration/referrals', 'sh')[0]!.replace(/\d{4}-\d\d-\d\d/, dayFrom(system, -1));
  expect(JSON.parse(await run('fiona.responder', script, { URL: system.address }))).toMatchObject({ referralId: expect.any(String) });
});

withCurl('a task is answered, and its document uploaded', async () => {
  const caseRef = await registerCase(system, baselineCase(system, { without: ['EV-11'] }));
  const answer = JSON.parse(examplesIn('integration/evidence', 'json')[0]!.replace(/\d{4}-\d\d-\d\d/, dayFrom(system, 0)));
  const { items } = (await system.get('olga.officer', `/api/returns/${caseRef}/tasks`)).body;
  const task = items.find((each: object) => JSON.stringify(each).includes(`"${answer.documents[0].part}"`));
  const { revision } = (await caseOf(system, caseRef)).body;
  const { body } = await system.send('olga.officer', 'post', `/api/returns/${caseRef}/tasks/${task.id}`, answer, revision);
  expect(body).toMatchObject({ documents: [{ evidenceIds: expect.any(Array) }] });

  writeFileSync(join(folder, 'opinion.pdf'), pdf('An opinion'));
  const variables = { ADDRESS: system.address, CASE: caseRef, RECORD: body.documents[0].evidenceIds[0] };
  const uploaded = await run('olga.officer', examplesIn('integration/evidence', 'sh')[0]!, variables);
  expect(JSON.parse(uploaded)).toMatchObject({ fileId: expect.any(String) });
});

test('the example of a mapping is accepted', async () => {
  const mapping = JSON.parse(examplesIn('integration/imports', 'json')[0]!);
  expect((await system.send('olga.officer', 'put', '/api/returns/imports/mappings/example', mapping)).status).toBe(200);
});

withCurl('a publisher’s file is previewed and applied', async () => {
  const { header, rows } = SAMPLE_TABLES.find(({ source }) => source === 'undp-hdr')!;
  writeFileSync(join(folder, 'HDR25.csv'), csvOf(header, rows));
  const lines = examplesIn('operations/indicators', 'sh')[0]!.replace('http://127.0.0.1:8080', system.address).split('\n');
  const [, importId] = /"importId":"(.*?)"/.exec(await run('ana.analyst', lines.slice(0, -1).join('\n')))!;
  const applied = await run('ana.analyst', [...lines.slice(0, 2), lines.at(-1)!.replace('IMPORT_ID', importId!)].join('\n'));
  expect(JSON.parse(applied)).toMatchObject({ importId, changedCountries: expect.any(Array) });
});

test('a monitor keeps a checkpoint, and the log is verified against it', async () => {
  const { keys } = await until(async () => {
    const { body } = await system.get('mona.monitor', '/api/audit/intake/checkpoints');
    return body.items.length > 0 && body;
  });
  writeFileSync(join(folder, 'intake.vkey'), keys[0]);
  const [keep, verify] = examplesIn('operations/audit', 'sh');
  await run('mona.monitor', keep!.replace('…', '$TOKEN').replace('https://safeguard.example.org', system.address));
  const verifying = verify!.replace('postgres://…', system.database('intake').superUrl).replace('2027-03-01', '$(date +%F)');
  await expect(run('mona.monitor', verifying)).resolves.toMatch(/entries/);
});

test.each(['reference/issuers', 'operations/external-users'])('the issuers in %s are valid settings', (page) => {
  const issuers = examplesIn(page, 'json').map((example) => example.replaceAll('<tenant>', 'tenant'));
  expect(oidcIssuers(`[${issuers.join()}]`)).toHaveLength(issuers.length);
});

test('intake starts with the example of a mechanism’s installation', async () => {
  await system.restartService('intake', { INTAKE_REFERRAL_FOLDER: folder });
  expect(await system.rows('intake', 'SELECT FROM referral_mechanism')).not.toEqual([]);
});
