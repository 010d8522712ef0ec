import { execFile } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import { demoSecretOf } from '../../apps/issuer/src/organisation/demonstration.service.js';
import { consentToHandover, baselineCase, caseOf, confirmAllServices, dayFrom, giveContent, waitForState } from './cases.js';
import { TestSystem } from './test-system.js';

const MACHINE = 'authority-north-case-system';
let system: TestSystem;
let folder: string;
beforeAll(async () => {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const key = { ...publicKey.export({ format: 'jwk' }), kid: 'register', organisation: 'ministry', roles: ['officer'] };
  system = await TestSystem.start({ signIn: true, environment: { ISSUER_SYSTEMS: JSON.stringify({ keys: [key] }) } });
  folder = await mkdtemp(join(tmpdir(), 'safeguard-sync-'));
  await writeFile(join(folder, 'secret'), demoSecretOf(MACHINE));
  await writeFile(join(folder, 'system.key'), privateKey.export({ type: 'pkcs8', format: 'pem' }));
});
afterAll(async () => {
  await system.stop();
  await rm(folder, { recursive: true });
});

/** Runs the real command under the machine account. "Vermerk VG" is understood only through the saved mapping. */
async function sync(rows: readonly string[], ...options: string[]): Promise<{ code: number; out: string }> {
  const file = join(folder, 'register.csv');
  await writeFile(file, ['Aktenzeichen;Vorname;Nachname;Geburtsdatum;Zielland;Ausreisedatum;Vermerk VG', ...rows].join('\r\n'));
  const credentials = options.includes('--key-file') ? [] : ['--client-id', MACHINE, '--secret-file', join(folder, 'secret')];
  const account = ['--issuer', system.signInIssuer, ...credentials];
  const command = [
    'deploy/local/return-safeguard.mjs',
    'sync',
    file,
    '--url',
    system.address,
    '--source',
    'ministry',
    ...account,
    ...options,
  ];
  return new Promise((resolve) => {
    execFile(process.execPath, command, { env: { ...process.env, NODE_OPTIONS: '' } }, (error, stdout, stderr) =>
      resolve({ code: Number(error?.code ?? 0), out: stdout + stderr }),
    );
  });
}

test('an interim measure in the register suspends the approval, alerts the monitor and shows in the feed; a resent file changes nothing', async () => {
  const columns = [{ column: 'Vermerk VG', field: 'interimMeasure' }];
  expect((await system.send('olga.officer', 'put', '/api/returns/imports/mappings/ministry', { columns })).status).toBe(200);
  const day = dayFrom(system, 21);
  const register = (order: string) => [
    `M-1;Drita;Invented;27.10.1998;Albanien;${day};${order}`,
    `M-2;Mirela;Madeup;14.02.1991;Albanien;${day};`,
  ];
  expect(await sync(register(''))).toEqual({ code: 0, out: expect.stringContaining('New cases: 2') });

  const feed = async (after = '') => (await system.get('olga.officer', `/api/returns/changes${after && `?after=${after}`}`)).body;
  const { caseRef } = (await feed()).items.find(({ fileNumbers }) => fileNumbers[0].number === 'M-1');
  const { facts, evidence, travelWindow } = baselineCase(system) as Record<string, object>;
  const assessed = { facts, evidence, travelWindow, persons: [{ role: 'principal' }], companionsKnown: true };
  expect((await system.send('olga.officer', 'patch', `/api/returns/${caseRef}`, assessed, 1)).status).toBe(200);
  await giveContent(system, caseRef);
  await consentToHandover(system, caseRef);
  await waitForState(system, caseRef, 'awaiting-support');
  await confirmAllServices(system, caseRef);
  const { revision } = await waitForState(system, caseRef, 'ready-for-decision');
  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approve, revision)).body.state).toBe('approved');
  const approved = await feed();
  expect(approved.items).toContainEqual(expect.objectContaining({ caseRef, state: 'approved', approvalValid: true }));

  expect((await sync(register('ja'), '--dry-run')).out).toContain('Approvals suspended: 1');
  expect((await caseOf(system, caseRef)).body.state).toBe('approved');
  expect(await sync(register('ja'))).toEqual({ code: 0, out: expect.stringContaining('Approvals suspended: 1') });
  expect((await caseOf(system, caseRef)).body).toMatchObject({
    state: 'suspended',
    revision: Number(revision) + 1,
    facts: { interimMeasure: 'yes' },
  });
  await until(async () => {
    const { items } = (await system.get('mona.monitor', '/api/alerts')).body;
    return items.find((alert) => alert.code === 'AL-07' && alert.caseRef === caseRef);
  });
  const suspended = await feed(approved.cursor);
  const fileNumbers = [{ system: 'ministry', number: 'M-1' }];
  expect(suspended.items).toEqual([{ caseRef, fileNumbers, state: 'suspended', approvalValid: false, cursor: suspended.cursor }]);

  expect(await sync(register('ja'))).toEqual({ code: 0, out: expect.stringMatching(/New cases: 0\nChanged cases: 0\n/) });
  expect((await caseOf(system, caseRef)).body.revision).toBe(Number(revision) + 1);
  expect((await feed(suspended.cursor)).items).toEqual([]);
});

test('a pending register change raises one alert for the officers, and is part of the person’s export', async () => {
  for (const born of ['03.04.1990', '13.04.1990'])
    await sync(['M-2;Mirela;Madeup;14.02.1991;Albanien;;', `M-3;Lule;Fictive;${born};Albanien;;`]);
  await until(async () => (await system.get('olga.officer', '/api/alerts')).body.items.find(({ code }) => code === 'AL-89'));
  const [{ caseRef }] = (await system.get('olga.officer', '/api/returns/imports/changes')).body.items;
  const { files } = (await system.get('dina.dpo', `/api/returns/${caseRef}/subject-export`)).body;
  expect(files[0].waitingChanges).toMatchObject([{ system: 'ministry', birthDate: '1990-04-13' }]);
});

test('the exit code is 2 if rows are refused or a column of dangers is gone, and 1 if the file is not applied', async () => {
  const refused = await sync(['M-9;Ana;Nobody;27.10.1998;Atlantis;;']);
  expect(refused).toEqual({ code: 2, out: expect.stringContaining('row 2, Zielland') });
  expect(refused.out).not.toContain('Nobody');
  expect((await sync(['M-2;Mirela;Madeup;14.02.1991;Albanien;;Rule 39 granted'])).out).toContain('row 2 (M-2), Vermerk VG');
  await system.send('olga.officer', 'put', '/api/returns/imports/mappings/none', {});
  const unmapped = await sync(['M-2;Mirela;Madeup;14.02.1991;Albanien;;ja'], '--mapping', 'none');
  expect(unmapped).toEqual({ code: 2, out: expect.stringMatching(/Rows refused: 0\n.*no column is read any more for interimMeasure/s) });
  await until(async () => (await system.get('sara.senior', '/api/alerts')).body.items.find(({ code }) => code === 'AL-112'));
  expect(await sync([], '--mapping', 'mistyped')).toEqual({ code: 1, out: expect.stringContaining('is not the name of a saved mapping') });
});

test('a register whose key the built-in issuer admits can sync, once its source is confirmed as new', async () => {
  const rows = ['K-1;Vera;Notreal;25.06.1992;Albanien;;'];
  const account = ['--client-id', 'register', '--key-file', join(folder, 'system.key')];
  expect((await sync(rows, ...account, '--new-source')).out).toContain('New cases: 1');
  expect(await sync(rows, ...account, '--source', 'minstry')).toEqual({
    code: 1,
    out: expect.stringContaining('Known sources: ministry.'),
  });
});
