import { caseNumberOf } from '@safeguard/contracts';
import { randomUUID } from 'node:crypto';
import { localeOf } from '../../apps/gateway/src/page/gateway-page.js';
import { PAGE_POLICY } from '../../apps/gateway/src/page/show-page.service.js';
import { choicePage } from '../../apps/gateway/src/sign-in/sign-in-pages.js';
import type { DemoUserName } from '@safeguard/identity';
import { Browser, SoftwareAuthenticator, until } from '@safeguard/testing';
import type { Page, Route } from 'playwright-core';
import { baselineCase, dayFrom, waitForState, createReadyCase, registerCase } from '../e2e/cases.js';
import { join } from '../e2e/invitations.js';
import { accessibilityViolations, ConsoleInBrowser, show } from './browser.js';
import { choose, inLongList, textOf } from './interactions.js';
import { checkStep, expectNoPageDefects, DISPLAY_MODES } from './page-checks.js';
import { pagesWithoutAccount } from './without-account.js';
import { chooseAction, chooseInRow, openSafeguard, openTab } from './case-tabs.js';
import { chooseListTool, queueLink, selectionEnded } from './worklist-steps.js';

describe('accounts, access and collaboration in the console', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
  beforeEach(() => consoles.navigateAway());

  test('pages for users without an account are accessible in light mode, and in dark mode in Arabic on a phone', async () => {
    const pages = await pagesWithoutAccount(consoles.system);
    const headerColour = (page: Page) => page.getByRole('banner').evaluate((header) => getComputedStyle(header).backgroundColor);
    const signedIn = await consoles.signIn('fiona.responder', '/refer');
    const consoleColour = await headerColour(signedIn);
    await signedIn.context().close();
    for (const [what, address] of Object.entries(pages))
      for (const displayMode of DISPLAY_MODES) {
        const page = await consoles.visit(address, displayMode);
        await page.evaluate("document.querySelectorAll('details').forEach((each) => (each.open = true))");
        await expectNoPageDefects(page, what, JSON.stringify(displayMode));
        const isDark = displayMode.scheme === 'dark';
        expect(await page.evaluate('getComputedStyle(document.body).backgroundColor')).toBe(
          isDark ? 'rgb(36, 36, 36)' : 'rgb(255, 255, 255)',
        );
        if (what === 'sign-in') expect(await headerColour(page)).toBe(consoleColour);
        await page.context().close();
      }
    // Submits the form like a browser that does not check required fields.
    for (const displayMode of DISPLAY_MODES) {
      const page = await consoles.visit(pages['evidence by link']!, displayMode);
      await page.evaluate("document.querySelector('form').submit()");
      await page.getByRole('alert').waitFor();
      await expectNoPageDefects(page, 'evidence with mistakes', JSON.stringify(displayMode));
      await page.context().close();
    }
    // This system has a single issuer, so the test serves the gateway's issuer selection page itself.
    const page = await consoles.visit('/auth/issuers', DISPLAY_MODES[1]);
    const choices = ['North', 'South'].map((label) => ({ id: label, label }));
    const body = choicePage(localeOf({ headers: { 'accept-language': 'ar' } }), choices, '/');
    await page.route('**/auth/sign-in', (route) =>
      route.fulfill({ contentType: 'text/html', headers: { 'content-security-policy': PAGE_POLICY }, body }),
    );
    await page.goto(new URL('/auth/sign-in', consoles.system.address).href);
    await expectNoPageDefects(page, 'choice of issuer', 'dark');
  });

  test('an officer sees the open evidence links, and revokes one sent to the wrong address', async () => {
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system, { without: ['EV-17'] }));
    const dueOn = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10);
    const wanted = { kinds: ['EV-17'], issuerRole: 'physician', email: 'ada@practice.example', language: 'en', dueOn };
    expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/evidence-requests`, wanted)).status).toBe(201);
    const [sent = ''] = /https?:\/\/\S+/.exec(await system.mail.textTo('ada@practice.example')) ?? [];
    const link = new URL(new URL(sent).pathname, system.address);
    expect((await fetch(link)).status).toBe(200);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/documents`);
    const documents = page.getByRole('region', { name: 'Documents' });
    await documents.getByText(/^Requested on .* waiting$/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await documents.getByRole('button', { name: /^Revoke the link: Fitness-to-travel certificate/ }).click();
    await documents.getByText(/^Requested on .* link revoked$/).waitFor();
    expect((await fetch(link)).ok).toBe(false);
  });

  test('a user who lost a phone ends all sessions from any other device', async () => {
    const lost = await consoles.signIn('omar.officer');
    await lost.getByRole('banner').getByRole('button').last().click();
    // The lost device learns that its session has ended only after it tries to sign out everywhere too.
    const tried = lost.waitForRequest('**/auth/sign-out-everywhere', { timeout: 0 });
    await lost.route('**/auth/me', (route) => tried.then(() => route.continue()));
    const caseRef = await registerCase(consoles.system, baselineCase(consoles.system));
    const page = await consoles.signIn('omar.officer', `/returns/${caseRef}`);
    const beside = await page.context().newPage();
    await beside.goto(page.url());
    await beside.getByRole('heading', { level: 1 }).waitFor();
    await chooseAction(page, 'file-number');
    await page.getByLabel('Your case system').fill('Register North');
    await page.getByRole('banner').getByRole('button').last().click();
    await page.getByLabel('Language', { exact: true }).selectOption('fr');
    // The user is warned once about unsaved data and not prompted again. No case data remains for the next user.
    const questions: string[] = [];
    page.on('dialog', (dialog) => questions.push(dialog.type()));
    const everywhere = page.getByRole('button', { name: textOf('app:session.sign-out-everywhere', 'fr') });
    await everywhere.click();
    await page.getByText(textOf('app:session.typed', 'fr')).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await everywhere.click();
    await everywhere.waitFor({ state: 'detached' });
    await page.goto(consoles.system.address);
    // The display settings are kept.
    await page.getByRole('link', { name: textOf('app:session.sign-in', 'fr') }).waitFor();
    expect(questions).toEqual([]);
    await beside
      .getByRole('main')
      .getByRole('link', { name: textOf('app:session.sign-in', 'fr') })
      .waitFor();
    // The other device shows only the notice, even when printing or offline.
    const displayMode = "document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))";
    await lost.getByRole('button', { name: 'Sign out on all devices' }).click();
    await lost.getByText('Your session has ended').waitFor();
    await lost.getByText('Your other devices may still be signed in.').waitFor();
    await lost.route('**/auth/me', (route) => route.abort());
    const failed = () =>
      Promise.all([lost.waitForEvent('requestfailed', (request) => request.url().endsWith('/auth/me')), lost.evaluate(displayMode)]);
    for (const media of ['print', 'screen'] as const) {
      await failed();
      await lost.emulateMedia({ media });
      expect((await lost.locator('body').innerText()).trim()).toBe((await lost.getByRole('dialog').innerText()).trim());
    }
    await lost.unroute('**/auth/me');
    await lost.reload();
    // The issuer still has a session for the user there, but lets a colleague sign in instead.
    await lost.getByRole('link', { name: 'Sign in' }).click();
    await lost.locator('[value="olga.officer"]').click();
    await lost.getByRole('banner').getByText('Olga Officer').waitFor();
  });

  test('a coordinator invites a colleague on a phone, and deactivates the account when the colleague leaves', async () => {
    const { system } = consoles;
    const page = await consoles.at('carla.coordinator', '/people', { width: 360 });
    await page.getByLabel('Name, if known').fill('Nora Newcomer');
    await page.getByLabel('Recipient’s e-mail address').fill('nora@harbour.example');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Invite' }).click();
    await page.getByText(/Harbour.* · Partner caseworker/).waitFor();
    await page.getByText('Nora Newcomer · nora@harbour.example').waitFor();
    await join(system, { mail: 'nora@harbour.example', name: 'Nora Newcomer' }, new Browser(), new SoftwareAuthenticator());

    await page.reload();
    await page.getByRole('button', { name: 'Deactivate the account: Nora Newcomer' }).click();
    await page.getByText('Nora Newcomer will no longer be able to sign in').waitFor();
    await page.getByText(/This is the last active account with this role at .*Harbour/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Yes, continue' }).click();
    await page.getByText(/^Deactivated /).waitFor();
  });

  test('a senior officer finds a case by its external number, and transfers it to another authority of this installation', async () => {
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system));
    expect((await system.get('oskar.officer', `/api/returns/${caseRef}`)).status).toBe(404);
    const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
    /** A cancelled form must be removed. If it were only hidden, it would block every other form of the case. */
    const cancels = async (open: string, field: string): Promise<void> => {
      await chooseAction(page, open);
      await page.getByLabel(field).fill('Not meant for this case');
      await page.getByRole('button', { name: 'Cancel' }).click();
      await chooseAction(page, open);
      expect(await page.getByLabel(field).inputValue()).toBe('');
    };
    await cancels('file-number', 'Your case system');
    await page.getByLabel('Your case system').fill('Register North');
    await page.getByRole('textbox', { name: /^File number/ }).fill('2027/114');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Add a file number' }).click();
    await page.getByText('Register North: 2027/114').waitFor();
    await page.getByRole('button', { name: 'Remove: 2027/114' }).click();
    await page.getByText('Register North: 2027/114').waitFor({ state: 'detached' });

    await cancels('hand-over', 'Reason for the transfer');
    await page.getByLabel('Receiving authority', { exact: true }).selectOption('authority-south');
    await page.getByLabel('Reason for the transfer').fill('She moved, and her counsellor works with them.');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Transfer the case to another authority' }).click();
    await page.getByText('Case transferred to Authority south').waitFor();
    expect((await system.get('oskar.officer', `/api/returns/${caseRef}`)).status).toBe(200);
  });

  test('a senior officer reassigns a leaver’s cases and sees which notes are not transferred; the new authority takes over', async () => {
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system));
    for (const user of ['omar.officer', 'oskar.officer'] as const) await system.get(user, '/api/returns?limit=1');
    const officer = system.userIdOf('omar.officer');
    await system.send('sara.senior', 'put', `/api/returns/${caseRef}/assignment`, { officer }, 1);
    await system.send('olga.officer', 'post', `/api/returns/${caseRef}/notes`, { kind: 'call', text: 'Asked our legal unit.' });
    await system.send('sara.senior', 'post', '/api/returns/leavers', { officer });

    const sara = await consoles.at('sara.senior', '/returns', { width: 360 });
    const leaver = sara.getByRole('note').filter({ hasText: 'has left. Open cases:' });
    await leaver.getByLabel('Who takes over their open cases').selectOption(system.userIdOf('olga.officer'));
    await checkStep(sara, 'leaver');
    await leaver.getByRole('button', { name: 'Reassign the cases' }).click();
    await leaver.waitFor({ state: 'detached' });

    await sara.goto(`${system.address}/returns/${caseRef}`);
    const transfer = sara.getByRole('button', { name: 'Transfer the case to another authority' });
    await chooseAction(sara, 'hand-over');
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
    expect((await system.get('oskar.officer', `/api/returns/${caseRef}`)).status).toBe(404);
    await sara.unroute('**/notes');
    await transfer.click();
    await sara.getByText('Case transferred to Authority south').waitFor();

    const oskar = await consoles.at('oskar.officer', `/returns/${caseRef}`);
    const take = oskar.getByRole('button', { name: 'Take this case' });
    await take.click();
    await take.waitFor({ state: 'detached' });
    await oskar.goto(`${system.address}/returns/${caseRef}/history`);
    await oskar.getByText('Call only after six.').first().waitFor();
  });

  test("a senior officer sets the order of the duty contacts and the authority's working hours", async () => {
    const { system } = consoles;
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
    await page.goBack();
    await page.getByRole('link', { name: 'Holidays and working days' }).click();
    await page.getByLabel('Another holiday').fill('2027-05-01');
    await page.getByRole('button', { name: 'Add the day' }).click();
    expect(await accessibilityViolations(page)).toEqual([]);
    const ofColleague = { timeZone: 'UTC', weekend: [6, 7], holidays: ['2027-01-06'] };
    await system.send('sara.senior', 'post', '/api/subscriptions/working-days', ofColleague);
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('button', { name: /^Remove: .*Jan/ }).waitFor();
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText('Saved.', { exact: true }).waitFor();
    await page.goBack();
    await page.getByRole('link', { name: 'Duty contacts' }).click();
    await page.getByText('desk@north.example · By e-mail').waitFor();
    const [duty, work] = await Promise.all(
      ['duty', 'working-days'].map((path) => system.get('omar.officer', `/api/subscriptions/${path}`)),
    );
    expect(duty!.body.items[0].contacts.map(({ address }: { address: string }) => address)).toEqual([
      'night@north.example',
      'desk@north.example',
    ]);
    expect(work!.body.holidays).toEqual(['2027-01-06', '2027-05-01']);
    const officer = await consoles.at('olga.officer', '/alerts/duty');
    await officer.getByText('desk@north.example · By e-mail').waitFor();
    expect(await officer.getByRole('button', { name: /^(Remove|Add to the list)/ }).count()).toBe(0);
    // A contact that a colleague added in the meantime is shown, not removed.
    const contacts = [...duty!.body.items[0].contacts, { channel: 'email', address: 'weekend@north.example' }];
    await system.send('sara.senior', 'post', '/api/subscriptions/duty', { role: 'authority-head', contacts });
    await page.getByRole('button', { name: 'Remove: desk@north.example' }).click();
    await page.getByText('weekend@north.example · By e-mail').waitFor();
    await page.getByText('This record has changed since you opened it').waitFor();
    // An officer has left the authority.
    await system.send('omar.officer', 'post', '/api/subscriptions', { channel: 'email', address: 'omar@home.example' });
    await page.reload();
    const leaver = { name: /^End their alerts: .*omar@home/ };
    await page.getByRole('button', leaver).click();
    await page.getByRole('group', leaver).getByRole('button').first().click();
    await page.getByText('omar@home.example').waitFor({ state: 'detached' });
  });

  test("a colleague's concurrent change to a draft is shown before saving, and is kept", async () => {
    const { system } = consoles;
    const { caseRef } = (await system.send('olga.officer', 'post', '/api/returns', { draft: true })).body as { caseRef: string };
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await page.getByLabel(textOf('officer:register.given')).fill('Ada');
    const facts = { destinationCountry: 'AL', threatsReceived: 'yes' };
    // The colleague saves while the request is on its way. A live update would merge an earlier change without a refusal.
    await page.route(
      (url) => url.pathname.endsWith('/draft'),
      async (route) => {
        const { search } = new URL(route.request().url());
        await system.send('omar.officer', 'put', `/api/returns/${caseRef}/draft${search}`, { facts });
        await route.continue();
      },
      { times: 1 },
    );
    const keep = page.getByRole('button', { name: 'Save as draft' });
    await keep.click();
    await page.getByText('This record has changed since you opened it').waitFor();
    await keep.click();
    await keep.waitFor({ state: 'detached' });
    const { draft } = (await system.get('olga.officer', `/api/returns/${caseRef}`)).body;
    expect(draft).toMatchObject({ facts, persons: [{ identity: { names: [{ given: 'Ada' }] } }] });
  });

  test("a calendar feed shows a user's deadlines until the user revokes its address", async () => {
    const page = await consoles.at('mona.monitor', '/alerts/settings');
    await page.getByRole('button', { name: 'Create a new address' }).click();
    const address = await page.getByLabel('Copy this address into your calendar').inputValue();
    expect(await accessibilityViolations(page)).toEqual([]);
    const read = () => fetch(new URL(new URL(address).pathname, consoles.system.address));
    expect(await (await read()).text()).toContain('BEGIN:VCALENDAR');
    await page.getByRole('button', { name: 'Revoke my address' }).click();
    await page.getByText('Your calendar address has been revoked.').waitFor();
    expect((await read()).status).toBe(404);
  });

  test("a coordinator adds and removes a service on a phone, and an operator sets the partner's languages", async () => {
    const { system } = consoles;
    const page = await consoles.at('carla.coordinator', '/places', { width: 360 });
    const offers = page.getByRole('region', { name: 'Services offered' });
    await offers.getByLabel('Service type').selectOption({ label: 'Debt advice' });
    await offers.getByLabel('Usual daily capacity').fill('37');
    await offers.getByRole('button', { name: 'Add the service' }).click();
    await offers.getByText('Saved.', { exact: true }).waitFor();
    await offers.getByRole('button', { name: /^Show all/ }).click();
    const offered = offers.getByRole('listitem').filter({ hasText: '37 a day' });
    expect(await accessibilityViolations(page)).toEqual([]);
    await offered.getByRole('button', { name: /^Pause this service: Debt advice/ }).click();
    await offered.getByText(/paused/).waitFor();

    const own = async () =>
      (await system.get('carla.coordinator', '/api/partners')).body.items[0] as { partnerId: string; languages: string[] };
    const operator = await consoles.at('otto.operator', `/partners/${(await own()).partnerId}`);
    const spoken = operator.getByRole('form', { name: 'Languages spoken' });
    await choose(spoken.getByRole('combobox'), 'Swahili');
    expect(await accessibilityViolations(operator)).toEqual([]);
    await spoken.getByRole('button', { name: 'Save' }).click();
    await until(async () => (await own()).languages.includes('sw'));
  });

  test('an operator imports partners, moves a site and links two accounts, and the partner declares its interests', async () => {
    const { system } = consoles;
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
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Preview the file' }).click();
    await page.getByText(/^New: 1\. .* Rejected: 1\.$/).waitFor();
    await page.getByRole('region', { name: 'Rejected' }).getByText('The format is not valid.').waitFor();
    await page
      .getByRole('region', { name: 'Skipped' })
      .getByText('No service region or country is given. Add the site manually.')
      .waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Apply the import' }).click();
    await page.getByRole('link', { name: 'Vet the new partners' }).click();

    await page.getByRole('region', { name: 'The annual declaration is missing' }).getByRole('link', { name: 'Lantern' }).click();
    await page.getByRole('button', { name: 'Change: House' }).click();
    const moved = page.getByRole('form', { name: 'Save the site: House' });
    await choose(moved.getByRole('combobox', { name: 'Regions served from this site' }), 'Durrës', 'Durr');
    await choose(moved.getByRole('combobox', { name: 'Reception districts' }), 'Tiranë', 'Tiran');
    expect(await accessibilityViolations(page)).toEqual([]);
    await moved.getByRole('checkbox', { name: 'The site has moved to another address' }).check();
    await moved.getByRole('button', { name: 'Save the site' }).click();
    await page.getByText('Reception districts: Tiranë').waitFor();
    expect(await system.rows('reintegration-partner', `SELECT FROM audit_entry WHERE detail ? 'moved'`)).toHaveLength(1);
    // A form filled in before a colleague moved the site again does not restore the old district.
    await page.getByRole('button', { name: 'Change: House' }).click();
    await moved.getByRole('checkbox', { name: 'The site has moved to another address' }).check();
    const path = `/api/partners/${String(page.url().split('/').at(-1))}`;
    const { places, version } = (await system.get('otto.operator', path)).body;
    expect(
      (await system.send('otto.operator', 'patch', path, { places: [{ ...places[0], premises: ['AL-02'] }] }, version as number)).status,
    ).toBe(200);
    await moved.getByRole('button', { name: 'Save the site' }).click();
    await moved.getByText(textOf('directory:place-outdated')).waitFor();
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
    expect(await accessibilityViolations(page)).toEqual([]);

    const phone = await consoles.at('carla.coordinator', '/places', { width: 360 });
    const interests = phone.getByRole('region', { name: 'Conflicts of interest' });
    await interests.getByLabel('Is paid per person').check();
    expect(await accessibilityViolations(phone)).toEqual([]);
    await interests.getByLabel('Is paid per person').uncheck();
    await interests.getByRole('button', { name: 'Declare that nothing applies' }).click();
    await interests.getByText('Your declaration is recorded.').waitFor();
    expect((await system.get('carla.coordinator', '/api/partners')).body.items[0].conflicts).toEqual([]);
  });

  test('a user adds and removes a webhook, whose secret is shown only once', async () => {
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
    expect(await accessibilityViolations(page)).toEqual([]);
    await system.getByRole('button', { name: /^Remove the webhook/ }).click();
    await system.getByRole('button', { name: 'Yes, continue' }).click();
    await system.waitFor({ state: 'detached' });
  });

  test('single-key shortcuts navigate the list and the case in any keyboard layout, and are ignored while typing', async () => {
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system, { without: ['EV-17'] }));
    await waitForState(system, caseRef, 'blocked'); // Otherwise the officer's worklist is empty.
    const page = await consoles.at('olga.officer', '/returns');
    await page.locator('main tbody a').first().waitFor();
    await page.keyboard.press('f');
    await page.keyboard.type('jk?');
    expect(await page.getByRole('searchbox').inputValue()).toBe('jk?');
    await page.getByRole('searchbox').fill('');
    await page.getByRole('heading', { level: 1 }).focus();
    await page.locator('main tbody a').first().waitFor();
    await page.keyboard.press('j');
    expect(await page.locator('main tbody a').first().and(page.locator(':focus')).count()).toBe(1);

    await show(page, `/returns/${caseRef}`);
    // Presses the same physical key on a Cyrillic layout.
    await page.evaluate(`document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'в', code: 'KeyD', bubbles: true }))`);
    await page.waitForURL('**/decision');
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).getByText('Back to the list').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('switch', { name: 'Enable single-key shortcuts' }).uncheck();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.keyboard.press('t');
    expect(page.url()).toMatch(/decision$/);
  });

  test('a list reports that its next page failed to load, and retries only on request', async () => {
    await registerCase(consoles.system, baselineCase(consoles.system));
    const page = await consoles.at('olga.officer', '/alerts');
    let asked = 0;
    await page.route(/\/api\/returns\?/, async (route) => {
      asked += 1;
      const response = await route.fetch();
      const body = (await response.json()) as object;
      await route.fulfill({ response, json: response.ok() ? { ...body, next: 'from nowhere' } : body });
    });
    await show(page, '/returns');
    await queueLink(page, 'all').click();
    const again = page.getByRole('alert').getByRole('button', { name: 'Try again' });
    await again.waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    const before = asked;
    await page.waitForTimeout(500);
    expect(asked).toBe(before);
    await again.click();
    await until(() => Promise.resolve(asked > before || undefined));
    await page.unrouteAll({ behavior: 'wait' });
  });

  test('a senior officer records a senior note directly, and sets the expiry date of evidence', async () => {
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system, { facts: { threatsReceived: 'yes', traffickersCanLocate: 'yes' } }));
    await waitForState(system, caseRef, 'blocked');
    const today = dayFrom(system, 0);
    const page = await consoles.at('sara.senior', `/returns/${caseRef}/review`);
    await openSafeguard(page, /^Senior review and case conference \(high risk/);
    // The safeguard's explanation includes the destination indicators, with their publisher and period.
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
    const evidenceForm = documents.getByRole('form').first();
    await evidenceForm.getByLabel('What is the document’s finding?').selectOption('favourable');
    await evidenceForm.getByLabel('Date on the document').fill(today);
    await evidenceForm.getByLabel('Valid until').fill(dayFrom(system, 900));
    const scan = Buffer.from(`%PDF-1.4\n${'scanned '.repeat(40)}\n%%EOF`);
    await evidenceForm
      .getByLabel('Copy of the document')
      .setInputFiles({ name: 'passport.pdf', mimeType: 'application/pdf', buffer: scan });
    expect(await accessibilityViolations(page)).toEqual([]);
    // The upload is slow, and fails after its form has closed.
    let upload: Route | undefined;
    await page.route('**/files?evidence=*', (route) => (upload === undefined ? void (upload = route) : route.continue()));
    const save = evidenceForm.getByRole('button', { name: 'Save the document' });
    await save.click();
    await until(() => upload !== undefined);
    expect(await save.isDisabled()).toBe(true);
    await documents.getByLabel('Record a document').selectOption('');
    await evidenceForm.waitFor({ state: 'detached' });
    await upload?.abort();
    await page.getByText('its file was not uploaded: passport.pdf').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByLabel('Copy of the document').setInputFiles({ name: 'smaller.pdf', mimeType: 'application/pdf', buffer: scan });
    await page.getByRole('button', { name: 'Upload the file again' }).click();
    await page.getByText('its file was not uploaded').waitFor({ state: 'detached' });
    await documents.getByRole('link', { name: 'smaller.pdf' }).waitFor();
    await chooseInRow(documents.getByRole('listitem').filter({ hasText: 'Senior officer’s note' }), 'Add a file');
    const later = { name: 'later.pdf', mimeType: 'application/pdf', buffer: Buffer.concat([scan, scan]) };
    await documents.getByLabel('Copy of the document').setInputFiles(later);
    expect(await accessibilityViolations(page)).toEqual([]);
    await documents.getByRole('button', { name: 'Add a file', exact: true }).click();
    await documents.getByText(/^later\.pdf · [^·]+ · not scanned for viruses$/).waitFor();
    const [first, second] = (await system.get('sara.senior', `/api/returns/${caseRef}/files`)).body.items;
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
    const { evidence } = (await system.get('sara.senior', `/api/returns/${caseRef}`)).body;
    expect(evidence).toContainEqual(expect.objectContaining({ kind: 'EV-34', basis: 'issued' }));
    expect(evidence).toContainEqual(expect.objectContaining({ kind: 'EV-28', validUntil: dayFrom(system, 900) }));
  });

  // This test runs last, because it advances the clock by three weeks.
  test("external users see a case's authority, flight and evidence, and retract their own mistakes", async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    const path = `/returns/${caseRef}`;
    const post = async (to: string, body: object, by: DemoUserName = 'olga.officer') =>
      expect((await system.send(by, 'post', `/api${to}`, body, 1)).body).not.toHaveProperty('detail');
    const reasons = 'It was meant for the case of her cousin.';
    await post(`${path}/decision`, { outcome: 'approve', reasons });
    const day = dayFrom(system, 21);
    const leg = {
      ...{ from: 'VIE', fromCountry: 'AT', to: 'TIA', toCountry: 'AL', toRegion: 'AL-11', carrier: 'XX 124' },
      ...{ departsLocal: `${day}T18:00`, departsZone: 'UTC', arrivesLocal: `${day}T20:00`, arrivesZone: 'UTC' },
      contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
    };
    await post('/journeys', { legs: [leg], returns: [caseRef] });
    for (const user of ['rita.representative', 'konrad.counsellor'])
      await post(`${path}/access`, { userId: `${system.signInIssuer}|${user}`, role: user.split('.')[1] });

    const counsellor = await consoles.at('konrad.counsellor', `${path}/decision`);
    const notifyButton = counsellor.getByRole('button', { name: textOf('oversight:told') });
    await notifyButton.click();
    const notificationForm = counsellor.getByRole('form', { name: 'Notification of the decision' });
    await notificationForm.getByLabel('In which language was it explained?').selectOption('Albanian');
    await notificationForm.getByLabel('They understood it').check();
    await notificationForm.getByRole('button', { name: 'Record the notification' }).click();
    await counsellor.getByText(textOf('printouts:told.not-begun')).waitFor();
    await openTab(counsellor, 'history');
    const untell = counsellor.getByRole('button', { name: 'Retract', exact: true });
    await untell.click();
    await counsellor.getByLabel('Describe what happened and why').fill(reasons);
    await untell.click();
    await untell.waitFor({ state: 'detached' });
    await openTab(counsellor, 'decision');
    await notifyButton.waitFor();
    await counsellor.getByRole('heading', { name: textOf('journey:step.booked') }).waitFor();
    expect(await counsellor.getByText('XX 124').count()).toBe(0);

    await post(`${path}/stop`, { reasons }, 'mona.monitor');
    const lawyer = await consoles.at('rita.representative', `${path}/decision`);
    const journey = lawyer.getByRole('region', { name: textOf('journey:timeline') });
    await journey.getByRole('button').click();
    await journey.getByText('+1 555 0100').waitFor();
    await openTab(lawyer, 'tasks');
    await lawyer.getByLabel('Record a document').selectOption('EV-11');
    await lawyer.getByLabel('What is the document’s finding?').selectOption('favourable');
    await lawyer.getByLabel('I issued this document').check();
    await lawyer.getByLabel('Date on the document').fill(dayFrom(system, 0));
    await lawyer
      .locator('input[type=file]')
      .setInputFiles({ name: 'advice.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7\n'.padEnd(4_000)) });
    await lawyer.getByRole('button', { name: 'Save the document' }).click();
    await lawyer.getByLabel('Date on the document').waitFor({ state: 'detached' });
    await openTab(lawyer, 'documents');
    const evidenceForm = lawyer.getByRole('region', { name: 'Documents', exact: true });
    const scan = evidenceForm.getByRole('link', { name: 'advice.pdf' });
    expect(await lawyer.evaluate(async (href) => (await fetch(String(href))).status, await scan.getAttribute('href'))).toBe(200);
    // Only the user's own evidence record has a menu.
    await chooseInRow(evidenceForm, 'Retract');
    await evidenceForm.getByLabel('Why is this document being retracted?').fill(reasons);
    expect(await accessibilityViolations(lawyer)).toEqual([]);
    await evidenceForm.getByRole('button', { name: 'Retract' }).click();
    await scan.waitFor({ state: 'detached' });

    const monitor = await consoles.at('mona.monitor', `${path}/decision`);
    await monitor.getByText('Return Authority North', { exact: true }).waitFor();
    await monitor.getByText('XX 124').waitFor();
    expect(await monitor.getByText(textOf('journey:receiver')).count()).toBe(0);
    await openTab(monitor, 'overview');
    for (const grounds of ['The family has been threatened again.', 'The shelter has closed since the review.']) {
      await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
      await monitor.getByLabel('Grounds (do not enter names)').fill(grounds);
      await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
      await monitor.getByText(textOf('oversight:object.done')).waitFor();
    }
    await monitor.getByRole('button', { name: 'Retract the objection' }).nth(1).waitFor();
    await show(monitor, '/suspensions');
    await monitor.getByRole('button', { name: 'Order a moratorium' }).click();
    const offered = await monitor.getByLabel('Authority concerned').getAttribute('list');
    expect(await monitor.locator(`#${String(offered)} [value=authority-north]`).textContent()).toBe('Return Authority North');
  });

  test('a document for several cases records its persons, issuer and expiry, once the user has read a concurrent change', async () => {
    const { system } = consoles;
    const body = baselineCase(system) as { persons: object[] };
    const alone = await registerCase(system, baselineCase(system));
    const two = await registerCase(system, {
      ...body,
      persons: [...body.persons, { role: 'accompanying', relation: 'sibling', ageBand: '21-29' }],
    });
    const elsewhere = await registerCase(system, baselineCase(system, { facts: { destinationCountry: 'GH', destinationRegion: 'GH-AA' } }));
    const page = await consoles.at('olga.officer', '/returns');
    await queueLink(page, 'all').click();
    await chooseListTool(page, 'select');
    const boxOf = (caseRef: string) => page.getByLabel(`Select case ${caseNumberOf(caseRef)}`);
    for (const caseRef of [alone, two, elsewhere]) await inLongList(boxOf(caseRef), 'check');
    await page.getByRole('combobox', { name: 'Action for the selected cases' }).selectOption('document');
    const kind = page.getByLabel('Document type');
    await page.getByText(textOf('bulk:one-destination')).waitFor();
    await inLongList(boxOf(elsewhere), 'click');
    await kind.selectOption('EV-22');
    expect(await kind.locator('[value=EV-12], [value=EV-35]').count()).toBe(0);
    await page.getByLabel('What is the document’s finding?').selectOption('favourable');
    await page.getByLabel('Who issued it?').selectOption('partner');
    const [partnerId] = await page.getByLabel('Partner in the directory').selectOption({ index: 1 });
    await page.getByLabel('Date on the document').fill(dayFrom(system, 0));
    await page.getByLabel(textOf('case:evidence.document')).fill('Folder 12');
    const validUntil = dayFrom(system, 22);
    await page.getByLabel(textOf('facts:valid-until')).fill(validUntil);
    const persons = await page
      .getByRole('group', { name: caseNumberOf(two) })
      .locator('select:invalid')
      .selectOption('Principal returnee');
    await system.send('olga.officer', 'patch', `/api/returns/${two}`, { facts: { threatsReceived: 'yes' } }, 1);
    // The first record is stored, but its response is lost.
    await page.route(`**/${alone}/evidence`, (route) => route.fetch().then(() => route.abort()), { times: 1 });
    const attach = page.getByRole('button', { name: 'Attach the document' });
    await attach.click();
    const read = page.getByRole('button', { name: textOf('case:changed.read'), disabled: false });
    await read.waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await read.click();
    // Both records are stored and the file is rejected, so only the file can still be changed.
    const file = page.getByLabel('Copy of the document');
    await file.setInputFiles({ name: 'plan.pdf', mimeType: 'application/pdf', buffer: Buffer.from('no scan'.repeat(99)) });
    await attach.click();
    await page.getByText(new RegExp(`${caseNumberOf(two)}.*the file was rejected`)).waitFor();
    const fields = [kind, page.getByRole('group', { name: caseNumberOf(two) }).locator('select'), file];
    expect(await Promise.all(fields.map((field) => field.isDisabled()))).toEqual([true, true, false]);
    await file.setInputFiles({ name: 'plan.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7\n'.padEnd(4_000)) });
    await attach.click();
    await selectionEnded(page);
    expect((await system.get('olga.officer', `/api/returns/${alone}`)).body.revision).toBe(2);
    const { evidence } = (await system.get('olga.officer', `/api/returns/${two}`)).body;
    expect(evidence).toContainEqual(expect.objectContaining({ kind: 'EV-22', persons, validUntil }));
    expect(await system.rows('intake', `SELECT FROM evidence WHERE kind = 'EV-22' AND issuer_partner_id = $1`, [partnerId])).toHaveLength(
      2,
    );
  });

  test('a family is put on one journey, and its departure is recorded after the plane has landed', async () => {
    const { system } = consoles;
    const act = async (caseRef: string, what: string, body: object, by: 'olga.officer' | 'sara.senior' = 'olga.officer') =>
      expect((await system.send(by, 'post', `/api/returns/${caseRef}/${what}`, body, 1)).body).toHaveProperty('state');
    const reasons = 'We looked at the whole file again and it holds.';
    const family = [await createReadyCase(system), await createReadyCase(system), await createReadyCase(system)] as const;
    const [principalCase, sister, aunt] = family;
    const brother = await registerCase(system, baselineCase(system));
    for (const other of [sister, aunt, brother]) await act(principalCase, 'family', { with: other, reasons });
    await system.get('oskar.officer', '/api/returns');
    await act(brother, 'hand-over', { to: 'authority-south', reasons }, 'sara.senior');
    for (const caseRef of family) {
      await act(caseRef, 'decision', { outcome: 'approve', reasons });
      await act(caseRef, 'notified', { told: ['person'], language: 'sq', understood: true, copyHandedOver: true });
    }
    const day = dayFrom(system, 21);
    const page = await consoles.at('olga.officer', `/returns/${principalCase}/decision`);
    const journey = page.getByRole('region', { name: textOf('journey:timeline') });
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
    await journey.getByText(textOf('journey:take-along.means')).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await add.click();
    await journey.getByRole('link', { name: caseNumberOf(aunt) }).waitFor();
    expect(await journey.getByText('Record the past departure').count()).toBe(0);

    for (const caseRef of family) await act(caseRef, 'separation', { reasons, guardianHeard: 'Nobody is a child.' }, 'sara.senior');
    await consoles.closeAllPages();
    await system.advance({ minutes: (Date.parse(`${day}T02:00:00Z`) - system.clock.now().getTime()) / 60_000 });
    for (const caseRef of family)
      for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
        await act(caseRef, 'rechecks', { kind, outcome: 'holds' });
    // The flight is now in the air, in both summer and winter time.
    await system.advance({ minutes: 210 });
    const gate = await consoles.at('olga.officer', '/returns');
    await gate.clock.setSystemTime(system.clock.now());
    await show(gate, `/returns/${aunt}/decision`);
    await gate.getByLabel('When did the person leave?').waitFor();
    const now = gate.getByRole('button', { name: textOf('journey:depart') });
    expect(await now.count()).toBe(0);
    await gate.getByLabel(textOf('journey:delayed')).check();
    await now.waitFor();
    await consoles.closeAllPages();
    await system.advance({ minutes: 150 });
    const desk = await consoles.at('olga.officer', '/returns');
    await desk.clock.setSystemTime(system.clock.now());
    await show(desk, `/returns/${principalCase}/decision`);
    const earlier = desk.getByRole('group', { name: 'Has the person already left on this journey?' });
    const leftAt = async (hour: string): Promise<void> => {
      await earlier.getByLabel('When did the person leave?').fill(`${day}T${hour}`);
      await earlier.getByRole('button').click();
    };
    await leftAt('08:15');
    await earlier.getByText('This time does not match the planned journey.').waitFor();
    expect(await desk.getByText(textOf('journey:nothing-left')).count()).toBe(0);
    expect(await accessibilityViolations(desk)).toEqual([]);
    await earlier.getByText(textOf('journey:earlier.outside')).waitFor();
    await leftAt('06:00');
    await waitForState(system, principalCase, 'departed');

    await show(desk, '/returns');
    await chooseListTool(desk, 'select');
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
    await waitForState(system, sister, 'departed');
    const hours = `SELECT DISTINCT to_char(departed_at AT TIME ZONE 'Europe/Vienna', 'HH24:MI') AS hour FROM departure WHERE NOT outside`;
    expect(await system.rows('intake', hours)).toEqual([{ hour: '06:00' }]);

    const later = {
      ...{ from: 'VIE', fromCountry: 'AT', to: 'TIA', toCountry: 'AL', toRegion: 'AL-11', carrier: 'XX 124' },
      ...{ departsLocal: `${day}T18:00`, departsZone: 'UTC', arrivesLocal: `${day}T20:00`, arrivesZone: 'UTC' },
      contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
    };
    expect((await system.send('olga.officer', 'post', '/api/journeys', { legs: [later], returns: [aunt] })).body).toHaveProperty(
      'journeyId',
    );
    await show(desk, `/returns/${aunt}/decision`);
    await desk.getByText('More than one journey is planned').waitFor();
    expect(await earlier.count()).toBe(0);

    // A revision after departure is reviewed too, and the review tab says that its findings came later.
    const { revision } = (await system.get('olga.officer', `/api/returns/${principalCase}`)).body;
    await system.send('olga.officer', 'patch', `/api/returns/${principalCase}`, { facts: { threatsReceived: 'yes' } }, revision);
    await show(desk, `/returns/${principalCase}/review`);
    await desk.getByText(textOf('case:safeguards.since-departure')).waitFor();
    const monitor = await consoles.at('mona.monitor', `/returns/${principalCase}/review`);
    await monitor.getByRole('button', { name: textOf('oversight:reasoning') }).click();
    await monitor.getByRole('region', { name: 'Safeguards at departure' }).getByText('SG-01').first().waitFor();
  });
});
