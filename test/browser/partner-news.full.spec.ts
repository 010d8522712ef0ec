import { until } from '@safeguard/testing';
import type { Page } from 'playwright-core';
import {
  baselineCase,
  caseOf,
  dayFrom,
  firstVisitDue,
  flightToTirana,
  inState,
  ready,
  registered,
  requestFor,
  takenAway,
} from '../e2e/cases.js';
import { barriers, ConsoleInBrowser, show, sticksOut } from './browser.js';
import { saying } from './hands.js';

const PHONE = { width: 360 };

describe('what partners and officers read about support', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start({ REINTEGRATION_PARTNER_CONTACT_PHONE: '+1 555 0120' });
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.complained()).toEqual([]));
  beforeEach(() => consoles.lookAway());

  async function expectAccessible(page: Page): Promise<void> {
    expect([await barriers(page), await sticksOut(page)]).toEqual([[], []]);
  }
  /** At 360 px, in English and right to left. */
  async function check(user: 'olga.officer' | 'carla.coordinator', path: string, key: string): Promise<Page> {
    const pages = [];
    for (const language of ['ar', 'en']) {
      const page = await consoles.at(user, path, { ...PHONE, language });
      await page.getByText(saying(key, language)).first().waitFor();
      await expectAccessible(page);
      pages.push(page);
    }
    return pages[1]!;
  }

  test('the Support tab says who was asked, and a paused request can only be declined', async () => {
    const { mesh } = consoles;
    const unassessed = await registered(mesh, baselineCase(mesh, { facts: { substanceDependence: 'unknown' } }));
    await requestFor(mesh, unassessed);
    const desk = await check('olga.officer', `/returns/${unassessed}/support`, 'support:table.unassessed');
    await desk.getByText(/^Partners that will be asked/).waitFor();
    expect(await desk.getByText(/^Partners asked/).count()).toBe(0);

    const caseRef = await registered(mesh, baselineCase(mesh));
    const { id } = await requestFor(mesh, caseRef);
    await until(
      async () =>
        (await mesh.rows('reintegration-partner', 'SELECT FROM offer WHERE case_ref = $1 AND sent_terms IS NOT NULL', [caseRef])).length >
        0,
    );
    await mesh.send('mona.monitor', 'post', `/api/returns/${caseRef}/stop`, { reasons: 'A new threat was reported.' });
    await until(async () => (await mesh.get('carla.coordinator', `/api/support-requests/${id}`)).body.paused === true);
    await check('olga.officer', `/returns/${caseRef}/support`, 'support:request.paused-explained');
    const page = await check('carla.coordinator', `/requests/${id}`, 'answer:paused');
    expect(await page.getByRole('button', { name: saying('partner:request.yes') }).count()).toBe(0);
    await page.locator('summary', { hasText: saying('answer:other.decline') }).focus();
    await page.keyboard.press('Enter');
    await page.keyboard.press('Tab');
    expect(await page.getByLabel(saying('answer:reason')).and(page.locator(':focus')).count()).toBe(1);
  });

  test('a booked arrival heads the list, the arrival page is short, and a follow-up describes the person', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    const { id } = await requestFor(mesh, caseRef);
    const approval = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
    await mesh.send(
      'olga.officer',
      'post',
      `/api/returns/${caseRef}/decision`,
      approval,
      (await caseOf(mesh, caseRef)).body.revision as number,
    );
    await mesh.send('olga.officer', 'post', '/api/journeys', { legs: [flightToTirana(dayFrom(mesh, 22), 10)], returns: [caseRef] });
    await until(async () => (await mesh.get('carla.coordinator', '/api/support-requests?booked=true')).body.items.length === 1);
    const page = await check('carla.coordinator', '/requests', 'partner:not-left');
    await page.getByRole('region', { name: 'Expected arrivals: 1' }).getByRole('link').click();
    await page.getByText(/^Arrives .*12:00/).waitFor();
    await expectAccessible(page);
    const desk = await consoles.at('olga.officer', `/returns/${caseRef}/support`);
    await desk.getByRole('row', { name: /Psychosocial counselling Confirmed .*Harbour/ }).waitFor();
    await expectAccessible(desk);

    await show(page, '/follow-ups');
    await takenAway(mesh, caseRef);
    await page.reload();
    await check('carla.coordinator', `/requests/${id}`, 'partner:arrival.other');
    expect(await page.getByRole('link', { name: '+1 555 0120' }).getAttribute('href')).toBe('tel:+15550120');
    expect(await page.evaluate('document.documentElement.scrollHeight')).toBeLessThan(1_500);
    await page.getByRole('button', { name: saying('partner:arrival.safe') }).click();
    await inState(mesh, caseRef, 'arrived');
    await firstVisitDue(mesh, caseRef);
    await check('carla.coordinator', '/follow-ups', 'partner:due');
    await page
      .getByRole('link', { name: /Tiranë · adult · Arrived .*Caseworker on duty/i })
      .first()
      .waitFor();

    // The confirmation's dates have passed.
    await mesh.advance({ days: 30 });
    const later = await consoles.at('olga.officer', `/returns/${caseRef}/support`, { fresh: true });
    await later.getByRole('row', { name: /Psychosocial counselling Confirmed/ }).waitFor();
    expect(await later.getByText('Not yet confirmed').count()).toBe(0);
  });
});
