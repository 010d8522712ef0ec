import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { SERVICE_CODES } from '@safeguard/contracts';
import { baselineEvidence, baselineFacts, baselineWindow, MailHost, until } from '@safeguard/testing';
import { chromium } from 'playwright-core';
import { chromium as findChromium } from '../../deploy/local/servers/chromium.mjs';
import { somebody } from '../e2e/cases.js';
import { documented, freeAddress, Shell } from './shell.js';
import { StaffMember } from './staff-member.js';

const MINUTES = 60_000;
const day = (offset = 0): string => new Date(Date.now() + offset * 86_400_000).toISOString().slice(0, 10);
const linkIn = (text: string): string => /\S+\/invitation\/\S+/.exec(text)?.[0] ?? '';

const folder = mkdtempSync(join(tmpdir(), 'safeguard-init-'));
const shell = new Shell(folder, { SAFEGUARD_DATA: join(folder, '.data') });
const staff: Record<string, StaffMember> = {};
let mail: MailHost;
let address: string;
let firstLink: string;

beforeAll(async () => {
  // The command of this clone stands in for the package, whose installation package.full.spec.ts tests.
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{}');
  symlinkSync(resolve('deploy/local/return-safeguard.mjs'), join(folder, 'node_modules/.bin/return-safeguard'));
  [mail, address] = await Promise.all([MailHost.start(), freeAddress()]);
  const answers = [address, 'Ministry of the Interior', 'IT', 'National Rapporteur', mail.url];
  firstLink = linkIn(await shell.run(`${documented('npx return-safeguard init')} --no-feeds`, answers));
  // Everybody in this test signs in from one address.
  writeFileSync(join(folder, '.data/settings.env'), 'ISSUER_ATTEMPTS_PER_MINUTE=200\n', { flag: 'a' });
  await shell.start();
}, 10 * MINUTES);
afterAll(async () => {
  await shell.remove();
  await mail.stop();
});

test('the first administrator opens the link in a browser, signs in and invites the second operator', async () => {
  const { executablePath, env } = await findChromium();
  const browser = await chromium.launch({
    executablePath,
    args: ['--disable-gpu', '--disable-background-networking'],
    env: { ...process.env, ...env },
  });
  try {
    const page = await browser.newPage({ locale: 'en' });
    const device = await page.context().newCDPSession(page);
    await device.send('WebAuthn.enable');
    await device.send('WebAuthn.addVirtualAuthenticator', {
      options: { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true },
    });
    await page.goto(firstLink);
    await page.getByLabel('Your name').first().fill('Ada Administrator');
    await page.getByRole('button', { name: 'Create a passkey' }).click();
    await page.getByRole('link', { name: 'Sign in' }).click();
    await page.getByRole('button', { name: 'Sign in with a passkey' }).click();
    await page.getByRole('link', { name: 'People' }).click();
    await page.getByLabel('Role').selectOption('operator operations');
    await page.getByLabel('Recipient’s e-mail address').fill('second@staff.example');
    await page.getByRole('button', { name: 'Invite', exact: true }).click();
    await page.getByText('Not yet accepted').waitFor();
  } finally {
    await browser.close();
  }
  expect((await fetch(firstLink)).status).toBe(410);
  staff['second'] = await StaffMember.join(address, linkIn(await mail.textTo('second@staff.example')), 'Second Operator');
  expect(staff['second'].me).toMatchObject({ organisation: 'operations', roles: ['operator'] });
});

test('no demonstration user, partner or case exists', async () => {
  expect(await shell.try('npx return-safeguard token')).toEqual({ status: 1, output: expect.stringContaining('is a real installation') });
  const grant = new URLSearchParams({ grant_type: 'urn:safeguard:demo-user', client_id: 'safeguard-cli', user: 'olga.officer' });
  expect((await fetch(new URL('/token', firstLink), { method: 'POST', body: grant })).ok).toBe(false);
  expect((await staff['second'].get('partners')).items).toEqual([]);
  const { status, output } = await shell.try(documented('npx return-safeguard doctor'));
  expect([status, output]).toEqual([1, expect.stringMatching(/Too few accounts: analyst 0 of 2[^]*No destination has current checks/)]);
});

test('a link from the server adds an operator, and two operators appoint everybody else', async () => {
  staff['third'] = await StaffMember.join(address, linkIn(await shell.run('npx return-safeguard invite-operator')), 'Third Operator');
  for (const [name, role, organisation] of [
    ['analyst', 'analyst', 'operations'],
    ['other-analyst', 'analyst', 'operations'],
    ['officer', 'officer', 'ministry-of-the-interior'],
    ['senior', 'senior-officer', 'ministry-of-the-interior'],
    ['other-senior', 'senior-officer', 'ministry-of-the-interior'],
    ['monitor', 'monitor', 'national-rapporteur'],
    ['coordinator', 'partner-coordinator', 'ngo-new'],
  ]) {
    const email = `${name}@staff.example`;
    const { invitationId, state } = await staff['second'].send('POST', 'invitations', { roles: [role], organisation, email });
    expect(state).toBe('waiting');
    await staff['third'].send('POST', `invitations/${invitationId}/release`, { email });
    staff[name] = await StaffMember.join(address, linkIn(await mail.textTo(email)), name);
    expect(staff[name].me).toMatchObject({ organisation, roles: [role] });
  }
});

async function vetPartner(): Promise<void> {
  const { second, third, coordinator } = staff;
  const { partnerId } = await second.send('POST', 'partners', {
    ...{ organisation: 'ngo-new', name: 'New Shelter', registrationNumber: 'MD-1', languages: ['ro', 'en'], interpreterPaid: true },
    ...{ vettingExpiresOn: day(300), registrationExpiresOn: day(300), dataProtectionUntil: day(300), codeOfConductOn: day() },
    places: [{ country: 'MD', label: 'Main house', premises: ['MD-CU'] }],
  });
  const path = `partners/${partnerId}`;
  for (const code of SERVICE_CODES) await coordinator.send('POST', `${path}/services`, { code, places: 20 });
  await coordinator.send('POST', `${path}/conflict-declaration`, { conflicts: [] });
  for (const operator of [second, third]) {
    const { status, version } = await operator.get(path);
    expect(status).toBe('invited');
    await operator.send('PATCH', path, { status: 'vetted' }, version);
  }
}

/** The system runs on the real clock, on which the shipped snapshot will expire. So the analyst also enters figures dated today. */
async function recordCountryData(): Promise<void> {
  const figures = readFileSync('apps/country-risk/embedded/demonstration-indicators.csv', 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('MD,,') && !/looked-up|missing-treaties/.test(line))
    .map((line) => [...line.split(',').slice(0, 4), 'Analysis unit', day(), day(), day(), 'CC0', 'https://example.org/figures'].join(','));
  const table = ['country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source', ...figures].join('\n');
  const { importId } = await staff['analyst'].send('POST', 'indicator-imports?source=analyst-table', table);
  await staff['analyst'].send('POST', `indicator-imports/${importId}/application`);
  const nothing = { finding: 'none', source: 'https://example.org/checked' };
  await staff['analyst'].send('POST', 'readiness/checks', {
    ...{ countries: ['MD'], conflict: nothing, disasters: nothing, unhcrPosition: nothing, suspensionOrders: nothing },
    treaties: { notPartyTo: [], source: 'https://treaties.un.org/' },
  });
}

test('a return is reviewed, supported by a vetted partner and approved with two signatures', async () => {
  await vetPartner();
  await recordCountryData();
  const { officer, senior, coordinator, monitor } = staff;
  const travelWindow = baselineWindow(day());
  const { caseRef } = await officer.send('POST', 'returns', {
    facts: baselineFacts({ destinationCountry: 'MD', destinationRegion: 'MD-CU', languages: ['ro', 'en'], gender: 'feminine' }),
    persons: [{ role: 'principal', ageBand: '21-29', identity: somebody() }],
    evidence: baselineEvidence(day()),
    travelWindow,
  });
  const path = `returns/${caseRef}`;
  const stateAfter = async (...passing: string[]) =>
    until(async () => {
      const view = await officer.get(path);
      return !passing.includes(view.state) && view;
    });
  const request = await until(async () => (await coordinator.get('support-requests?open=true')).items[0]);
  await coordinator.send('POST', `support-requests/${request.supportRequestId}/confirmation`, {
    services: request.services.map(({ code }) => code),
    ...{ coversFrom: travelWindow.earliest, coversTo: travelWindow.latest, caseworker: 'Day shift', alternate: 'On call' },
  });
  const ready = await stateAfter('under-review', 'awaiting-support');
  expect(ready).toMatchObject({ state: 'ready-for-decision', openSafeguards: [] });

  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  await officer.send('POST', `${path}/decision`, approve, ready.revision);
  // The evidence has no files, so one signature is not enough.
  expect((await officer.get(path)).state).not.toBe('approved');
  await senior.send(
    'POST',
    `${path}/second-approval`,
    { reasons: 'I checked the original documents against the records.' },
    ready.revision,
  );
  expect((await monitor.get(path)).state).toBe('approved');
  const [{ reviewId }] = (await monitor.get(`risk-reviews?caseRef=${caseRef}`)).items;
  expect(JSON.stringify((await monitor.get(`risk-reviews/${reviewId}`)).destination)).not.toMatch(/demonstration|invented/i);
});

test('doctor then misses only a backup, and the audit logs and reviews verify', async () => {
  const { output } = await shell.try('npx return-safeguard doctor');
  expect(output.match(/^FAILED.*/gm)).toEqual([expect.stringContaining('No backup is on record')]);
  expect(await shell.run('npx return-safeguard reviews replay --all')).toMatch(/^[1-9]\d* reviews replayed, \d+ to the same bytes, 0 not/);
  await shell.stop();
  expect((await shell.try('npx return-safeguard audit verify')).output.match(/ 0 findings/g)).toHaveLength(6);
  expect(await shell.run('npx return-safeguard audit checkpoint --service issuer')).toContain(
    `${new URL(address).host}/api/audit/issuer\n`,
  );
});
