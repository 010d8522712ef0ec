import { caseNumberOf } from '@safeguard/contracts';
import { randomUUID } from 'node:crypto';
import { until } from '@safeguard/testing';
import {
  baselineCase,
  caseOf,
  changeVettedPartner,
  confirmAllServices,
  dayFrom,
  makeFirstVisitDue,
  waitForState,
  createReadyCase,
  registerCase,
  requestFor,
  recordEarlyRemoval,
} from '../e2e/cases.js';
import { accessibilityViolations, ConsoleInBrowser, show } from './browser.js';
import { inLongList, textOf } from './interactions.js';
import { chooseOtherAction } from './roles/support.js';
import { departedCaseRef } from './support-cases.js';
import { nextStep, openTab, shownStatus } from './case-tabs.js';
import { chooseListTool } from './worklist-steps.js';

describe('arrival and follow-up', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
  beforeEach(() => consoles.navigateAway());

  test('queues danger reports offline and sends each one', async () => {
    const { system } = consoles;
    const caseRef = await departedCaseRef(system);
    const { id } = await requestFor(system, caseRef);
    const page = await consoles.at('carla.coordinator', `/requests/${id}`, { width: 360 });
    const danger = page.getByRole('region', { name: 'Is the person in danger?' });
    await danger.waitFor();
    await page.getByText('Albania, Tiranë').waitFor();
    await page.context().setOffline(true);
    for (const [turn, what] of ['Threatened', 'Harmed'].entries()) {
      await danger.getByLabel('What has happened?').selectOption(what);
      await danger.getByRole('button', { name: 'Send', exact: true }).click();
      await page.getByText(`Not sent yet: ${turn + 1}`).waitFor();
    }
    await danger.getByText(/^No one has been alerted yet/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    // A response from a proxy instead of the gateway does not count as delivery.
    await page.route('**/concern', (route) => route.fulfill({ status: 502, headers: { 'content-length': '0' } }), { times: 2 });
    await page.context().setOffline(false);
    await danger.getByText(textOf('receipts:receipt.danger')).waitFor();
    const concerns = await system.rows('reintegration-partner', 'SELECT safety FROM concern WHERE case_ref = $1 ORDER BY safety', [
      caseRef,
    ]);
    expect(concerns).toEqual([{ safety: 'harmed' }, { safety: 'threatened' }]);

    // The gateway's key is replaced while a report waits.
    await page.route('**/concern', (route) => route.abort());
    await danger.getByLabel('What has happened?').selectOption('Harmed');
    await danger.getByRole('button', { name: 'Send', exact: true }).click();
    await page.getByText('Not sent yet: 1').waitFor();
    const me = await page.evaluate<object>(`fetch('/auth/me').then((answer) => answer.json())`);
    await page.route('**/auth/me', (route) => route.fulfill({ json: { ...me, keepingKeys: [btoa('k'.repeat(32))] } }));
    await page.reload();
    const lost = page.getByRole('alert').filter({ hasText: 'was not sent and can no longer be opened' });
    await lost.getByText(caseNumberOf(caseRef)).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await lost.getByRole('button', { name: 'Discard this report' }).click();
    await lost.waitFor({ state: 'detached' });
    await page.unroute('**/concern');

    // A device that cannot store reports sends them at once, and reports any that fail.
    await page.evaluate(`{
        const { put } = IDBObjectStore.prototype;
        IDBObjectStore.prototype.put = function (...kept) {
          const request = put.apply(this, kept);
          request.addEventListener('success', () => this.transaction.abort());
          return request;
        };
      }`);
    await page.context().setOffline(true);
    await danger.getByLabel('What has happened?').selectOption('contacted-by-traffickers');
    await danger.getByRole('button', { name: 'Send', exact: true }).click();
    await danger.getByRole('alert', { name: 'The server cannot be reached' }).waitFor();
    await page.context().setOffline(false);
    await danger.getByRole('button', { name: 'Send', exact: true }).click();
    await danger.getByText(textOf('receipts:receipt.danger')).waitFor();
    expect(await system.rows('reintegration-partner', 'SELECT FROM concern WHERE case_ref = $1', [caseRef])).toHaveLength(3);

    // A partner whose confirmation has ended stays responsible until another partner takes the lead, unless it has a conflict of interest.
    // No confirmation remains that could be reaffirmed.
    await system.rows(
      'reintegration-partner',
      `UPDATE confirmation SET state = 'lapsed', ended_at = now(), valid_until = now(), due_at = NULL WHERE case_ref = $1`,
      [caseRef],
    );
    await page.reload();
    await page.getByText(/^Your confirmation has ended, and another partner is being sought/).waitFor();
    expect(await page.getByText('Reconfirm support').count()).toBe(0);
    await chooseOtherAction(page, 'Withdraw our confirmation');
    const reasons = page.getByLabel('Withdraw our confirmation').locator('option:not([value=""])');
    expect(await reasons.getAttribute('value')).toBe('conflict-of-interest');
    expect(await accessibilityViolations(page)).toEqual([]);

    const profile = await consoles.at('ana.analyst', '/countries/AL');
    await profile.getByText(/^Cases reported by partners: up to 5, most recently in /).waitFor();
    expect(await accessibilityViolations(profile)).toEqual([]);
  });

  test('shows withdrawn consent and review differences in the history', async () => {
    const { system } = consoles;
    const facts = { destinationCountry: 'GE', destinationRegion: 'GE-TB' };
    const caseRef = await registerCase(system, baselineCase(system, { facts }));
    const { persons } = await waitForState(system, caseRef, 'awaiting-support');
    const no = { personRef: persons[0].personRef as string, code: 'CN-06', given: false };
    expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/consents`, no)).status).toBe(201);
    const worse = {
      ...{ indicator: 'wgi-political-stability', value: '2', publisher: 'invented', edition: 'newer', referencePeriod: 'last year' },
      ...{ referenceEnd: dayFrom(system, 0), licence: 'none', source: 'invented for this test' },
    };
    expect((await system.send('ana.analyst', 'post', '/api/countries/GE/indicators', worse)).status).toBe(201);
    await until(async () => (await system.get('olga.officer', `/api/risk-reviews?caseRef=${caseRef}`)).body.items.length === 2);

    const page = await consoles.at('olga.officer', `/returns/${caseRef}/history`);
    await page.getByText('Disclosing identity to the monitor: Refuses or withdraws').waitFor();
    await openTab(page, 'review');
    await page.getByRole('button', { name: 'Show the risk reviews' }).click();
    const reviews = page.getByRole('region', { name: 'Risk reviews' });
    await reviews.getByText(/^Political stability and absence of violence, percentile rank: .* → .2 /).waitFor();
    expect(await reviews.getByRole('listitem').allInnerTexts()).not.toContainEqual(expect.stringMatching(/^(D\d|[a-z]+-)/));
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test('records a missed contact and a later follow-up', async () => {
    const { system } = consoles;
    const caseRef = await departedCaseRef(system);
    const arrival = { condition: 'safe', at: system.clock.now().toISOString() };
    expect((await system.send('carla.coordinator', 'post', `/api/returns/${caseRef}/arrival`, arrival)).status).toBe(201);
    await makeFirstVisitDue(system, caseRef);
    const page = await consoles.at('carla.coordinator', '/requests');
    const opened: string[] = [];
    const open = async () => {
      const link = page.locator(`li a[href^="/follow-ups/"]${opened.map((href) => `:not([href="${href}"])`).join('')}`).first();
      opened.push((await link.getAttribute('href'))!);
      await link.click();
    };
    const send = async () => {
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.getByRole('button', { name: 'Send the report' }).click();
      await page.getByText(/^Alerted: .*monitors/).waitFor();
    };
    await open();
    await page.getByLabel('By telephone').check();
    await page.getByLabel('Safe', { exact: true }).check();
    await page.getByLabel('Not reached').check();
    await page.getByRole('region', { name: 'Is the person in danger?' }).waitFor();
    expect(await page.getByText('Is the person safe?').count()).toBe(0);
    await send();

    // The follow-up stays on the list, in case the person is found later.
    await show(page, '/requests');
    await page.locator(`li a[href="${opened[0]!}"]`).getByText('Not reached').click();
    await page.getByLabel('Not reached').check();
    await page.getByText(/^This is already recorded/).waitFor();
    await page.getByRole('button', { name: 'Send the report', disabled: true }).waitFor();
    // A call does not count as finding the person if it has no time, or was made before the missed contact.
    await page.getByLabel('By telephone').check();
    await page.getByLabel('Safe', { exact: true }).check();
    await page.getByLabel('None', { exact: true }).check();
    await page.getByRole('button', { name: 'Send the report', disabled: true }).waitFor();
    await page.getByLabel('When did you reach the person?').fill('2026-01-05T10:00');
    await page.getByRole('button', { name: 'Send the report' }).click();
    await page
      .getByText(/This contact is too old/)
      .last()
      .waitFor();
    await page.getByRole('button', { name: 'Discard this report' }).click();
    await page.getByText('This was not accepted').waitFor({ state: 'hidden' });

    await show(page, '/requests');
    await open();
    await page.getByText(/^This visit can be reported from/).waitFor();
    await page.getByLabel('By telephone').check();
    await page.getByLabel('Safe', { exact: true }).check();
    await page
      .getByRole('radiogroup', { name: /^Signs/ })
      .getByLabel('Not known')
      .check();
    await page.getByRole('button', { name: 'More questions' }).click();
    await page.getByLabel('Housing').selectOption('Stable');
    await page.getByLabel('How does the person rate their reintegration').selectOption('4');
    await page.getByLabel('Psychosocial counselling').selectOption('Partly');
    await send();
    const reports = await system.rows<{ report: object }>(
      'reintegration-partner',
      `SELECT report FROM follow_up WHERE case_ref = $1 AND state = 'recorded' ORDER BY month DESC`,
      [caseRef],
    );
    expect(reports.map(({ report }) => report)).toEqual([
      { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' },
      {
        contact: 'call',
        safety: 'safe',
        retrafficking: 'unknown',
        happenedAt: expect.any(String),
        housing: 'stable',
        rating: 4,
        services: [{ service: 'SV-08', delivered: 'partly' }],
      },
    ]);

    // That contact was early, so the visit is still due. If a report is too late for the visit, the page offers the danger report.
    await show(page, '/requests');
    await show(page, opened[1]!);
    await page.getByLabel('By telephone').check();
    await system.rows('reintegration-partner', `UPDATE follow_up SET state = 'stopped' WHERE case_ref = $1 AND state = 'planned'`, [
      caseRef,
    ]);
    await until(async () => {
      // When the network returns, even a list that is only seconds old is refetched.
      await page.context().setOffline(true);
      await page.context().setOffline(false);
      return page.getByText(/^This visit can be reported from/).isHidden();
    }, 60_000);
    await page.getByLabel('Safe', { exact: true }).check();
    await page
      .getByRole('radiogroup', { name: /^Signs/ })
      .getByLabel('None', { exact: true })
      .check();
    await page.getByRole('button', { name: 'Send the report' }).click();
    await page
      .getByText(/No one was alerted/)
      .nth(1)
      .waitFor();
    await page.getByRole('region', { name: 'Is the person in danger?' }).waitFor();
  });

  test('uses the destination’s time zone for the arrival', async () => {
    const caseRef = await createReadyCase(consoles.system);
    const page = await consoles.at('olga.officer', '/returns');
    await chooseListTool(page, 'select');
    await page.getByLabel(`Select case ${caseNumberOf(caseRef)}`).check();
    await page.getByRole('combobox', { name: 'Action for the selected cases' }).selectOption('journey');
    const zones = page.getByLabel('Time zone of arrival');
    const chosen = async () => Promise.all((await zones.all()).map((zone) => zone.inputValue()));
    await zones.waitFor();
    expect(await chosen()).toEqual(['Europe/Tirane']);
    await page.getByRole('button', { name: 'Add a leg' }).click();
    await zones.last().waitFor();
    expect(await chosen()).toEqual(['', 'Europe/Tirane']);
    // The form also asks for a stopover's region, because it may be a place of risk.
    const first = page.getByRole('group', { name: 'Leg 1' });
    await first.getByLabel('Country of arrival').selectOption('AL');
    await first.getByLabel('Region of arrival').selectOption('AL-02');
  });

  test('lets a liaison respond for either of two partners', async () => {
    const { system } = consoles;
    const [past, future] = [dayFrom(system, -1), dayFrom(system, 700)];
    const vettingDates = { codeOfConductOn: past, conflictDeclaredOn: past, vettingExpiresOn: future, registrationExpiresOn: future };
    const alike = { ...vettingDates, dataProtectionUntil: future, hasAccount: false, languages: ['en'], specialisations: ['trafficking'] };
    const names = ['Hamlet', 'Hearth'];
    for (const name of names) {
      const partner = { ...alike, name, organisation: `ngo-${name.toLowerCase()}`, places: [{ country: 'AM', label: 'Office' }] };
      const { body } = await system.send('otto.operator', 'post', '/api/partners', partner);
      const path = `/api/partners/${String(body.partnerId)}`;
      expect((await system.send('otto.operator', 'post', `${path}/services`, { code: 'SV-01', places: 5 })).status).toBe(201);
      await changeVettedPartner(system, (await system.get('otto.operator', path)).body as { partnerId: string; version: number }, {
        status: 'vetted',
      });
    }
    const facts = { destinationCountry: 'AM', destinationRegion: 'AM-ER', languages: ['en'] };
    await requestFor(system, await registerCase(system, baselineCase(system, { facts })), 'leo.liaison');
    for (const name of names) {
      const page = await consoles.at('leo.liaison', '/requests');
      await inLongList(page.getByRole('link', { name }), 'click');
      await page.getByRole('group', { name: `You are responding on behalf of a partner: ${name}` }).waitFor();
    }
  });

  test('records a meeting without handover, then re-trafficking', async () => {
    const { system } = consoles;
    const caseRef = await departedCaseRef(system);
    const { id } = await requestFor(system, caseRef);
    const page = await consoles.at('casper.caseworker', `/requests/${id}`, { width: 360 });
    await page.getByRole('button', { name: 'Met earlier?' }).click();
    await page.getByLabel('When was the person met?').fill('2002-01-01T10:00');
    await page.getByText(textOf('partner:arrival.other')).click();
    await page.getByRole('button', { name: 'Met, but not in our care' }).click();
    await until(async () =>
      (await system.get('mona.monitor', `/api/alerts?caseRef=${caseRef}&code=AL-17`)).text.includes('handover-refused'),
    );
    const danger = page.getByRole('region', { name: 'Is the person in danger?' });
    await danger.getByLabel('What has happened?').selectOption('Signs of re-trafficking: Suspected');
    await danger.getByRole('button', { name: 'Send', exact: true }).click();
    await danger.getByText(textOf('receipts:receipt.danger')).waitFor();
    const concerns = 'SELECT state, safety, retrafficking FROM concern JOIN arrival USING (case_ref) WHERE case_ref = $1';
    expect(await system.rows('reintegration-partner', concerns, [caseRef])).toEqual([
      { state: 'not-met', safety: 'unknown', retrafficking: 'suspected' },
    ]);
    await until(async () => (await system.get('olga.officer', `/api/returns/${caseRef}/timeline`)).text.includes('arrival-concern'));
    const officer = await consoles.at('olga.officer', `/returns/${caseRef}/history`);
    await officer.locator('[aria-labelledby=timeline]').getByText('Signs of re-trafficking: Suspected').waitFor();
  });

  test('asks for the arrival time when the device clock is fast', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    await recordEarlyRemoval(system, caseRef, `${dayFrom(system, -2)}T08:00:00Z`);
    const { id } = await requestFor(system, caseRef);
    const rows = (sql: string) => system.rows('reintegration-partner', `${sql} WHERE case_ref = $1`, [caseRef]);
    const page = await consoles.at('casper.caseworker', `/requests/${id}`, { width: 360 });
    const [safe, hour] = [page.getByRole('button', { name: 'Arrived safely' }), page.getByLabel('When was the person met?')];
    await page.getByRole('button', { name: 'Met earlier?' }).click();
    await hour.press('1');
    await safe.click();
    await Promise.all([page.waitForResponse('**/arrival'), page.getByRole('button', { name: 'Did not arrive' }).click()]);
    await hour.waitFor({ state: 'detached' });
    expect(await rows('SELECT state FROM arrival')).toEqual([{ state: 'not-met' }]);

    const at = new Date(system.clock.now().getTime() + 600_000).toISOString();
    await page.route('**/arrival', (route) => route.continue({ postData: { condition: 'safe', at } }), { times: 1 });
    await safe.click();
    const timeZone = await page.locator(`#${(await hour.getAttribute('aria-describedby'))!}`).innerText();
    expect(await accessibilityViolations(page)).toEqual([]);
    const met = new Date(`${dayFrom(system, -2)}T14:30:00Z`);
    await hour.fill(met.toLocaleString('sv', { timeZone }).slice(0, 16).replace(' ', 'T'));
    await safe.click();
    await waitForState(system, caseRef, 'arrived');
    expect(await rows('SELECT arrived_at AS at FROM arrival')).toEqual([{ at: met }]);
  });

  test('reports a worrying arrival and a missing confirmation', async () => {
    const { system } = consoles;
    const caseRef = await departedCaseRef(system);
    const { id } = await requestFor(system, caseRef);
    const partner = await consoles.at('casper.caseworker', `/requests/${id}`);
    await partner.getByText(textOf('partner:arrival.other')).click();
    await partner.getByRole('button', { name: 'Met, but not in our care' }).click();
    await partner.getByText(textOf('receipts:receipt.not-in-care')).waitFor();
    await partner.getByRole('button', { name: 'In our care, but we have a concern' }).click();
    await waitForState(system, caseRef, 'arrived');
    const worry = 'The person has arrived, but the partner reports a concern';
    const monitor = await consoles.at('mona.monitor', '/alerts');
    await monitor.getByRole('button', { name: `Acknowledge: ${worry}` }).waitFor();
    const officer = await consoles.at('olga.officer', `/returns/${caseRef}/history`);
    await officer.locator('[aria-labelledby=timeline]').getByText('The person arrived, but the partner has a concern').waitFor();

    const other = randomUUID();
    const none = partner.getByText(`You have no active confirmation for case ${caseNumberOf(other)}.`);
    const isOfCase = (url: URL): boolean => url.searchParams.has('caseRef');
    await partner.route(isOfCase, (route) => route.fulfill({ status: 500, json: {} }));
    await show(partner, `/requests?case=${other}`);
    const again = partner.getByRole('button', { name: 'Try again' });
    await again.waitFor();
    expect(await none.count()).toBe(0);
    await partner.unroute(isOfCase);
    await again.click();
    await none.waitFor();
    expect(await accessibilityViolations(partner)).toEqual([]);
  });

  test('asks about every traveller and a child’s guardian on arrival', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    await recordEarlyRemoval(system, caseRef, `${dayFrom(system, -2)}T08:00:00Z`);
    const { id } = await requestFor(system, caseRef);
    const page = await consoles.at('casper.caseworker', '/requests', { width: 360 });
    await page.route(`**/api/support-requests/${id}`, async (route) => {
      const { body } = await system.get('casper.caseworker', `/api/support-requests/${id}`);
      await route.fulfill({ json: { ...body, dependants: 2, toGuardian: true } });
    });
    await show(page, `/requests/${id}`);
    const arrival = page.getByRole('region', { name: 'Expected: 3' });
    await arrival.getByRole('button', { name: 'safe with the confirmed guardian' }).waitFor();
    await arrival.getByText(textOf('partner:arrival.other')).click();
    for (const [name, reason] of [
      ['Not all travellers arrived', 'somebody-missing'],
      ['not handed to the confirmed guardian', 'handover-refused'],
    ] as const) {
      await arrival.getByRole('button', { name }).click();
      await until(async () => (await system.get('mona.monitor', `/api/alerts?caseRef=${caseRef}`)).text.includes(reason));
    }
    expect(await system.rows('reintegration-partner', 'SELECT state FROM arrival WHERE case_ref = $1', [caseRef])).toEqual([
      { state: 'not-met' },
    ]);
    const worry = arrival.getByRole('button', { name: 'is with the confirmed guardian, but we have a concern' });
    await arrival.getByRole('button', { name: textOf('partner:arrival.earlier') }).click();
    await arrival.getByLabel(textOf('partner:arrival.hour')).fill(`${dayFrom(system, -1)}T08:00`);
    await worry.click();
    await arrival.getByText('the arrival is not confirmed').waitFor();
    await arrival.getByLabel(textOf('partner:arrival.hour')).fill('');
    await page.route(`**/api/support-requests/${id}`, (route) => route.abort());
    await worry.click();
    await waitForState(system, caseRef, 'arrived');
    await page.getByRole('button', { name: 'Try again' }).waitFor();
    await arrival.getByText(textOf('receipts:receipt.danger')).waitFor();
    expect(await arrival.getByText('the arrival is not confirmed').count()).toBe(0);
  });

  test('requires a new confirmation and decision for added services', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    const approval = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
    await system.send(
      'olga.officer',
      'post',
      `/api/returns/${caseRef}/decision`,
      approval,
      (await caseOf(system, caseRef)).body.revision as number,
    );
    await waitForState(system, caseRef, 'approved');
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/support`);
    const further = page.getByLabel('Additional service needed');
    // The form closes if the page reads the new revision before its support request exists.
    const openForm = async (): Promise<void> => {
      if (await further.isHidden()) await page.getByText(textOf('support:further.title')).click();
    };
    for (const service of ['Trauma and mental health care', 'Specialist treatment and medicine']) {
      await openForm();
      await further.selectOption(service);
      if (service.startsWith('Trauma')) await page.getByText(textOf('case-page:suspends.will')).waitFor();
      await page.getByRole('button', { name: 'Add the service' }).click();
      await page.locator('[aria-labelledby=support]').getByRole('row').filter({ hasText: service }).first().waitFor();
    }
    await openForm();
    expect(await accessibilityViolations(page)).toEqual([]);
    expect(await further.innerText()).not.toMatch(/tracing|guardian|Trauma/i);
    expect((await caseOf(system, caseRef)).body).toMatchObject({ state: 'suspended', addedServices: ['SV-07', 'SV-06'] });
    await confirmAllServices(system, caseRef);
    await until(async () => (await caseOf(system, caseRef)).body.support.uncovered.length === 0);
    expect((await caseOf(system, caseRef)).body).toMatchObject({ state: 'suspended', turn: { about: 'decision-again' } });
  });

  test('blocks signature and departure while a confirmation is in doubt', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    // Sets the doubt without raising the alert that would make an open page refetch.
    const doubt = () =>
      system.rows(
        'reintegration-partner',
        'UPDATE confirmation SET in_doubt = true, times_doubted = times_doubted + 1 WHERE case_ref = $1',
        [caseRef],
      );
    await doubt();
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/check`);
    const awaited = 'A partner must reconfirm its support.';
    await page.locator('[aria-labelledby=decision]').getByText(awaited).waitFor();
    await page.getByText('awaiting the partner’s reconfirmation').first().waitFor();
    expect([
      await page.getByLabel('Approve the return').count(),
      await page.getByText(/decide on the return|All conditions are met/).count(),
    ]).toEqual([0, 0]);

    await show(page, `/returns/${caseRef}`);
    await nextStep(page).getByText(textOf('case-page:go.support')).waitFor();
    const partner = await consoles.at('carla.coordinator', `/requests/${(await requestFor(system, caseRef)).id}`);
    const reconfirmButton = partner.getByRole('button', { name: 'Reconfirm support' });
    await reconfirmButton.waitFor();
    // A second doubt looks like the first, so a changed name shows that the page has refetched.
    await doubt();
    await partner.route('**/api/support-requests/*', async (route) => {
      const { body } = await system.get('carla.coordinator', new URL(route.request().url()).pathname);
      await route.fulfill({ json: { ...body, confirmation: { ...body.confirmation, alternate: 'Fetched Behind' } } });
    });
    await partner.evaluate(`{
      const { now } = Date;
      Date.now = () => now() + 10_000;
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
      setTimeout(() => (Date.now = now));
    }`);
    await partner.getByText('Fetched Behind').waitFor();
    await partner.unroute('**/api/support-requests/*');
    await reconfirmButton.click();
    await partner.getByText(textOf('refusals:doubt-not-seen')).waitFor();
    await reconfirmButton.click();
    await partner.getByText(textOf('partner:keep.in-doubt')).waitFor({ state: 'detached' });

    const approval = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
    const { revision } = (await caseOf(system, caseRef)).body;
    await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approval, revision as number);
    await shownStatus(page, 'approved').waitFor();
    await openTab(page, 'decision');
    await doubt();
    await page.reload();
    await page.locator('[aria-labelledby=departure]').getByText(awaited).waitFor();
  });

  test('starts family tracing on consent and stops it on withdrawal', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/support`);
    const form = page.getByRole('form', { name: 'The person’s choice of services' });
    await form.getByLabel('Service').selectOption('SV-15');
    await form.getByLabel('Reference of the signed statement').fill('Form 7 of the file');
    await form.getByRole('button', { name: 'Record the choice' }).click();
    await until(async () => (await caseOf(system, caseRef)).body.support?.uncovered.includes('SV-15'));
    await confirmAllServices(system, caseRef);
    await recordEarlyRemoval(system, caseRef);
    const handed = async () => (await system.get('carla.coordinator', `/api/returns/${caseRef}/handover`)).body.services as string[];
    await until(async () => (await handed()).includes('SV-15'));

    await page.reload();
    expect(await form.getByLabel('What is the person’s choice?').innerText()).not.toContain('Accepts');
    await form.getByRole('button', { name: 'Record the choice' }).click();
    await form.getByText(/This ends family tracing/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await until(async () => !(await handed()).includes('SV-15'));
    expect(await handed()).toContain('SV-23');
    const partner = await consoles.at('carla.coordinator', '/alerts');
    await inLongList(partner.getByText(textOf('alerts:do.tracing-over')), 'waitFor');
  });
});
