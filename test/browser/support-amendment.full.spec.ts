import { until } from '@safeguard/testing';
import type { Page } from 'playwright-core';
import { baselineCase, caseOf, dayFrom, registerCase, requestFor } from '../e2e/cases.js';
import { accessibilityViolations, ConsoleInBrowser, clippedElements, show, overflowingElements, unlabelled } from './browser.js';
import { textOf } from './interactions.js';
import { PHONE } from './roles/support.js';

let consoles: ConsoleInBrowser;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start({ NOTIFICATION_PUBLIC_URL: 'https://safeguard.example.org' });
});
afterAll(() => consoles.stop());
afterEach(() => expect(consoles.takePageErrors()).toEqual([]));

const button = (page: Page, key: string, language = 'en') => page.getByRole('button', { name: textOf(key, language) });

async function expectAccessible(page: Page, name: string): Promise<void> {
  const found = [
    await accessibilityViolations(page),
    await overflowingElements(page),
    await clippedElements(page),
    await unlabelled(page),
  ].flat();
  expect({ name, found }).toEqual({ name, found: [] });
}

/** Reaches the control using only the Tab key, and presses Enter. */
async function pressByKeyboard(page: Page, key: string): Promise<void> {
  const focused = button(page, key).and(page.locator(':focus'));
  await button(page, key).waitFor();
  for (let stops = 0; stops < 150 && (await focused.count()) === 0; stops += 1) await page.keyboard.press('Tab');
  expect(await focused.count()).toBe(1);
  await page.keyboard.press('Enter');
}

async function postpone(caseRef: string, days: number): Promise<void> {
  const { system } = consoles;
  const [{ id }, { revision }] = [await requestFor(system, caseRef), (await caseOf(system, caseRef)).body as { revision: number }];
  const change = { travelWindow: { earliest: dayFrom(system, days), latest: dayFrom(system, days) }, facts: { otherDebts: 'yes' } };
  expect((await system.send('olga.officer', 'patch', `/api/returns/${caseRef}`, change, revision)).status).toBeLessThan(300);
  await until(async () => (await requestFor(system, caseRef)).id !== id);
}

test('an officer sends a provisional request, and partners see its amendment on their page and through their link', async () => {
  const { system } = consoles;
  const facts = { destinationCountry: 'GE', destinationRegion: 'GE-TB', languages: ['ka'], gender: 'unknown', safeHousing: 'no' };
  const caseRef = await registerCase(system, baselineCase(system, { facts, without: ['EV-16'] }));
  const { id } = await requestFor(system, caseRef);
  const partner = await consoles.at('carla.coordinator', '/requests', PHONE);
  await partner.getByText(textOf('partner:requests.empty')).waitFor();
  await partner.getByRole('radiogroup').getByText(textOf('partner:show.all')).click();
  await partner.getByText(textOf('partner:provisional')).click();
  await partner.getByText(textOf('answer:provisional')).waitFor();
  expect(await partner.locator('main').innerText()).not.toContain('gender.unknown');
  await expectAccessible(partner, 'provisional');

  const officer = await consoles.at('olga.officer', `/returns/${caseRef}/support`, PHONE);
  await button(officer, 'support:request.send').waitFor();
  await expectAccessible(officer, 'officer');
  await pressByKeyboard(officer, 'support:request.send');
  await officer.getByText(textOf('support:request.sent')).waitFor();
  const mail = await until(() => system.mail.mails.find(({ text }) => text?.includes('/api/answers/') === true));
  const link = /\/api\/answers\/\S+/.exec(mail.text!)![0];

  // The open page fetches the amendment when the reader returns to it.
  await postpone(caseRef, 12);
  await partner.evaluate(`{
    const { now } = Date;
    Date.now = () => now() + 10_000;
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
    setTimeout(() => (Date.now = now));
  }`);
  await partner.getByRole('region', { name: textOf('answer:changes.title') }).waitFor();
  expect(await button(partner, 'partner:request.yes').count()).toBe(0);
  await expectAccessible(partner, 'amended');
  await pressByKeyboard(partner, 'answer:amended.checked');
  await pressByKeyboard(partner, 'answer:other');
  await partner.getByRole('radio', { name: textOf('answer:other.dates') }).check();
  await expectAccessible(partner, 'other-answers');
  expect(await system.rows('reintegration-partner', 'SELECT FROM confirmation')).toEqual([]);

  const arabic = await consoles.at('carla.coordinator', `/requests/${id}`, { ...PHONE, language: 'ar' });
  await button(arabic, 'partner:request.yes', 'ar').waitFor();
  await expectAccessible(arabic, 'amended-ar');
  for (const language of ['en', 'ar']) await expectAccessible(await consoles.visit(`${link}?lang=${language}`, PHONE), `link-${language}`);
  await system.rows('reintegration-partner', `UPDATE letter SET expires_at = offered_at + interval '1 millisecond'`);
  const expired = await consoles.visit(link, PHONE);
  await expectAccessible(expired, 'link-expired');
  await expired.getByRole('button', { name: 'Send a new link' }).click();
  await expired.getByText('A new link is on its way').waitFor();
});

test('a confirmation made offline shows as unsent until the server accepts it, and never covers a later amendment', async () => {
  const { system } = consoles;
  const caseRef = await registerCase(system, baselineCase(system));
  const { id } = await requestFor(system, caseRef);
  const page = await consoles.signIn('carla.coordinator', `/requests/${id}`, PHONE);
  const confirmations = () => system.rows('reintegration-partner', 'SELECT FROM confirmation WHERE case_ref = $1', [caseRef]);
  const confirmOffline = async (): Promise<void> => {
    await button(page, 'partner:request.yes').waitFor();
    await page.context().setOffline(true);
    await button(page, 'partner:request.yes').click();
    await page.getByText(textOf('answer:unsent')).waitFor();
  };
  await confirmOffline();
  await expectAccessible(page, 'unsent');
  await postpone(caseRef, 12);
  await page.context().setOffline(false);
  await page.getByText(textOf('partner:letters.refused')).waitFor();
  await button(page, 'answer:amended.checked').click();
  await expectAccessible(page, 'refused');
  expect(await confirmations()).toEqual([]);

  // The unsent confirmation survives a reload, and is sent from any page.
  await confirmOffline();
  await page.route('**/confirmation', (route) => route.abort());
  await page.context().setOffline(false);
  await page.reload();
  await show(page, '/requests');
  await page.getByText(textOf('partner:letters.unsent')).waitFor();
  await page.unroute('**/confirmation');
  await until(async () => (await caseOf(system, caseRef)).body.support.uncovered.length === 0, 30_000);
  await page.getByText(textOf('partner:letters.unsent')).waitFor({ state: 'detached' });
  expect(await confirmations()).toHaveLength(1);
});
