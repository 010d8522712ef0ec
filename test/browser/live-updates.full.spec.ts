import { caseNumberOf } from '@safeguard/contracts';
import { randomUUID } from 'node:crypto';
import type { DemoUserName } from '@safeguard/identity';
import { SIGNED, until } from '@safeguard/testing';
import type { Page } from 'playwright-core';
import { baselineCase, caseOf, dayFrom, createReadyCase, requestFor, uniqueIdentity, recordEarlyRemoval } from '../e2e/cases.js';
import { accessibilityViolations, ConsoleInBrowser, show } from './browser.js';
import { textOf } from './interactions.js';
import { chooseOtherAction } from './roles/support.js';
import { legsTo } from './support-cases.js';
import { nextStep, openTab } from './case-tabs.js';

/** Simulates hiding a tab, because a headless browser treats every tab as visible. */
const hide = (page: Page, isHidden = true) =>
  page.evaluate(`Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'))`);

describe('live updates of an open page', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
  beforeEach(() => consoles.navigateAway());

  describe('an approved return of a mother and child', () => {
    const reasons = 'Every safeguard is satisfied and support is confirmed.';
    let caseRef: string;
    async function done(user: DemoUserName, what: string, body: object): Promise<void> {
      const { revision } = (await caseOf(consoles.system, caseRef)).body;
      const answer = await consoles.system.send(user, 'post', `/api/returns/${caseRef}/${what}`, body, revision as number);
      if (answer.status >= 300) throw new Error(`${what}: ${JSON.stringify(answer.body)}`);
    }
    beforeAll(async () => {
      const { system } = consoles;
      const alone = baselineCase(system) as { persons: object[]; evidence: object[] };
      const known = { travelFitness: 'fit', destinationAdmission: 'national', bestInterestsOutcome: 'for-return' };
      const child = {
        role: 'accompanying',
        relation: 'child',
        ageBand: '0-11',
        ...known,
        identity: uniqueIdentity(dayFrom(system, -2_000)),
      };
      const evidenceRecord = { kind: 'EV-18', issuerRole: 'panel', basis: 'shown', outcome: 'favourable', validFrom: dayFrom(system, 0) };
      caseRef = await createReadyCase(system, {
        ...alone,
        persons: [...alone.persons, child],
        evidence: [...alone.evidence, evidenceRecord],
      });
      await done('olga.officer', 'decision', { outcome: 'approve', reasons });
      // Signs in the browser session, because the tests' API tokens come from another issuer and belong to another account.
      const senior = await consoles.at('sara.senior', '/nowhere');
      const signature = {
        path: `/api/returns/${caseRef}/second-approval`,
        revision: String((await caseOf(system, caseRef)).body.revision),
        reasons,
      };
      const status = await senior.evaluate(async ({ path, revision, ...body }) => {
        const { csrfToken } = (await (await fetch('/auth/me')).json()) as { csrfToken: string };
        const headers = {
          'content-type': 'application/json',
          'x-csrf-token': csrfToken,
          'if-match': `"${revision}"`,
          'idempotency-key': crypto.randomUUID(),
        };
        return (await fetch(path, { method: 'POST', headers, body: JSON.stringify(body) })).status;
      }, signature);
      expect(status).toBe(200);
    });

    test('shows that the objection period waits for the guardian', async () => {
      const page = await consoles.at('olga.officer', `/returns/${caseRef}/letter`);
      const form = page.getByRole('form', { name: 'Notification of the decision' });
      const record = async () => {
        await form.getByLabel('They understood it').check();
        await form.getByRole('button', { name: 'Record the notification' }).click();
      };
      expect(await form.innerText()).toMatch(/starts: The person, The guardian.*a parent travels with their own children/s);
      await record();
      await form.getByText(textOf('printouts:told.not-begun')).waitFor();
      await form.getByText(/starts: The guardian$/).waitFor();
      await form.getByLabel('The guardian').check();
      await record();
      await page.getByText(textOf('printouts:told.done')).waitFor();
    });

    test('does not let an officer who signed the approval end a stop on the return', async () => {
      await done('mona.monitor', 'stop', { reasons: 'Her uncle waits at the airport.' });
      const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
      const stopped = page.getByRole('region', { name: 'This return is stopped' });
      expect(await stopped.innerText()).toContain('Another senior officer must');
      expect(await stopped.getByRole('button').count()).toBe(0);
    });
  });

  test('keeps a name offline only while the partner may see it', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    const path = `/api/returns/${caseRef}`;
    const { revision } = (await caseOf(system, caseRef)).body;
    await system.send(
      'olga.officer',
      'post',
      `${path}/decision`,
      { outcome: 'approve', reasons: 'Every safeguard is satisfied.' },
      revision as number,
    );
    const { id } = await requestFor(system, caseRef);
    const page = await consoles.visit(`/auth/sign-in?return_to=/requests/${id}`, { width: 360 });
    // The test must not depend on events, because a barred partner receives none.
    await page.addInitScript(`globalThis.EventSource = class {
      addEventListener(kind, hear) { if (kind === 'heartbeat') hear({ data: '{"live":true,"seconds":3600}' }); }
      close() {}
    }`);
    await page.clock.install();
    await page.locator('summary').click();
    await page.locator('[value="casper.caseworker"]').click();
    await page.getByRole('button', { name: 'Show name and journey' }).click();
    const name = page.getByText('Name: Invented');
    await name.waitFor();
    const later = () => page.clock.fastForward(30_000);

    await page.route('**/handover/extent', (route) => route.abort(), { times: 1 });
    await later();
    await later();
    expect(await name.count()).toBe(1);

    await system.send('mona.monitor', 'post', `${path}/stop`, { reasons: 'Wait.' });
    await later();
    await name.waitFor({ state: 'detached' });
    await page.getByText(textOf('refusals:handover-closed')).waitFor();
    const reads = `SELECT FROM audit_entry WHERE subject = $1 AND action = 'handover.read' AND detail ->> 'outcome' = 'read'`;
    expect(await system.rows('intake', reads, [caseRef])).toHaveLength(1);

    await chooseOtherAction(page, 'Emergency access to identity');
    const emergency = page.getByRole('button', { name: 'Emergency access to identity' });
    await emergency.click();
    await page.getByLabel('What is the emergency, and why can it not wait?').fill('We hear that somebody is looking for her.');
    await emergency.click();
    await name.waitFor();
    const consent = { personRef: (await caseOf(system, caseRef)).body.persons[0].personRef, code: 'CN-02' };
    expect((await system.send('olga.officer', 'post', `${path}/consents`, { ...consent, given: false })).status).toBe(201);
    // The name also disappears if it cannot be refetched, for example when the sign-in is no longer recent.
    await page.route('**/emergency-access', () => undefined);
    await later();
    await name.waitFor({ state: 'detached' });
    expect((await system.send('sara.senior', 'post', `${path}/consents`, { ...consent, given: true, ...SIGNED })).status).toBe(201);

    await recordEarlyRemoval(system, caseRef);
    await page.getByRole('button', { name: 'Try again' }).click();
    await name.waitFor();
    const [partner] = await system.rows('reintegration-partner', 'SELECT partner_id AS "partnerId" FROM confirmation WHERE case_ref = $1', [
      caseRef,
    ]);
    await system.send('olga.officer', 'post', `/api/support-requests/${id}/bar`, partner);
    await until(async () => (await system.get('carla.coordinator', `${path}/handover`)).status === 404);
    await later();
    await name.waitFor({ state: 'detached' });
    await page.getByText(textOf('refusals:not-found')).first().waitFor();
    await page.context().close();
  });

  test('does not carry a notification over to the next decision', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    const done = async (user: DemoUserName, what: string, body: object) =>
      (await system.send(user, 'post', `/api/returns/${caseRef}/${what}`, body, (await caseOf(system, caseRef)).body.revision as number))
        .status;
    const approval = { outcome: 'approve', reasons: 'Every safeguard is satisfied.' };
    await done('olga.officer', 'decision', approval);
    const { decidedAt } = (await system.get('olga.officer', `/api/returns/${caseRef}/letter?purpose=safeguard-review`)).body;
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/letter`);
    const understood = page.getByLabel('They understood it');
    await understood.check();
    await done('mona.monitor', 'stop', { reasons: 'Her uncle waits at the airport.' });
    expect(await done('olga.officer', 'decision', { outcome: 'refuse', reasons: 'Her uncle waits at the airport.' })).toBeLessThan(300);
    await page.getByRole('button', { name: 'Continue with this decision' }).click();
    expect(await understood.isChecked()).toBe(false);
    expect(
      await done('olga.officer', 'notified', { told: ['person'], language: 'sq', understood: true, copyHandedOver: true, decidedAt }),
    ).toBe(412);
  });

  test('shows the reasons for an earlier refusal', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    const [path, { revision }] = [`/api/returns/${caseRef}`, (await caseOf(system, caseRef)).body];
    await system.send(
      'sara.senior',
      'post',
      `${path}/decision`,
      { outcome: 'refuse', reasons: 'Her uncle waits at the airport.' },
      revision,
    );
    expect((await system.send('olga.officer', 'patch', path, { addedServices: ['SV-03'] }, revision)).status).toBe(200);
    const page = await consoles.at('omar.officer', `/returns/${caseRef}/check`);
    await page.getByText(textOf('case:decision.after-refusal')).waitFor();
    await page.getByText('“Her uncle waits at the airport.”').first().waitFor();
  });

  test('reports a lost live connection and still shows a stop', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    const page = await consoles.visit(`/auth/sign-in?return_to=/returns/${caseRef}`);
    await page.route('**/api/alerts/stream', (route) => route.fulfill({ status: 429 }));
    await page.clock.install();
    await page.locator('[value="olga.officer"]').click();
    await nextStep(page).waitFor();
    await system.send('mona.monitor', 'post', `/api/returns/${caseRef}/stop`, { reasons: 'Her uncle waits at the airport.' });
    await page.clock.fastForward(15_000);
    const notice = page.getByText(textOf('app:not-live'));
    await notice.waitFor();
    await page.getByRole('region', { name: 'This return is stopped' }).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.unroute('**/api/alerts/stream');
    await page.clock.fastForward(10_000);
    await notice.waitFor({ state: 'detached' });
    await page.context().close();
  });

  test('keeps working in seven tabs, and plays the alert sound in a hidden tab', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    const first = await consoles.signIn('sara.senior', `/returns/${caseRef}`);
    await nextStep(first).waitFor();
    await first.clock.install();
    let last = first;
    for (let tabs = 1; tabs < 7; tabs += 1) {
      await hide(last);
      last = await first.context().newPage();
      await last.goto(new URL('/alerts', system.address).href);
      await show(last, '/alerts');
    }
    await hide(last);
    await last.evaluate(`localStorage.setItem('alert-sound', 'on');
      OscillatorNode.prototype.stop = () => (globalThis.hasRung = true); undefined`);
    const objection = { grounds: 'The family has been threatened again.' };
    expect((await system.send('mona.monitor', 'post', `/api/returns/${caseRef}/objections`, objection)).status).toBeLessThan(300);
    await system.send('mona.monitor', 'post', `/api/returns/${caseRef}/stop`, { reasons: 'Her uncle waits at the airport.' });
    await until(async () => {
      await last.clock.fastForward(1_000);
      return last.evaluate<boolean>("'hasRung' in globalThis");
    });
    await hide(first, false);
    await first.getByRole('region', { name: 'This return is stopped' }).waitFor();
    await first.context().close();
  });

  test('shows the current reception contact in an open case and letter', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    await system.send(
      'olga.officer',
      'post',
      `/api/returns/${caseRef}/decision`,
      { outcome: 'approve', reasons: 'Every safeguard is satisfied.' },
      1,
    );
    const { body } = await system.send('olga.officer', 'post', '/api/journeys', { legs: legsTo(system, 'Day desk'), returns: [caseRef] });
    expect(body).toHaveProperty('journeyId');
    const change = (name: string, version: number) =>
      system.send('sara.senior', 'patch', `/api/journeys/${body.journeyId}`, { legs: legsTo(system, name) }, version);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/decision`);
    await page.getByRole('button', { name: textOf('journey:receiver') }).click();
    await page.getByText('Day desk').waitFor();
    await change('Night desk', 1);
    await page.getByText('Night desk').waitFor();

    await show(page, `/returns/${caseRef}/letter?about=journey`);
    await page.getByText('Night desk').first().waitFor();
    await page.route('**/api/journeys/*', (route) =>
      route.fulfill({ status: 429, json: { type: 'too-many-requests', title: 'Wait', status: 429 } }),
    );
    await change('Harbour desk', 2);
    const again = page.getByRole('button', { name: 'Try again' });
    await again.waitFor();
    expect(await page.getByText('Night desk').count()).toBe(0);
    await page.unroute('**/api/journeys/*');
    await again.click();
    await page.getByText('Harbour desk').first().waitFor();
  });

  test('announces the most severe alert first', async () => {
    const usual = { severity: 'info', code: 'AL-01', reasons: [], escalatedTo: null, caseRef: null, count: 1 };
    let items: object[] = [{ ...usual, alertId: '2' }];
    const page = await consoles.signIn('sara.senior', '/returns');
    const incidents = () => items.map((alert) => ({ ...alert, incident: alert['alertId'] }));
    await page.route('**/api/alerts?*', (route) => route.fulfill({ json: { items: incidents() } }));
    await page.addInitScript("Object.defineProperty(document, 'hidden', { value: true, configurable: true })");
    await page.reload();
    await until(() => page.evaluate<boolean>("performance.getEntries().filter(({ name }) => name.includes('/api/alerts?')).length > 2"));
    items = [
      { ...usual, alertId: '4' },
      ...items,
      { ...usual, alertId: '1', code: 'AL-30', severity: 'high', escalatedTo: 'senior-officer' },
      { ...usual, alertId: '3', code: 'AL-43', severity: 'critical' },
      { ...usual, alertId: '0', severity: 'critical' }, // This alert is not new; it only moved up from the list's next page.
    ];
    await hide(page, false);
    const news = page.locator('.news');
    for (const code of ['AL-43', 'AL-30']) {
      await news.getByText(textOf(`alert-titles:alert.${code}`)).waitFor();
      await news.getByRole('button').click();
    }
    await news.waitFor({ state: 'detached' });
    await page.context().close();
  });

  describe('a failed read is shown as a failure', () => {
    const reasons = 'Every safeguard is satisfied.';
    let caseRef: string;
    let page: Page;
    /** Fails a route with a status that the console does not retry. */
    const fail = (address: string) =>
      page.route(address, (route) => route.fulfill({ status: 429, json: { type: 'too-many-requests', title: 'Wait', status: 429 } }));
    const alter = (address: string, fields: object) =>
      page.route(address, async (route) => route.fulfill({ json: { ...((await (await route.fetch()).json()) as object), ...fields } }));
    const textFor = (key: string) => page.getByText(textOf(key)).first();
    const again = (part: string) => page.locator(`[aria-labelledby=${part}]`).getByRole('button', { name: 'Try again' });
    const withPendingCheck = (kind: string) => ({
      lastLooks: [{ kind, personRef: null, outcome: null, checkedAt: null }],
      obstacles: [{ guard: 'G-12', code: kind }],
    });
    const alertOf = (alertId: string, code: string, severity: string) => ({
      alertId,
      incident: alertId,
      code,
      severity,
      state: 'open',
      reasons: [],
      raisedAt: '2027-03-01T12:00:00.000Z',
      count: 1,
      ...{ caseRef: null, country: null, dueAt: null, acknowledgeBy: null, acknowledgedOrganisation: null, escalatedTo: null },
    });
    beforeAll(async () => {
      caseRef = await createReadyCase(consoles.system);
      await consoles.system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, { outcome: 'approve', reasons }, 1);
    });
    afterEach(() => page.unrouteAll({ behavior: 'ignoreErrors' }));
    afterAll(() => consoles.closeAllPages());

    test('reports objection grounds, confirmation doubts and review questions that cannot be read', async () => {
      page = await consoles.at('sara.senior', '/nowhere');
      const lodged = { objectionId: randomUUID(), lodgedBy: 'monitor', lodgedAt: consoles.system.clock.now() };
      await alter(`**/api/returns/${caseRef}`, { objections: [{ ...lodged, grounds: null, outcome: null, stands: true }] });
      await fail('**/api/support-requests?*');
      await fail('**/api/risk-reviews/*/ways');
      const confirmedHelp = page.locator('[aria-labelledby=support]').getByText('Confirmed', { exact: true });
      await show(page, `/returns/${caseRef}`);
      await textFor('case:stop.unreadable').waitFor();
      await openTab(page, 'support');
      await again('support').waitFor();
      expect(await confirmedHelp.count()).toBe(0);
      await openTab(page, 'review');
      await textFor('case:safeguards.incomplete').waitFor();
      await page.unroute('**/api/risk-reviews/*/ways');
      await again('safeguards').click();
      await textFor('case:safeguards.incomplete').waitFor({ state: 'detached' });
    });

    test('a pre-departure check cannot be passed until the officer has read a change to the flight', async () => {
      const { system } = consoles;
      const { body } = await system.send('olga.officer', 'post', '/api/journeys', { legs: legsTo(system, 'Day desk'), returns: [caseRef] });
      page = await consoles.at('olga.officer', '/nowhere');
      await alter('**/departure', withPendingCheck('papers-and-plan'));
      await show(page, `/returns/${caseRef}/decision`);
      const answer = (consent: string) => page.getByRole('radiogroup', { name: 'who will meet them?' }).getByLabel(consent);
      expect(await answer('Yes').isEnabled()).toBe(true);
      await system.send('sara.senior', 'patch', `/api/journeys/${body.journeyId}`, { legs: legsTo(system, 'Night desk') }, 1);
      await textFor('journey:rebooked').waitFor();
      await show(page, '/nowhere');
      await show(page, `/returns/${caseRef}/decision`);
      expect([await answer('Yes').isEnabled(), await answer('No').isEnabled()]).toEqual([false, true]);
      await textFor('case:changed.read').click();
      await answer('Yes').check();
      const [sent] = await Promise.all([page.waitForRequest(/rechecks$/), textFor('journey:check.save').click()]);
      expect(sent.postDataJSON().readJourneys).toEqual([`${body.journeyId}:2`]);
    });

    test('shows an error if a counsellor’s pre-departure question fails to load', async () => {
      const invited = { userId: `${consoles.system.signInIssuer}|konrad.counsellor`, role: 'counsellor' };
      await consoles.system.send('olga.officer', 'post', `/api/returns/${caseRef}/access`, invited);
      page = await consoles.at('konrad.counsellor', '/nowhere');
      await fail('**/departure');
      await show(page, `/returns/${caseRef}/tasks`);
      await again('last-word').waitFor();
    });

    test('hides the quiet-hours button if its settings fail to load, and reports a lost webhook address', async () => {
      page = await consoles.at('mona.monitor', '/nowhere');
      await fail('**/api/subscriptions{,/settings}');
      await alter('**/api/webhooks', { items: [{ webhookId: randomUUID(), url: null, state: 'active' }] });
      await page.route('**/api/webhooks/*/test', (route) =>
        route.fulfill({ status: 409, json: { type: '/problems/address-lost', title: 'Lost', status: 409 } }),
      );
      await show(page, '/alerts/settings');
      const buttons = await page.locator('[aria-labelledby=quiet] [type=submit]').count();
      await show(page, '/alerts/webhooks');
      await textFor('webhooks:url-lost').waitFor();
      await textFor('webhooks:test').click();
      await textFor('refusals:address-lost').waitFor();
      expect([buttons, await textFor('webhooks:sent.nothing').count()]).toEqual([0, 0]);
    });

    test('shows an error if audit log keys or entries fail to load', async () => {
      page = await consoles.at('mona.monitor', '/nowhere');
      const { body } = await consoles.system.get('mona.monitor', `/api/audit/intake/entries?subject=${caseRef}`);
      await page.route('**/api/audit/*/entries*', (route) => route.fulfill({ json: { items: body.items.slice(-1) } }));
      await fail('**/checkpoints?*');
      await show(page, '/record');
      const [log, prove] = [page.getByLabel('Service log'), textFor('record:entry.check')];
      await log.selectOption('issuer');
      await prove.waitFor();
      await log.selectOption('intake');
      await prove.click();
      await page.getByRole('listitem').getByRole('alert').waitFor();
      await page.unroute('**/checkpoints?*');
      await prove.click();
      await textFor('record:entry.holds').waitFor();
      await log.selectOption('issuer');
      await prove.waitFor();
    });

    test('fetches open alerts again after a failure, and shows a critical alert from a later page first', async () => {
      page = await consoles.at('mona.monitor', '/nowhere');
      await fail('**/api/alerts?*');
      await page.reload();
      await until(() => page.evaluate<boolean>('performance.getEntries().filter(({ name }) => /alerts.*limit/.test(name)).length > 1'));
      const trivial = { items: Array.from({ length: 50 }, (_, index) => alertOf(`1${index}`, 'AL-01', 'info')), nextCursor: 'later' };
      await page.route('**/api/alerts?*', (route) =>
        route.fulfill({ json: /=(high|critical)/.test(route.request().url()) ? { items: [alertOf('0', 'AL-43', 'critical')] } : trivial }),
      );
      await hide(page, false);
      await page.locator('.news').getByText(textOf('alert-titles:alert.AL-43')).waitFor();
      await show(page, '/alerts');
      await page.locator('[aria-posinset="1"]').getByText(textOf('alert-titles:alert.AL-43')).waitFor();
      expect(await page.getByText(textOf('alert-titles:alert.AL-43')).count()).toBe(1);
    });
  });

  test('describes an alert and links to its action', async () => {
    const [caseRef, raisedAt] = [randomUUID(), '2027-03-01T12:00:00.000Z'];
    const untouched = { state: 'open', acknowledgeBy: null, acknowledgedOrganisation: null, escalatedTo: null };
    const usual = { ...untouched, severity: 'high', caseRef, country: null, dueAt: null, reasons: [], raisedAt, count: 1 };
    const openAlertsAs = async (user: Parameters<typeof consoles.signIn>[0], ...alerts: object[]) => {
      const page = await consoles.signIn(user, '/alerts');
      const items = alerts.map((alert) => ({ ...usual, alertId: randomUUID(), incident: randomUUID(), ...alert }));
      await page.route('**/api/alerts?*', (route) => route.fulfill({ json: { items } }));
      await page.reload();
      return page;
    };
    const liaison = await openAlertsAs(
      'leo.liaison',
      { code: 'AL-15', reasons: ['CN-04'], dueAt: '2027-03-15T12:00:00.000Z' },
      { code: 'AL-19', reasons: ['not-safe'] },
    );
    await liaison.getByText('Consent withdrawn for: Sharing the trafficking history with the partner, for care').waitFor();
    await liaison.getByText(/^Delete the case history.* Forward this/).waitFor();
    await liaison.getByText('The partner must delete it by 15 Mar').waitFor();
    await liaison.getByText('A partner fears for the person’s safety').waitFor();

    const operator = await openAlertsAs(
      'otto.operator',
      { code: 'AL-33', reasons: ['intake', 'follow-up-recorded'] },
      { code: 'AL-28', reasons: ['nobody-told', 'ngo-far', '-away'], caseRef: null },
    );
    await operator.getByText('Service: Returns').waitFor();
    await operator.getByText('Message: A follow-up was reported').waitFor();
    await operator.getByText('Addressed to: Ngo far away').waitFor();
    expect(await operator.getByRole('main').getByRole('link', { name: 'Undelivered messages' }).getAttribute('href')).toBe(
      '/dead-letters?service=intake',
    );
    expect(await accessibilityViolations(operator)).toEqual([]);

    const dpo = await openAlertsAs('dina.dpo', { code: 'AL-30' });
    await dpo.getByRole('link', { name: `Case ${caseNumberOf(caseRef)}` }).click();
    expect(await dpo.getByRole('textbox').first().inputValue()).toBe(caseRef);

    const monitor = await openAlertsAs('mona.monitor', { code: 'AL-23', reasons: ['issuer', 'audit-log'], caseRef: null });
    await monitor.getByRole('main').getByRole('link', { name: 'Audit log' }).click();
    expect(await monitor.getByLabel('Service log').inputValue()).toBe('issuer');
    await Promise.all([liaison, operator, dpo, monitor].map((page) => page.context().close()));
  });

  // Tests that advance the clock by days or months must come last.
});
