import { caseNumberOf } from '@safeguard/contracts';
import { randomUUID } from 'node:crypto';
import { readerOf } from '../../apps/gateway/src/page/gateway-page.js';
import { PAGE_POLICY } from '../../apps/gateway/src/page/show-page.service.js';
import { choicePage } from '../../apps/gateway/src/sign-in/sign-in-pages.js';
import type { DemoUserName } from '@safeguard/identity';
import { Browser, SoftwareAuthenticator, until } from '@safeguard/testing';
import type { Page, Route } from 'playwright-core';
import { baselineCase, dayFrom, inState, ready, registered } from '../e2e/cases.js';
import { join } from '../e2e/invited.js';
import { barriers, ConsoleInBrowser, show } from './browser.js';
import { choose, inLongList, saying } from './hands.js';
import { checkStep, findsNothing, LOOKS } from './looking.js';
import { pagesWithoutAccount } from './without-account.js';
import { openTab } from './case-tabs.js';

describe('who gets in, who no longer does, and who is called, in the console', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.complained()).toEqual([]));
  beforeEach(() => consoles.lookAway());

  test('whoever has no account finds no barrier in what they are shown: light, or in the dark in Arabic on a phone', async () => {
    const pages = await pagesWithoutAccount(consoles.mesh);
    const headerColour = (page: Page) => page.getByRole('banner').evaluate((header) => getComputedStyle(header).backgroundColor);
    const signedIn = await consoles.signIn('fiona.responder', '/refer');
    const consoleColour = await headerColour(signedIn);
    await signedIn.context().close();
    for (const [what, address] of Object.entries(pages))
      for (const look of LOOKS) {
        const page = await consoles.visit(address, look);
        await page.evaluate("document.querySelectorAll('details').forEach((each) => (each.open = true))");
        await findsNothing(page, what, JSON.stringify(look));
        const isDark = look.scheme === 'dark';
        expect(await page.evaluate('getComputedStyle(document.body).backgroundColor')).toBe(
          isDark ? 'rgb(36, 36, 36)' : 'rgb(255, 255, 255)',
        );
        if (what === 'sign-in') expect(await headerColour(page)).toBe(consoleColour);
        await page.context().close();
      }
    // As a browser sends it that does not look for what is missing.
    for (const look of LOOKS) {
      const page = await consoles.visit(pages['evidence by link']!, look);
      await page.evaluate("document.querySelector('form').submit()");
      await page.getByRole('alert').waitFor();
      await findsNothing(page, 'evidence with mistakes', JSON.stringify(look));
      await page.context().close();
    }
    // Here one issuer signs everybody in: the page on which several are to choose from is shown as the gateway writes it.
    const page = await consoles.visit('/auth/issuers', LOOKS[1]);
    const choices = ['North', 'South'].map((label) => ({ id: label, label }));
    const body = choicePage(readerOf({ headers: { 'accept-language': 'ar' } }), choices, '/');
    await page.route('**/auth/sign-in', (route) =>
      route.fulfill({ contentType: 'text/html', headers: { 'content-security-policy': PAGE_POLICY }, body }),
    );
    await page.goto(new URL('/auth/sign-in', consoles.mesh.address).href);
    await findsNothing(page, 'choice of issuer', 'dark');
  });

  test('an officer sees which links are open, and takes back one that went to the wrong address', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh, { without: ['EV-17'] }));
    const dueOn = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10);
    const wanted = { kinds: ['EV-17'], issuerRole: 'physician', email: 'ada@practice.example', language: 'en', dueOn };
    expect((await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/evidence-requests`, wanted)).status).toBe(201);
    const [sent = ''] = /https?:\/\/\S+/.exec(await mesh.mail.textTo('ada@practice.example')) ?? [];
    const link = new URL(new URL(sent).pathname, mesh.address);
    expect((await fetch(link)).status).toBe(200);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/documents`);
    const documents = page.getByRole('region', { name: 'Documents' });
    await documents.getByText(/^Requested on .* waiting$/).waitFor();
    expect(await barriers(page)).toEqual([]);
    await documents.getByRole('button', { name: /^Revoke the link: Fitness-to-travel certificate/ }).click();
    await documents.getByText(/^Requested on .* link revoked$/).waitFor();
    expect((await fetch(link)).ok).toBe(false);
  });

  test('somebody who lost a telephone ends every session, from any other device', async () => {
    const lost = await consoles.signIn('omar.officer');
    await lost.getByRole('banner').getByRole('button').last().click();
    // It hears of its end only when it has tried the same.
    const tried = lost.waitForRequest('**/auth/sign-out-everywhere', { timeout: 0 });
    await lost.route('**/auth/me', (route) => tried.then(() => route.continue()));
    const caseRef = await registered(consoles.mesh, baselineCase(consoles.mesh));
    const page = await consoles.signIn('omar.officer', `/returns/${caseRef}`);
    const beside = await page.context().newPage();
    await beside.goto(page.url());
    await beside.getByRole('heading', { level: 1 }).waitFor();
    await page.getByRole('button', { name: 'Add a file number' }).click();
    await page.getByLabel('Your case system').fill('Register North');
    await page.getByRole('banner').getByRole('button').last().click();
    await page.getByLabel('Language', { exact: true }).selectOption('fr');
    // Told what is lost, and then asked no more: nothing of the case is left for whoever comes by.
    const questions: string[] = [];
    page.on('dialog', (dialog) => questions.push(dialog.type()));
    const everywhere = page.getByRole('button', { name: saying('app:session.sign-out-everywhere', 'fr') });
    await everywhere.click();
    await page.getByText(saying('app:session.typed', 'fr')).waitFor();
    expect(await barriers(page)).toEqual([]);
    await everywhere.click();
    await everywhere.waitFor({ state: 'detached' });
    await page.goto(consoles.mesh.address);
    // How somebody reads the page stays as it was.
    await page.getByRole('link', { name: saying('app:session.sign-in', 'fr') }).waitFor();
    expect(questions).toEqual([]);
    await beside
      .getByRole('main')
      .getByRole('link', { name: saying('app:session.sign-in', 'fr') })
      .waitFor();
    // On the other device nothing but the notice is read, whether on paper or without a network.
    const look = "document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))";
    await lost.getByRole('button', { name: 'Sign out on all devices' }).click();
    await lost.getByText('Your session has ended').waitFor();
    await lost.getByText('Your other devices may still be signed in.').waitFor();
    await lost.route('**/auth/me', (route) => route.abort());
    const failed = () =>
      Promise.all([lost.waitForEvent('requestfailed', (request) => request.url().endsWith('/auth/me')), lost.evaluate(look)]);
    for (const media of ['print', 'screen'] as const) {
      await failed();
      await lost.emulateMedia({ media });
      expect((await lost.locator('body').innerText()).trim()).toBe((await lost.getByRole('dialog').innerText()).trim());
    }
    await lost.unroute('**/auth/me');
    await lost.reload();
    // The issuer knows him there still, and lets a colleague take the desk.
    await lost.getByRole('link', { name: 'Sign in' }).click();
    await lost.locator('[value="olga.officer"]').click();
    await lost.getByRole('banner').getByText('Olga Officer').waitFor();
  });

  test('a coordinator invites a colleague on a phone, who joins, and whose account ends when she leaves', async () => {
    const { mesh } = consoles;
    const page = await consoles.at('carla.coordinator', '/people', { width: 360 });
    await page.getByLabel('Name, if known').fill('Nora Newcomer');
    await page.getByLabel('Recipient’s e-mail address').fill('nora@harbour.example');
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Invite' }).click();
    await page.getByText('ngo-harbour · Partner caseworker').waitFor();
    await page.getByText('Nora Newcomer · nora@harbour.example').waitFor();
    await join(mesh, { mail: 'nora@harbour.example', name: 'Nora Newcomer' }, new Browser(), new SoftwareAuthenticator());

    await page.reload();
    await page.getByRole('button', { name: 'Deactivate the account: Nora Newcomer' }).click();
    await page.getByText('Nora Newcomer will no longer be able to sign in').waitFor();
    await page.getByText('This is the last active account with this role at ngo-harbour.').waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Yes, continue' }).click();
    await page.getByText(/^Deactivated /).waitFor();
  });

  test('a senior officer finds a case by the number of another system, and hands it to an authority that works here', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh));
    expect((await mesh.get('oskar.officer', `/api/returns/${caseRef}`)).status).toBe(404);
    const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
    /** What is cancelled is not there any more: where nobody sees it, it would hold up every other form of the case. */
    const cancels = async (open: string, field: string): Promise<void> => {
      await page.getByRole('button', { name: open }).click();
      await page.getByLabel(field).fill('Not meant for this case');
      await page.getByRole('button', { name: 'Cancel' }).click();
      await page.getByRole('button', { name: open }).click();
      expect(await page.getByLabel(field).inputValue()).toBe('');
    };
    await cancels('Add a file number', 'Your case system');
    await page.getByLabel('Your case system').fill('Register North');
    await page.getByRole('textbox', { name: /^File number/ }).fill('2027/114');
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Add a file number' }).click();
    await page.getByText('Register North: 2027/114').waitFor();
    await page.getByRole('button', { name: 'Remove: 2027/114' }).click();
    await page.getByText('Register North: 2027/114').waitFor({ state: 'detached' });

    await cancels('Transfer the case to another authority', 'Reason for the transfer');
    await page.getByLabel('Receiving authority', { exact: true }).selectOption('authority-south');
    await page.getByLabel('Reason for the transfer').fill('She moved, and her counsellor works with them.');
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Transfer the case to another authority' }).click();
    await page.getByText('Case transferred to authority-south').waitFor();
    expect((await mesh.get('oskar.officer', `/api/returns/${caseRef}`)).status).toBe(200);
  });

  test('a senior officer reassigns a leaver’s cases, and sees what a transfer leaves behind; the new authority takes the case', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh));
    for (const user of ['omar.officer', 'oskar.officer'] as const) await mesh.get(user, '/api/returns?limit=1');
    const officer = mesh.userIdOf('omar.officer');
    await mesh.send('sara.senior', 'put', `/api/returns/${caseRef}/assignment`, { officer }, 1);
    await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/notes`, { kind: 'call', text: 'Asked our legal unit.' });
    await mesh.send('sara.senior', 'post', '/api/returns/leavers', { officer });

    const sara = await consoles.at('sara.senior', '/returns', { width: 360 });
    const leaver = sara.getByRole('note').filter({ hasText: 'has left. Open cases:' });
    await leaver.getByLabel('Who takes over their open cases').selectOption(mesh.userIdOf('olga.officer'));
    await checkStep(sara, 'leaver');
    await leaver.getByRole('button', { name: 'Reassign the cases' }).click();
    await leaver.waitFor({ state: 'detached' });

    await sara.goto(`${mesh.address}/returns/${caseRef}`);
    const transfer = sara.getByRole('button', { name: 'Transfer the case to another authority' });
    await transfer.click();
    await sara
      .getByRole('region', { name: /stay behind/ })
      .getByText('Asked our legal unit.')
      .waitFor();
    await sara.getByLabel('What the receiving authority should know').fill('Call only after six.');
    await sara.getByLabel('Reason for the transfer').fill('The person has moved to the south.');
    await checkStep(sara, 'transfer');
    // A note that cannot be saved stops the transfer.
    await sara.route('**/notes', (route) => (route.request().method() === 'POST' ? route.abort() : route.continue()));
    await transfer.click();
    await sara.getByRole('group', { name: 'Transfer the case to another authority' }).getByRole('alert').waitFor();
    expect((await mesh.get('oskar.officer', `/api/returns/${caseRef}`)).status).toBe(404);
    await sara.unroute('**/notes');
    await transfer.click();
    await sara.getByText('Case transferred to authority-south').waitFor();

    const oskar = await consoles.at('oskar.officer', `/returns/${caseRef}`);
    const take = oskar.getByRole('button', { name: 'Take this case' });
    await take.click();
    await take.waitFor({ state: 'detached' });
    await oskar.goto(`${mesh.address}/returns/${caseRef}/report`);
    await oskar.getByRole('button', { name: 'Add your organisation’s notes' }).click();
    await oskar.getByText('Call only after six.').waitFor();
    await oskar.getByRole('button', { name: 'Add the list of attached files' }).click();
    await oskar
      .getByRole('region', { name: saying('case:documents.files') })
      .getByText('None.')
      .waitFor();
    await checkStep(oskar, 'report');
  });

  test('a senior officer says who is called at night, in which order, and when her authority works', async () => {
    const { mesh } = consoles;
    const page = await consoles.at('sara.senior', '/alerts', { width: 360 });
    await page.getByRole('link', { name: 'Duty contacts' }).click();
    const form = page.getByRole('form', { name: 'Add to the list' });
    for (const address of ['desk@north.example', 'night@north.example']) {
      await form.getByLabel('Role').selectOption('authority-head');
      await form.getByLabel('Address or number').fill(address);
      await form.getByRole('button', { name: 'Add to the list' }).click();
      await page.getByText(`${address} · By e-mail`).waitFor();
    }
    await page.getByRole('button', { name: 'Move up: night@north.example' }).click();
    await page.getByRole('button', { name: 'Move up: desk@north.example' }).waitFor();
    await page.getByLabel('Another holiday').fill('2027-05-01');
    await page.getByRole('button', { name: 'Add the day' }).click();
    expect(await barriers(page)).toEqual([]);
    const ofColleague = { timeZone: 'UTC', weekend: [6, 7], holidays: ['2027-01-06'] };
    await mesh.send('sara.senior', 'post', '/api/subscriptions/working-days', ofColleague);
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('button', { name: /^Remove: .*Jan/ }).waitFor();
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Saved.', { exact: true }).waitFor();
    const [duty, work] = await Promise.all(['duty', 'working-days'].map((path) => mesh.get('omar.officer', `/api/subscriptions/${path}`)));
    expect(duty!.body.items[0].contacts.map(({ address }: { address: string }) => address)).toEqual([
      'night@north.example',
      'desk@north.example',
    ]);
    expect(work!.body.holidays).toEqual(['2027-01-06', '2027-05-01']);
    const officer = await consoles.at('olga.officer', '/alerts/duty');
    await officer.getByText('desk@north.example · By e-mail').waitFor();
    expect(await officer.getByRole('button', { name: /^(Remove|Add to the list)/ }).count()).toBe(0);
    // Whom a colleague has added meanwhile is shown, not taken off.
    const contacts = [...duty!.body.items[0].contacts, { channel: 'email', address: 'weekend@north.example' }];
    await mesh.send('sara.senior', 'post', '/api/subscriptions/duty', { role: 'authority-head', contacts });
    await page.getByRole('button', { name: 'Remove: desk@north.example' }).click();
    await page.getByText('weekend@north.example · By e-mail').waitFor();
    await page.getByText('This record has changed since you opened it').waitFor();
    // Somebody has left.
    await mesh.send('omar.officer', 'post', '/api/subscriptions', { channel: 'email', address: 'omar@home.example' });
    await page.reload();
    const leaver = { name: /^End their alerts: .*omar@home/ };
    await page.getByRole('button', leaver).click();
    await page.getByRole('group', leaver).getByRole('button').first().click();
    await page.getByText('omar@home.example').waitFor({ state: 'detached' });
  });

  test('what a colleague wrote into a draft meanwhile is shown first, and stays in it', async () => {
    const { mesh } = consoles;
    const { caseRef } = (await mesh.send('olga.officer', 'post', '/api/returns', { draft: true })).body as { caseRef: string };
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await page.getByLabel(saying('officer:register.given')).fill('Ada');
    const facts = { destinationCountry: 'AL', threatsReceived: 'yes' };
    await mesh.send('omar.officer', 'put', `/api/returns/${caseRef}/draft`, { facts });
    const keep = page.getByRole('button', { name: 'Save as draft' });
    await keep.click();
    await page.getByText('This record has changed since you opened it').waitFor();
    await keep.click();
    await keep.waitFor({ state: 'detached' });
    const { draft } = (await mesh.get('olga.officer', `/api/returns/${caseRef}`)).body;
    expect(draft).toMatchObject({ facts, persons: [{ identity: { names: [{ given: 'Ada' }] } }] });
  });

  test('a calendar shows the deadlines of whoever gave it their address, until they end it', async () => {
    const page = await consoles.at('mona.monitor', '/alerts/settings');
    await page.getByRole('button', { name: 'Create a new address' }).click();
    const address = await page.getByLabel('Copy this address into your calendar').inputValue();
    expect(await barriers(page)).toEqual([]);
    const read = () => fetch(new URL(new URL(address).pathname, consoles.mesh.address));
    expect(await (await read()).text()).toContain('BEGIN:VCALENDAR');
    await page.getByRole('button', { name: 'Revoke my address' }).click();
    await page.getByText('Your calendar address has been revoked.').waitFor();
    expect((await read()).status).toBe(404);
  });

  test('a coordinator offers something new on a phone and takes it out again, and an operator says which languages are spoken there', async () => {
    const { mesh } = consoles;
    const page = await consoles.at('carla.coordinator', '/places', { width: 360 });
    const offers = page.getByRole('region', { name: 'Services offered' });
    await offers.getByLabel('Service type').selectOption({ label: 'Debt advice' });
    await offers.getByLabel('Usual daily capacity').fill('37');
    await offers.getByRole('button', { name: 'Add the service' }).click();
    await offers.getByText('Saved.', { exact: true }).waitFor();
    await offers.getByRole('button', { name: /^Show all/ }).click();
    const offered = offers.getByRole('listitem').filter({ hasText: '37 a day' });
    expect(await barriers(page)).toEqual([]);
    await offered.getByRole('button', { name: /^Pause this service: Debt advice/ }).click();
    await offered.getByText(/paused/).waitFor();

    const own = async () =>
      (await mesh.get('carla.coordinator', '/api/partners')).body.items[0] as { partnerId: string; languages: string[] };
    const operator = await consoles.at('otto.operator', `/partners/${(await own()).partnerId}`);
    const spoken = operator.getByRole('form', { name: 'Languages spoken' });
    await choose(spoken.getByRole('combobox'), 'Swahili');
    expect(await barriers(operator)).toEqual([]);
    await spoken.getByRole('button', { name: 'Save' }).click();
    await until(async () => (await own()).languages.includes('sw'));
  });

  test('an operator takes partners from a file, says where one works now, and joins two accounts; the partner declares its interests', async () => {
    const { mesh } = consoles;
    const page = await consoles.at('otto.operator', '/partner-files');
    const addresses = [{ id: randomUUID(), city: 'Town', state_province: 'AL-11', country: 'AL' }];
    const nowhere = { id: randomUUID(), name: 'Hut', addresses: [] };
    const locations = [{ id: randomUUID(), name: 'House', addresses }, nowhere];
    const organisations = [
      { id: randomUUID(), name: 'Lantern', description: 'x', locations, services: [] },
      { id: 'none', name: 'Nobody', description: 'x' },
    ];
    const buffer = Buffer.from(JSON.stringify(organisations));
    await page.locator('input[type=file]').setInputFiles({ name: 'partners.json', mimeType: 'application/json', buffer });
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Preview the file' }).click();
    await page.getByText(/^New: 1\. .* Rejected: 1\.$/).waitFor();
    await page.getByRole('region', { name: 'Rejected' }).getByText('The format is not valid.').waitFor();
    await page
      .getByRole('region', { name: 'Skipped' })
      .getByText('No service region or country is given. Add the site manually.')
      .waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Apply the import' }).click();
    await page.getByRole('link', { name: 'Vet the new partners' }).click();

    await page.getByRole('region', { name: 'The annual declaration is missing' }).getByRole('link', { name: 'Lantern' }).click();
    await page.getByRole('button', { name: 'Change: House' }).click();
    const moved = page.getByRole('form', { name: 'Save the site: House' });
    await choose(moved.getByRole('combobox', { name: 'Regions served from this site' }), 'Durrës', 'Durr');
    await choose(moved.getByRole('combobox', { name: 'Reception districts' }), 'Tiranë', 'Tiran');
    expect(await barriers(page)).toEqual([]);
    await moved.getByRole('checkbox', { name: 'The site has moved to another address' }).check();
    await moved.getByRole('button', { name: 'Save the site' }).click();
    await page.getByText('Reception districts: Tiranë').waitFor();
    expect(await mesh.rows('reintegration-partner', `SELECT FROM audit_entry WHERE detail ? 'moved'`)).toHaveLength(1);
    // What was typed before a colleague moved it again does not bring back the old district.
    await page.getByRole('button', { name: 'Change: House' }).click();
    await moved.getByRole('checkbox', { name: 'The site has moved to another address' }).check();
    const path = `/api/partners/${String(page.url().split('/').at(-1))}`;
    const { places, version } = (await mesh.get('otto.operator', path)).body;
    expect(
      (await mesh.send('otto.operator', 'patch', path, { places: [{ ...places[0], premises: ['AL-02'] }] }, version as number)).status,
    ).toBe(200);
    await moved.getByRole('button', { name: 'Save the site' }).click();
    await moved.getByText(saying('directory:place-outdated')).waitFor();
    const [again] = await Promise.all([
      page.waitForResponse((answer) => answer.request().method() === 'PATCH'),
      moved.getByRole('button', { name: 'Save the site' }).click(),
    ]);
    expect(again.status()).toBe(412);
    await moved.getByRole('button', { name: 'Cancel' }).click();

    await show(page, '/people');
    await page.getByLabel('First account').fill('https://login.example|ada');
    await page.getByLabel('Second account').fill('https://other.example|a.smith');
    await page.getByRole('button', { name: 'Link the accounts' }).click();
    await page.getByText('https://login.example|ada = https://other.example|a.smith').waitFor();
    await page.getByRole('listitem').getByText('unknown accounts: https://login.example|ada, https://other.example|a.smith').waitFor();
    expect(await barriers(page)).toEqual([]);

    const phone = await consoles.at('carla.coordinator', '/places', { width: 360 });
    const interests = phone.getByRole('region', { name: 'Conflicts of interest' });
    await interests.getByLabel('Is paid per person').check();
    expect(await barriers(phone)).toEqual([]);
    await interests.getByLabel('Is paid per person').uncheck();
    await interests.getByRole('button', { name: 'Declare that nothing applies' }).click();
    await interests.getByText('Your declaration is recorded.').waitFor();
    expect((await mesh.get('carla.coordinator', '/api/partners')).body.items[0].conflicts).toEqual([]);
  });

  test('a system of one’s own is told what happens, with a secret that is shown once', async () => {
    const page = await consoles.at('mona.monitor', '/alerts/webhooks');
    await page.getByLabel('Endpoint URL').fill('https://hooks.example/safeguard');
    await page.getByRole('button', { name: 'Add the webhook' }).click();
    expect(await page.getByLabel('Copy it now').inputValue()).toMatch(/^whsec_/);
    const system = page.getByRole('region', { name: 'https://hooks.example/safeguard' });
    await system.getByLabel('Event type').selectOption('return.status-changed');
    await system.getByRole('button', { name: 'Subscribe' }).click();
    await system.getByRole('button', { name: 'Unsubscribe: Return status changes' }).waitFor();
    await system.getByRole('button', { name: 'Send a test message' }).click();
    await system.getByRole('button', { name: 'Delivery log' }).click();
    await system.getByRole('row').nth(1).waitFor();
    expect(await barriers(page)).toEqual([]);
    await system.getByRole('button', { name: /^Remove the webhook/ }).click();
    await system.getByRole('button', { name: 'Yes, continue' }).click();
    await system.waitFor({ state: 'detached' });
  });

  test('single keys move an officer through list and case in any layout, and do nothing while she types', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh, { without: ['EV-17'] }));
    await inState(mesh, caseRef, 'blocked'); // else nothing waits for her
    const page = await consoles.at('olga.officer', '/returns');
    const focused = () => page.evaluate<string>('document.activeElement.textContent');
    await page.locator('main tbody a').first().waitFor();
    await page.keyboard.press('f');
    await page.keyboard.type('jk?');
    expect(await page.getByRole('searchbox').inputValue()).toBe('jk?');
    await page.getByRole('searchbox').fill('');
    await page.getByRole('heading', { level: 1 }).focus();
    await page.locator('main tbody a').first().waitFor();
    await page.keyboard.press('j');
    expect(await focused()).toMatch(/^R-\d{4}-/);

    await show(page, `/returns/${caseRef}`);
    // The same key where a keyboard writes Cyrillic.
    await page.evaluate(`document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'в', code: 'KeyD', bubbles: true }))`);
    await page.waitForURL('**/decision');
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).getByText('Back to the list').waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('switch', { name: 'Enable single-key shortcuts' }).uncheck();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.keyboard.press('t');
    expect(page.url()).toMatch(/decision$/);
  });

  test('a list whose next part is refused says so, and asks for it again only when told to', async () => {
    await registered(consoles.mesh, baselineCase(consoles.mesh));
    const page = await consoles.at('olga.officer', '/alerts');
    let asked = 0;
    await page.route(/\/api\/returns\?/, async (route) => {
      asked += 1;
      const response = await route.fetch();
      const body = (await response.json()) as object;
      await route.fulfill({ response, json: response.ok() ? { ...body, next: 'from nowhere' } : body });
    });
    await show(page, '/returns');
    await page.getByLabel('Show', { exact: true }).selectOption('all');
    const again = page.getByRole('alert').getByRole('button', { name: 'Try again' });
    await again.waitFor();
    expect(await barriers(page)).toEqual([]);
    const before = asked;
    await page.waitForTimeout(500);
    expect(asked).toBe(before);
    await again.click();
    await until(() => Promise.resolve(asked > before || undefined));
    await page.unrouteAll({ behavior: 'wait' });
  });

  test('a senior officer writes a note in her own account, and says until when papers are valid', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh, { facts: { threatsReceived: 'yes', traffickersCanLocate: 'yes' } }));
    await inState(mesh, caseRef, 'blocked');
    const today = dayFrom(mesh, 0);
    const page = await consoles.at('sara.senior', `/returns/${caseRef}/review`);
    await page.getByRole('button', { name: /^Case conference \(high risk/ }).click();
    // Why it stands: also what is known of the destination, by whom and for when.
    await page
      .getByRole('list', { name: 'Destination indicators' })
      .getByText(/\(.+, .*20\d\d.*\)/)
      .first()
      .waitFor();
    await page.getByRole('button', { name: /^Record: Senior officer’s note/ }).click();
    const note = page.getByRole('form', { name: 'Senior officer’s note' });
    await note.getByLabel('What is the document’s finding?').selectOption('favourable');
    await note.getByLabel('Date on the document').fill(today);
    await note.getByRole('button', { name: 'Save the document' }).click();
    await note.waitFor({ state: 'detached' });
    await openTab(page, 'documents');
    const documents = page.getByRole('region', { name: 'Documents' });
    await documents.getByText(/^Senior officer’s note/).waitFor();
    await documents.getByLabel('Record a document').selectOption({ label: 'Identity and travel document check' });
    const papers = documents.getByRole('form').first();
    await papers.getByLabel('What is the document’s finding?').selectOption('favourable');
    await papers.getByLabel('Date on the document').fill(today);
    await papers.getByLabel('Valid until').fill('2099-01-01');
    const scan = Buffer.from(`%PDF-1.4\n${'scanned '.repeat(40)}\n%%EOF`);
    await papers.getByLabel('Copy of the document').setInputFiles({ name: 'passport.pdf', mimeType: 'application/pdf', buffer: scan });
    expect(await barriers(page)).toEqual([]);
    // The file is slow, and fails when its form is gone.
    let upload: Route | undefined;
    await page.route('**/files?evidence=*', (route) => (upload === undefined ? void (upload = route) : route.continue()));
    const save = papers.getByRole('button', { name: 'Save the document' });
    await save.click();
    await until(() => upload !== undefined);
    expect(await save.isDisabled()).toBe(true);
    await documents.getByLabel('Record a document').selectOption('');
    await papers.waitFor({ state: 'detached' });
    await upload?.abort();
    await page.getByText('its file was not uploaded: passport.pdf').waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByLabel('Copy of the document').setInputFiles({ name: 'smaller.pdf', mimeType: 'application/pdf', buffer: scan });
    await page.getByRole('button', { name: 'Upload the file again' }).click();
    await page.getByText('its file was not uploaded').waitFor({ state: 'detached' });
    await documents.getByRole('link', { name: 'smaller.pdf' }).waitFor();
    await documents.getByRole('button', { name: 'Add a file: Senior officer’s note' }).click();
    const later = { name: 'later.pdf', mimeType: 'application/pdf', buffer: Buffer.concat([scan, scan]) };
    await documents.getByLabel('Copy of the document').setInputFiles(later);
    expect(await barriers(page)).toEqual([]);
    await documents.getByRole('button', { name: 'Add a file', exact: true }).click();
    await documents.getByText(/^later\.pdf · [^·]+ · not scanned for viruses$/).waitFor();
    const [first, second] = (await mesh.get('sara.senior', `/api/returns/${caseRef}/files`)).body.items;
    const items = [
      { ...first, state: 'erased', name: null },
      { ...second, evidenceIds: [caseRef] },
    ];
    await page.route('**/files', (route) => route.fulfill({ json: { items, next: null } }));
    await page.reload();
    await documents.getByText(/^later\.pdf.*record retracted/).waitFor();
    await documents.getByText('Erased file').waitFor();
    expect(await documents.getByRole('link').allTextContents()).toEqual(['later.pdf']);
    await page.unroute('**/files');
    const { evidence } = (await mesh.get('sara.senior', `/api/returns/${caseRef}`)).body;
    expect(evidence).toContainEqual(expect.objectContaining({ kind: 'EV-34', basis: 'issued' }));
    expect(evidence).toContainEqual(expect.objectContaining({ kind: 'EV-28', validUntil: '2099-01-01' }));
  });

  // Last: three weeks go by.
  test('those outside the authority see whose case it is, its flight and papers, and take back their own mistakes', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    const path = `/returns/${caseRef}`;
    const post = async (to: string, body: object, by: DemoUserName = 'olga.officer') =>
      expect((await mesh.send(by, 'post', `/api${to}`, body, 1)).body).not.toHaveProperty('detail');
    const reasons = 'It was meant for the case of her cousin.';
    await post(`${path}/decision`, { outcome: 'approve', reasons });
    const day = dayFrom(mesh, 21);
    const leg = {
      ...{ from: 'VIE', fromCountry: 'AT', to: 'TIA', toCountry: 'AL', toRegion: 'AL-11', carrier: 'XX 124' },
      ...{ departsLocal: `${day}T18:00`, departsZone: 'UTC', arrivesLocal: `${day}T20:00`, arrivesZone: 'UTC' },
      contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
    };
    await post('/journeys', { legs: [leg], returns: [caseRef] });
    for (const user of ['rita.representative', 'konrad.counsellor'])
      await post(`${path}/access`, { userId: `${mesh.signInIssuer}|${user}`, role: user.split('.')[1] });

    const counsellor = await consoles.at('konrad.counsellor', `${path}/decision`);
    const tell = counsellor.getByRole('button', { name: saying('oversight:told') });
    await tell.click();
    const told = counsellor.getByRole('form', { name: 'Notification of the decision' });
    await told.getByLabel('In which language was it explained?').selectOption('Albanian');
    await told.getByLabel('They understood it').check();
    await told.getByRole('button', { name: 'Record the notification' }).click();
    await counsellor.getByText(saying('papers:told.not-begun')).waitFor();
    await openTab(counsellor, 'history');
    const untell = counsellor.getByRole('button', { name: 'Retract', exact: true });
    await untell.click();
    await counsellor.getByLabel('Describe what happened and why').fill(reasons);
    await untell.click();
    await untell.waitFor({ state: 'detached' });
    await openTab(counsellor, 'decision');
    await tell.waitFor();
    await counsellor.getByRole('heading', { name: saying('journey:step.booked') }).waitFor();
    expect(await counsellor.getByText('XX 124').count()).toBe(0);

    await post(`${path}/stop`, { reasons }, 'mona.monitor');
    const lawyer = await consoles.at('rita.representative', `${path}/decision`);
    const journey = lawyer.getByRole('region', { name: saying('journey:timeline') });
    await journey.getByRole('button').click();
    await journey.getByText('+1 555 0100').waitFor();
    await openTab(lawyer, 'tasks');
    await lawyer.getByLabel('Record a document').selectOption('EV-11');
    await lawyer.getByLabel('What is the document’s finding?').selectOption('favourable');
    await lawyer.getByLabel('I issued this document').check();
    await lawyer.getByLabel('Date on the document').fill(dayFrom(mesh, 0));
    await lawyer
      .locator('input[type=file]')
      .setInputFiles({ name: 'advice.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7\n'.padEnd(4_000)) });
    await lawyer.getByRole('button', { name: 'Save the document' }).click();
    await lawyer.getByLabel('Date on the document').waitFor({ state: 'detached' });
    await openTab(lawyer, 'documents');
    const papers = lawyer.getByRole('region', { name: 'Documents', exact: true });
    const scan = papers.getByRole('link', { name: 'advice.pdf' });
    expect(await lawyer.evaluate(async (href) => (await fetch(String(href))).status, await scan.getAttribute('href'))).toBe(200);
    // Of all the papers hers alone has a button.
    await papers.getByRole('button', { name: 'Retract' }).click();
    await papers.getByLabel('Why is this document being retracted?').fill(reasons);
    expect(await barriers(lawyer)).toEqual([]);
    await papers.getByRole('button', { name: 'Retract' }).click();
    await scan.waitFor({ state: 'detached' });

    const monitor = await consoles.at('mona.monitor', `${path}/decision`);
    await monitor.getByText('Return Authority North', { exact: true }).waitFor();
    await monitor.getByText('XX 124').waitFor();
    expect(await monitor.getByText(saying('journey:receiver')).count()).toBe(0);
    await openTab(monitor, 'overview');
    for (const grounds of ['The family has been threatened again.', 'The shelter has closed since the review.']) {
      await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
      await monitor.getByLabel('Grounds (do not enter names)').fill(grounds);
      await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
      await monitor.getByText(saying('oversight:object.done')).waitFor();
    }
    await monitor.getByRole('button', { name: 'Retract the objection' }).nth(1).waitFor();
    await show(monitor, '/suspensions');
    await monitor.getByRole('button', { name: 'Order a moratorium' }).click();
    const offered = await monitor.getByLabel('Authority concerned').getAttribute('list');
    expect(await monitor.locator(`#${String(offered)} [value=authority-north]`).textContent()).toBe('Return Authority North');
  }, 300_000);

  test('one paper for several cases says whom it concerns, whose it is and until when, and waits until a change is read', async () => {
    const { mesh } = consoles;
    const body = baselineCase(mesh) as { persons: object[] };
    const alone = await registered(mesh, baselineCase(mesh));
    const two = await registered(mesh, {
      ...body,
      persons: [...body.persons, { role: 'accompanying', relation: 'sibling', ageBand: '21-29' }],
    });
    const elsewhere = await registered(mesh, baselineCase(mesh, { facts: { destinationCountry: 'GH', destinationRegion: 'GH-AA' } }));
    const page = await consoles.at('olga.officer', '/returns');
    await page.getByRole('button', { name: 'Select several' }).click();
    await page.getByLabel('Show', { exact: true }).selectOption('all');
    const boxOf = (caseRef: string) => page.getByLabel(`Select case ${caseNumberOf(caseRef)}`);
    for (const caseRef of [alone, two, elsewhere]) await inLongList(boxOf(caseRef), 'check');
    await page.getByRole('combobox', { name: 'Action for the selected cases' }).selectOption('document');
    const kind = page.getByLabel('Document type');
    await page.getByText(saying('bulk:one-destination')).waitFor();
    await inLongList(boxOf(elsewhere), 'click');
    await kind.selectOption('EV-22');
    expect(await kind.locator('[value=EV-12], [value=EV-35]').count()).toBe(0);
    await page.getByLabel('What is the document’s finding?').selectOption('favourable');
    await page.getByLabel('Who issued it?').selectOption('partner');
    const [partnerId] = await page.getByLabel('Partner in the directory').selectOption({ index: 1 });
    await page.getByLabel('Date on the document').fill(dayFrom(mesh, 0));
    await page.getByLabel(saying('case:evidence.document')).fill('Folder 12');
    const validUntil = dayFrom(mesh, 22);
    await page.getByLabel(saying('facts:valid-until')).fill(validUntil);
    const persons = await page
      .getByRole('group', { name: caseNumberOf(two) })
      .locator('select:invalid')
      .selectOption('Principal returnee');
    await mesh.send('olga.officer', 'patch', `/api/returns/${two}`, { facts: { threatsReceived: 'yes' } }, 1);
    // The first is recorded, and its answer is lost.
    await page.route(`**/${alone}/evidence`, (route) => route.fetch().then(() => route.abort()), { times: 1 });
    const attach = page.getByRole('button', { name: 'Attach the document' });
    await attach.click();
    const read = page.getByRole('button', { name: saying('case:changed.read'), disabled: false });
    await read.waitFor();
    expect(await barriers(page)).toEqual([]);
    await read.click();
    // Both are recorded and the file is refused: nothing but the file can be changed.
    const file = page.getByLabel('Copy of the document');
    await file.setInputFiles({ name: 'plan.pdf', mimeType: 'application/pdf', buffer: Buffer.from('no scan'.repeat(99)) });
    await attach.click();
    await page.getByText(new RegExp(`${caseNumberOf(two)}.*the file was rejected`)).waitFor();
    const fields = [kind, page.getByRole('group', { name: caseNumberOf(two) }).locator('select'), file];
    expect(await Promise.all(fields.map((field) => field.isDisabled()))).toEqual([true, true, false]);
    await file.setInputFiles({ name: 'plan.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7\n'.padEnd(4_000)) });
    await attach.click();
    await page.getByRole('button', { name: 'Select several' }).waitFor();
    expect((await mesh.get('olga.officer', `/api/returns/${alone}`)).body.revision).toBe(2);
    const { evidence } = (await mesh.get('olga.officer', `/api/returns/${two}`)).body;
    expect(evidence).toContainEqual(expect.objectContaining({ kind: 'EV-22', persons, validUntil }));
    expect(await mesh.rows('intake', `SELECT FROM evidence WHERE kind = 'EV-22' AND issuer_partner_id = $1`, [partnerId])).toHaveLength(2);
  });

  test('a family is put on one journey, and its departure is recorded after the plane has landed', async () => {
    const { mesh } = consoles;
    const act = async (caseRef: string, what: string, body: object, by: 'olga.officer' | 'sara.senior' = 'olga.officer') =>
      expect((await mesh.send(by, 'post', `/api/returns/${caseRef}/${what}`, body, 1)).body).toHaveProperty('state');
    const reasons = 'We looked at the whole file again and it holds.';
    const family = [await ready(mesh), await ready(mesh), await ready(mesh)] as const;
    const [hers, sister, aunt] = family;
    const brother = await registered(mesh, baselineCase(mesh));
    for (const other of [sister, aunt, brother]) await act(hers, 'family', { with: other, reasons });
    await mesh.get('oskar.officer', '/api/returns');
    await act(brother, 'hand-over', { to: 'authority-south', reasons }, 'sara.senior');
    for (const caseRef of family) {
      await act(caseRef, 'decision', { outcome: 'approve', reasons });
      await act(caseRef, 'notified', { told: ['person'], language: 'sq', understood: true, copyHandedOver: true });
    }
    const day = dayFrom(mesh, 21);
    const page = await consoles.at('olga.officer', `/returns/${hers}/decision`);
    const journey = page.getByRole('region', { name: saying('journey:timeline') });
    await journey.getByText(/another authority holds one member’s case/).waitFor();
    await journey.getByLabel(caseNumberOf(sister)).check();
    const leg = { From: 'Vienna', To: 'Tirana', 'Flight or carrier': 'XX 123' };
    for (const [name, value] of Object.entries(leg)) await journey.getByRole('textbox', { name, exact: true }).fill(value);
    await journey.getByLabel('Country of departure').selectOption('AT');
    await journey.getByLabel('Time zone of departure').selectOption('Europe/Vienna');
    await journey.getByLabel('Departure (local time)').fill(`${day}T06:00`);
    await journey.getByLabel('Arrival (local time)').fill(`${day}T08:00`);
    await journey.getByRole('button', { name: 'Plan the journey' }).click();
    await journey.getByRole('link', { name: caseNumberOf(sister) }).waitFor();
    const add = journey.getByRole('button', { name: 'Add family to this journey' });
    await add.click();
    await journey.getByRole('checkbox').check();
    await journey.getByText(saying('journey:take-along.means')).waitFor();
    expect(await barriers(page)).toEqual([]);
    await add.click();
    await journey.getByRole('link', { name: caseNumberOf(aunt) }).waitFor();
    expect(await journey.getByText('Record the past departure').count()).toBe(0);

    for (const caseRef of family) await act(caseRef, 'separation', { reasons, guardianHeard: 'Nobody is a child.' }, 'sara.senior');
    await consoles.leaveAll();
    await mesh.advance({ minutes: (Date.parse(`${day}T02:00:00Z`) - mesh.clock.now().getTime()) / 60_000 });
    for (const caseRef of family)
      for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
        await act(caseRef, 'rechecks', { kind, outcome: 'holds' });
    // In the air, in summer and in winter.
    await mesh.advance({ minutes: 210 });
    const gate = await consoles.at('olga.officer', '/returns');
    await gate.clock.setSystemTime(mesh.clock.now());
    await show(gate, `/returns/${aunt}/decision`);
    await gate.getByLabel('When did the person leave?').waitFor();
    const now = gate.getByRole('button', { name: saying('journey:depart') });
    expect(await now.count()).toBe(0);
    await gate.getByLabel(saying('journey:delayed')).check();
    await now.waitFor();
    await consoles.leaveAll();
    await mesh.advance({ minutes: 150 });
    const desk = await consoles.at('olga.officer', '/returns');
    await desk.clock.setSystemTime(mesh.clock.now());
    await show(desk, `/returns/${hers}/decision`);
    const earlier = desk.getByRole('group', { name: 'Has the person already left on this journey?' });
    const leftAt = async (hour: string): Promise<void> => {
      await earlier.getByLabel('When did the person leave?').fill(`${day}T${hour}`);
      await earlier.getByRole('button').click();
    };
    await leftAt('08:15');
    await earlier.getByText('This time does not match the planned journey.').waitFor();
    expect(await desk.getByText(saying('journey:nothing-left')).count()).toBe(0);
    expect(await barriers(desk)).toEqual([]);
    await earlier.getByText(saying('journey:earlier.outside')).waitFor();
    await leftAt('06:00');
    await inState(mesh, hers, 'departed');

    await show(desk, '/returns');
    await desk.getByRole('button', { name: 'Select several' }).click();
    await inLongList(desk.getByLabel(`Select case ${caseNumberOf(sister)}`), 'check');
    await desk.getByRole('combobox', { name: 'Action for the selected cases' }).selectOption('depart');
    const leavingNow = desk.getByLabel('They are leaving right now');
    expect(await desk.getByLabel('When did they leave?').getAttribute('required')).not.toBeNull();
    await leavingNow.check();
    await desk.getByRole('button', { name: 'Record the departures' }).click();
    await desk.getByText('This time does not match the planned journey.').waitFor();
    await leavingNow.uncheck();
    await desk.getByLabel('When did they leave?').fill(`${day}T06:00`);
    expect(await desk.locator('select:invalid').count()).toBe(1);
    await desk.getByLabel('Time zone of departure').selectOption('Europe/Vienna');
    await desk.getByRole('button', { name: 'Record the departures' }).click();
    await inState(mesh, sister, 'departed');
    const hours = `SELECT DISTINCT to_char(departed_at AT TIME ZONE 'Europe/Vienna', 'HH24:MI') AS hour FROM departure WHERE NOT outside`;
    expect(await mesh.rows('intake', hours)).toEqual([{ hour: '06:00' }]);

    const later = {
      ...{ from: 'VIE', fromCountry: 'AT', to: 'TIA', toCountry: 'AL', toRegion: 'AL-11', carrier: 'XX 124' },
      ...{ departsLocal: `${day}T18:00`, departsZone: 'UTC', arrivesLocal: `${day}T20:00`, arrivesZone: 'UTC' },
      contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
    };
    expect((await mesh.send('olga.officer', 'post', '/api/journeys', { legs: [later], returns: [aunt] })).body).toHaveProperty('journeyId');
    await show(desk, `/returns/${aunt}/decision`);
    await desk.getByText('More than one journey is planned').waitFor();
    expect(await earlier.count()).toBe(0);

    // A revision abroad is reviewed too, and a court still reads first what she left on.
    const { revision } = (await mesh.get('olga.officer', `/api/returns/${hers}`)).body;
    await mesh.send('olga.officer', 'patch', `/api/returns/${hers}`, { facts: { threatsReceived: 'yes' } }, revision);
    await show(desk, `/returns/${hers}/report`);
    await desk.getByRole('region', { name: 'Safeguards at departure' }).getByText('SG-01').first().waitFor();
    await desk.getByText(saying('case:safeguards.since-departure')).waitFor();
  }, 300_000);
});
