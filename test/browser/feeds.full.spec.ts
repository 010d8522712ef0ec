import { until } from '@safeguard/testing';
import { FeedServer, gdacsFeed } from '../../apps/country-risk/test/feed-server.js';
import { ConsoleInBrowser } from './browser.js';
import { expectNoPageDefects } from './page-checks.js';

let consoles: ConsoleInBrowser;
let feeds: FeedServer;
beforeAll(async () => {
  const now = new Date();
  feeds = await FeedServer.start();
  feeds.serve('gdacs', gdacsFeed(now, [{ id: 901, country: 'Banda Sea', level: 'Orange' }]));
  const kenya = { 'country-iso': 'KE', 'advisory-state': 1, 'date-published': { date: now.toISOString() } };
  feeds.serve('travel-ca', () => ({ data: { KE: kenya } }));
  consoles = await ConsoleInBrowser.start({ ...feeds.settings('gdacs,travel-ca,reliefweb'), COUNTRY_RISK_FEED_POLL_MS: '200' });
});
afterAll(async () => {
  await consoles.stop();
  await feeds.stop();
});

test('an analyst opens the feeds from an alert, sees the failures, and applies the pending import', async () => {
  const openAlerts = async (): Promise<{ reasons: string[] }[]> => (await consoles.system.get('ana.analyst', '/api/alerts')).body.items;
  await until(async () => (await openAlerts()).some(({ reasons }) => reasons.includes('feed-waiting')));
  const page = await consoles.signIn('ana.analyst', '/alerts');
  await page.getByText('Changes that lower a country’s risk are waiting for review').first().waitFor();
  await page.getByRole('main').getByRole('link', { name: 'Indicator imports' }).first().click();

  const list = page.getByRole('list', { name: 'Automatic feeds' });
  await list.getByText('Set it in COUNTRY_RISK_FEED_TOKENS').waitFor();
  expect(await list.innerText()).toMatch(/Banda Sea.*Failed.*waiting for your review: Kenya/s);
  await expectNoPageDefects(page, 'the feeds', 'light');

  await page.getByRole('link', { name: 'Review the changes' }).click();
  await page.getByRole('button', { name: 'Apply all changes' }).click();
  await page.getByText('Countries changed: 1').waitFor();
  await until(async () => (await openAlerts()).every(({ reasons }) => !reasons.includes('feed-waiting')));
  expect(consoles.takePageErrors()).toEqual([]);
});
