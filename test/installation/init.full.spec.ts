import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { SERVICE_CODES } from '@safeguard/contracts';
import { baselineEvidence, baselineFacts, baselineWindow, MailHost, until } from '@safeguard/testing';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { INVENTED_DECISION_TEXTS } from '../../apps/demonstration/src/invented-decision-texts.js';
import { chromium as findChromium } from '../../deploy/local/servers/chromium.mjs';
import { accessibilityViolations, overflowingElements } from '../browser/browser.js';
import { uniqueIdentity } from '../e2e/cases.js';
import { documented, freeAddress, Shell } from './shell.js';
import { StaffMember } from './staff-member.js';

const MINUTES = 60_000;
const DESKTOP = { width: 1280, height: 1000 };
const [AUTHORITY, MONITORS] = ['ministry-of-the-interior', 'national-rapporteur'];
const day = (offset = 0): string => new Date(Date.now() + offset * 86_400_000).toISOString().slice(0, 10);
const linkIn = (text: string): string => /\S+\/invitation\/\S+/.exec(text)?.[0] ?? '';

const folder = mkdtempSync(join(tmpdir(), 'safeguard-init-'));
const shell = new Shell(folder, { SAFEGUARD_DATA: join(folder, '.data') });
const staff: Record<string, StaffMember> = {};
let mail: MailHost;
let address: string;
let firstLink: string;
let browser: Browser | undefined;
let page: Page;

const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const checklist = () => page.getByRole('region', { name: 'Set-up checklist' });
async function stepsToDo(): Promise<string[]> {
  await checklist().waitFor();
  return (await checklist().getByRole('listitem').filter({ hasText: 'To do' }).allInnerTexts()).map((text) => text.split('\n')[0]);
}
async function paste(form: string, ...lines: string[]): Promise<void> {
  await page.getByText(form).click();
  await page.getByRole('form', { name: form }).getByRole('textbox').fill(lines.join('\r\n'));
}
async function isUsable(name: string): Promise<void> {
  await page.setViewportSize({ width: 360, height: 740 });
  expect([name, await accessibilityViolations(page), await overflowingElements(page)]).toEqual([name, [], []]);
  await page.setViewportSize(DESKTOP);
}
async function joinAs(name: string): Promise<void> {
  staff[name] = await StaffMember.join(address, linkIn(await mail.textTo(`${name}@staff.example`)), name);
}
/** Waits until this person's mailbox holds exactly these alerts. */
async function mailed(name: string, codes: readonly string[]): Promise<void> {
  const received = () =>
    mail.mails.filter(({ to }) => to.text === `${name}@staff.example`).flatMap(({ subject }) => /AL-\d+/.exec(subject) ?? []);
  await until(() => received().length >= codes.length, MINUTES, `${codes.join()} for ${name}`);
  expect(received()).toEqual(codes);
}

beforeAll(async () => {
  // Uses this clone's command instead of the installed package. package.full.spec.ts tests installing the package.
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{}');
  symlinkSync(resolve('deploy/local/return-safeguard.mjs'), join(folder, 'node_modules/.bin/return-safeguard'));
  [mail, address] = await Promise.all([MailHost.start(), freeAddress()]);
  const answers = [address, 'Ministry of the Interior', 'IT', 'National Rapporteur', mail.url];
  const contacts = ['National Rapporteur, +39 06 5550 0100', '', '+39 06 5550 0101', 'National Rapporteur'];
  firstLink = linkIn(await shell.run(`${documented('npx return-safeguard init')} --no-feeds`, [...answers, ...contacts]));
  // Raises the sign-in rate limit, because everybody in this test signs in from one address.
  writeFileSync(join(folder, '.data/settings.env'), 'ISSUER_ATTEMPTS_PER_MINUTE=200\n', { flag: 'a' });
  await shell.start();
  const { executablePath, env } = await findChromium();
  browser = await chromium.launch({
    executablePath,
    args: ['--disable-gpu', '--disable-background-networking'],
    env: { ...process.env, ...env },
  });
  page = await (await browser.newContext({ locale: 'en', viewport: DESKTOP })).newPage();
}, 10 * MINUTES);
afterAll(async () => {
  await browser?.close();
  await shell.remove();
  await mail.stop();
});

test('the first administrator opens the link in a browser, finds the checklist and invites the second operator', async () => {
  const device = await page.context().newCDPSession(page);
  await device.send('WebAuthn.enable');
  await device.send('WebAuthn.addVirtualAuthenticator', {
    options: { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true },
  });
  await page.goto(firstLink);
  await page.getByLabel('Your name').first().fill('Ada Administrator');
  await press('Create a passkey');
  await page.getByRole('link', { name: 'Sign in' }).click();
  await press('Sign in with a passkey');
  expect(await stepsToDo()).toEqual([
    'People in each role',
    'A vetted partner',
    'Country checks',
    'Letterhead and remedies',
    'Adoption of the rulebook',
    'Daily backup',
  ]);
  expect(await checklist().innerText()).toMatch(/Analyst: 0 of 2[^]*Who acts: Analyst\s+Send them this link: \S+\/readiness/);
  await isUsable('checklist');
  await checklist().getByRole('link', { name: 'People in each role' }).click();
  await page.getByRole('combobox', { name: 'Role', exact: true }).selectOption('operator operations');
  await page.getByLabel('Recipient’s e-mail address').fill('second@staff.example');
  await press('Invite');
  await page.getByText('Not yet accepted').waitFor();
  expect((await fetch(firstLink)).status).toBe(410);
  await joinAs('second');
  expect(staff['second'].me).toMatchObject({ organisation: 'operations', roles: ['operator'] });
});

test('no demonstration user, partner or case exists', async () => {
  expect(await shell.try('npx return-safeguard token')).toEqual({ status: 1, output: expect.stringContaining('is a real installation') });
  const grant = new URLSearchParams({ grant_type: 'urn:safeguard:demo-user', client_id: 'safeguard-cli', user: 'olga.officer' });
  expect((await fetch(new URL('/token', firstLink), { method: 'POST', body: grant })).ok).toBe(false);
  expect((await staff['second'].get('partners')).items).toEqual([]);
  const { status, output } = await shell.try(documented('npx return-safeguard doctor'));
  expect([status, output]).toEqual([
    1,
    expect.stringMatching(/Too few accounts: senior-officer 0 of 2[^]*No vetted partner[^]*No destination has current checks/),
  ]);
  expect(output.match(/(?<=Nobody at )\S+/g)).toEqual([AUTHORITY, MONITORS]);
});

test('one operator adds a partner and invites everybody from a pasted list; the other is mailed and approves them together', async () => {
  await page.goto(`${address}/partners`);
  await press('Add a partner');
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('New Shelter');
  await page.getByLabel('Short name in the system').fill('ngo-new');
  await page.getByLabel('Country of operation').selectOption('MD');
  await page.getByLabel('Site name').fill('Main house');
  await page.getByRole('combobox', { name: 'Languages spoken' }).click();
  await page.keyboard.type('Romanian');
  await page.getByRole('option', { name: 'Romanian' }).click();
  await page.keyboard.press('Escape');
  await press('Add a partner');
  await page.getByText('No service is offered.').waitFor();

  await page.goto(`${address}/people`);
  await paste(
    'Invite from a list',
    'Name\tE-mail\tRole',
    'Ana Lyst\tanalyst@staff.example\tAnalyst\tOperations',
    'Olga Officer\tofficer@staff.example\tOfficer',
    'Tim Typo\ttim@barred.example\tOfficer',
    'Sara Senior\tsenior@staff.example\tSenior officer',
    'Mona Monitor\tmonitor@staff.example\tMonitor',
    'Carla Coordinator\tcoordinator@staff.example\tCoordinator',
  );
  await press('Send invitations: 6');
  await page.getByText('The mail server refused this address.').waitFor();
  await page.getByRole('button', { name: 'Send invitations: 1', disabled: false }).waitFor();
  await isUsable('list');
  // One alert for each group of approvers: the operators alone, with the authority's senior officers, and with any senior officer.
  await mailed('second', ['AL-86', 'AL-86', 'AL-86']);
  const people = [
    ['analyst', 'analyst', 'operations'],
    ['officer', 'officer', AUTHORITY],
    ['senior', 'senior-officer', AUTHORITY],
    ['monitor', 'monitor', MONITORS],
    ['coordinator', 'partner-coordinator', 'ngo-new'],
  ];
  const list = people.map(([name, role, organisation]) => ({ email: `${name}@staff.example`, role, organisation }));
  await staff['second'].send('POST', 'invitations/releases', { people: list });
  await until(async () => (await staff['second'].get('alerts?code=AL-86')).items.length === 0);
  for (const [name, role, organisation] of people) {
    await joinAs(name);
    expect(staff[name].me).toMatchObject({ organisation, roles: [role] });
  }
});

test('the services are entered in one form, and the second operator is mailed about the vetting', async () => {
  const { second, coordinator } = staff;
  const path = `partners/${(await coordinator.get('partners')).items[0].partnerId}`;
  await coordinator.send('POST', `${path}/conflict-declaration`, { conflicts: [] });
  await page.goto(`${address}/${path}`);
  await page.getByText('Add several services at once').click();
  const capacities = page.getByRole('form', { name: 'Add several services at once' }).getByRole('spinbutton');
  for (const at of SERVICE_CODES.keys()) await capacities.nth(at + 1).fill('20');
  await isUsable('services');
  await press(`Add services: ${SERVICE_CODES.length}`);
  await until(async () => (await second.get(`${path}/services`)).items.length === SERVICE_CODES.length, MINUTES);
  for (const label of ['Vetted until', 'Registered until', 'Data protection agreement until']) await page.getByLabel(label).fill(day(300));
  await page.getByLabel('Code of conduct signed on').fill(day());
  await press('Vet this partner');
  await mailed('second', ['AL-86', 'AL-86', 'AL-86', 'AL-86']);
  await second.send('PATCH', path, { status: 'vetted' }, (await second.get(path)).version);
  await page.reload();
  await page.getByText('This partner is eligible for support requests.').waitFor();
});

/** The system runs on the real clock, so the shipped snapshot will expire. The analyst therefore also enters figures dated today. */
async function recordCountryData(): Promise<void> {
  const figures = readFileSync('apps/country-risk/embedded/demonstration-indicators.csv', 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('MD,,') && !/looked-up|missing-treaties/.test(line))
    .map((line) => [...line.split(',').slice(0, 4), 'Analysis unit', day(), day(), day(), 'CC0', 'https://example.org/figures'].join(','));
  const table = ['country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source', ...figures].join('\n');
  const { importId } = await staff['analyst'].send('POST', 'indicator-imports?source=analyst-table', table);
  await staff['analyst'].send('POST', `indicator-imports/${importId}/application`);
  const nothing = { finding: 'none', source: 'https://example.org/checked' };
  const checks = {
    ...{ countries: ['MD'], conflict: nothing, disasters: nothing, unhcrPosition: nothing, suspensionOrders: nothing },
    treaties: { notPartyTo: [], source: 'https://treaties.un.org/' },
  };
  await staff['analyst'].send('POST', 'readiness/checks', checks);
}

test('a return with unverified evidence gets two signatures, and each user with waiting work is e-mailed without having subscribed', async () => {
  await recordCountryData();
  const { officer, senior, coordinator, monitor } = staff;
  const travelWindow = baselineWindow(day());
  const { caseRef } = await officer.send('POST', 'returns', {
    facts: baselineFacts({ destinationCountry: 'MD', destinationRegion: 'MD-CU', languages: ['ro', 'en'], gender: 'feminine' }),
    persons: [{ role: 'principal', ageBand: '21-29', identity: uniqueIdentity() }],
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
  await mailed('coordinator', ['AL-84']);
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
  await mailed('senior', ['AL-85']);
  expect(await mail.textTo('senior@staff.example')).toContain(caseRef);
  const reasons = 'I checked the original documents against the records.';
  await senior.send('POST', `${path}/second-approval`, { reasons }, ready.revision);
  await mailed('monitor', ['AL-48']);
  await until(async () => (await senior.get('alerts?code=AL-85')).items.length === 0);
  expect((await coordinator.get('alerts?code=AL-84')).items).toEqual([]);
  expect((await monitor.get(path)).state).toBe('approved');
  const [{ reviewId }] = (await monitor.get(`risk-reviews?caseRef=${caseRef}`)).items;
  expect(JSON.stringify((await monitor.get(`risk-reviews/${reviewId}`)).destination)).not.toMatch(/demonstration|invented/i);
});

test('the first operator approves the remaining staff from a list, and the checklist then lacks only a backup', async () => {
  staff['third'] = await StaffMember.join(address, linkIn(await shell.run('npx return-safeguard invite-operator')), 'Third Operator');
  for (const [name, role, organisation] of [
    ['other-analyst', 'analyst', 'operations'],
    ['other-senior', 'senior-officer', AUTHORITY],
  ])
    await staff['third'].send('POST', 'invitations', { roles: [role], organisation, email: `${name}@staff.example` });
  await page.goto(`${address}/people`);
  await paste(
    'Approve from a list',
    'Analysts, Operations: other-analyst@staff.example',
    'Senior officers: Other <other-senior@staff.example>',
  );
  await press('Approve invitations: 2');
  await page.getByRole('button', { name: 'Approve invitations: 0' }).waitFor();
  for (const name of ['other-analyst', 'other-senior']) await joinAs(name);
  for (const [name, role] of Object.entries({ second: 'operator', senior: 'senior-officer', monitor: 'monitor' }))
    await staff[name].send('POST', 'subscriptions/duty', { role, contacts: [{ channel: 'email', address: `desk-${name}@staff.example` }] });
  await staff['senior'].send('PUT', 'decision-texts', INVENTED_DECISION_TEXTS);
  const { digest } = await staff['senior'].get('rulebook/adoption');
  await staff['senior'].send('POST', 'rulebook/adoption', { digest });
  await page.goto(address);
  expect(await stepsToDo()).toEqual(['Daily backup']);
  expect((await staff['second'].get('authority-contacts')).items).toEqual([
    { authority: AUTHORITY, dutyNumber: '+39 06 5550 0101', complaintsBody: MONITORS, hasDecisionTexts: true },
  ]);
});

test('a deactivated account is no longer mailed or counted', async () => {
  const { second } = staff;
  const ofOperators = async () => (await second.get('subscriptions/reach')).items.find(({ organisation }) => organisation === 'operations');
  await second.send('POST', 'invitations', { roles: ['partner-liaison'], organisation: 'operations', email: 'leaver@staff.example' });
  await staff['third'].send('POST', 'invitations/releases', {
    people: [{ email: 'leaver@staff.example', role: 'partner-liaison', organisation: 'operations' }],
  });
  await joinAs('leaver');
  const before = await ofOperators();
  const { accountId } = (await second.get('accounts')).items.find(({ name }) => name === 'leaver');
  await second.send('POST', `accounts/${accountId}/end`);
  await until(async () => (await ofOperators()).subscribers === before.subscribers - 1);
  expect([before.people['partner-liaison'], (await ofOperators()).people['partner-liaison']]).toEqual([1, undefined]);
});

test('doctor reports only the missing backup; after a backup the checklist collapses, and audit logs and reviews verify', async () => {
  const { output } = await shell.try('npx return-safeguard doctor');
  expect(output.match(/^FAILED.*/gm)).toEqual([expect.stringContaining('No backup is on record')]);
  await shell.run('npx return-safeguard backup backups');
  await page.reload();
  await page.locator('summary', { hasText: 'Set-up checklist' }).click();
  await page.getByText('Daily backup').waitFor();
  expect(await checklist().count()).toBe(0);
  expect(await shell.run('npx return-safeguard reviews replay --all')).toMatch(/^[1-9]\d* reviews replayed, \d+ to the same bytes, 0 not/);
  await shell.stop();
  expect((await shell.try('npx return-safeguard audit verify')).output.match(/ 0 findings/g)).toHaveLength(6);
  expect(await shell.run('npx return-safeguard audit checkpoint --service issuer')).toContain(
    `${new URL(address).host}/api/audit/issuer\n`,
  );
});
