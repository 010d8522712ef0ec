import { readFileSync } from 'node:fs';
import { addHours } from '@safeguard/contracts';
import type { Locator, Page } from 'playwright-core';
import { CasesLoader } from '../../apps/demonstration/src/cases.loader.js';
import { INVENTED_CASES } from '../../apps/demonstration/src/invented-cases.js';
import { PublicApi } from '../../apps/demonstration/src/public-api.client.js';
import { waitForState } from '../e2e/cases.js';
import { ConsoleInBrowser, cutOffTexts, overflowingElements } from './browser.js';
import { textOf } from './interactions.js';

/** The italic names in the numbered steps of the README's tour. Each is something to choose, in this order. */
const [, TOUR = ''] = /^## A five-minute tour$([^]*?)^## /m.exec(readFileSync('README.md', 'utf8')) ?? [];
const NAMES = (TOUR.match(/^\d\. .*/gm) ?? []).flatMap((step) => [...step.matchAll(/_([^_]+)_/g)].map(([, name = '']) => name));

let consoles: ConsoleInBrowser;
let goingHome: string;
let forced: string;

/** Loads one of the demonstration's cases on the day that the demonstration does. */
async function load(name: string): Promise<string> {
  const { system } = consoles;
  const invented = INVENTED_CASES.find((each) => each.name === name)!;
  const { baseline } = JSON.parse(readFileSync('deploy/local/demo-cases.json', 'utf8'));
  const loader = new CasesLoader(new PublicApi(system.address, system.signInIssuer), baseline, () => system.clock.now());
  await system.advance({ days: -(invented.daysAgo ?? 0) });
  const caseRef = await loader.loadOne(invented, name.replace(' ', '-'));
  await system.settled();
  await system.advance({ days: invented.daysAgo ?? 0 });
  return caseRef;
}

beforeAll(async () => {
  consoles = await ConsoleInBrowser.start({ GATEWAY_DEMONSTRATION: 'true' });
  // The invented partners were vetted just now, so they must be dated back too.
  await consoles.system.rows(
    'reintegration-partner',
    'UPDATE partner SET code_of_conduct_on = code_of_conduct_on - 7, conflict_declared_on = conflict_declared_on - 7',
  );
  goingHome = await load('Florin Adrevoc');
  await load('Ioana Selvarin');
  forced = await load('Davit Korvelan');
});
afterAll(() => consoles.stop());
afterEach(() => expect(consoles.takePageErrors()).toEqual([]));

const fill = (page: Page, key: string, text: string): Promise<void> => page.getByLabel(textOf(key)).first().fill(text);
const inHours = (hours: number): string =>
  addHours(consoles.system.clock.now(), hours).toLocaleString('sv', { timeZone: 'Europe/Vienna' }).slice(0, 16).replace(' ', 'T');

/** What the tour leaves to the reader's own words, by the button that sends it. */
const ENTRIES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'case:decision.send': (page) => fill(page, 'case:decision.reasons', 'He asks to go home, and support is confirmed.'),
  async 'journey:plan'(page) {
    const flight = { from: 'Vienna', to: 'Iași', carrier: 'XX 123', departsLocal: inHours(3), arrivesLocal: inHours(8) };
    for (const [field, text] of Object.entries(flight)) await fill(page, `journey:${field}`, text);
    await page.getByLabel(textOf('journey:fromCountry')).selectOption('AT');
  },
  async 'journey:check.save'(page) {
    const yes = page.getByRole('form', { name: textOf('journey:before-leaving') }).getByLabel(textOf('journey:yes'));
    for (const each of await yes.all()) await each.click();
  },
};

const CONTROLS = 'a, button, label, details:not([open]) > summary';

/** Finds the first control with a text that begins with the name, and does not go on as a longer phrase. */
function control(page: Page, name: string): Locator {
  const text = page.getByText(new RegExp(`^\\s*${RegExp.escape(name)}(?! ?[a-z])`));
  const controls = page.locator(CONTROLS).filter({ visible: true });
  return controls.filter({ has: text }).or(controls.and(text)).first();
}

async function choose(page: Page, name: string): Promise<void> {
  const target = control(page, name);
  await target.waitFor({ timeout: 30_000 }).catch(async (cause: unknown) => {
    throw new Error(`The tour names "${name}", but the page offers: ${JSON.stringify(await page.locator(CONTROLS).allInnerTexts())}`, {
      cause,
    });
  });
  for (const [key, enter] of Object.entries(ENTRIES)) if (textOf(key).test(name)) await enter(page);
  const isSwitch = (await target.getAttribute('aria-pressed')) === 'false';
  await Promise.all([isSwitch && page.waitForEvent('load'), target.click()]);
  await page.locator('button[data-loading]').first().waitFor({ state: 'detached' });
  await consoles.system.settled();
}

test('the README’s tour, followed by its own names, takes one person home and holds a forced return', async () => {
  const { system } = consoles;
  const page = await consoles.visit('/auth/sign-in');
  for (const name of NAMES) await choose(page, name);

  await waitForState(system, goingHome, 'departed');
  expect(await waitForState(system, forced, 'blocked')).toMatchObject({ halts: ['warning'], facts: { returnBasis: 'forced' } });
  const { items } = (await system.get('mona.monitor', `/api/alerts?list=open&caseRef=${forced}`)).body;
  expect(new Set(items.map(({ incident }: { incident: string }) => incident)).size).toBe(1);
});

test('on a phone, a switch of roles stays on the case if the new role may open it, and clears the device', async () => {
  const page = await consoles.signIn('olga.officer', `/returns/${forced}`, { width: 360 });
  const switchTo = async (user: string, path: RegExp): Promise<void> => {
    await Promise.all([page.waitForEvent('load'), page.getByRole('combobox', { name: 'Switch role' }).selectOption(user)]);
    await page.waitForURL(({ pathname }) => path.test(pathname));
    await page.getByRole('heading', { level: 1 }).waitFor();
  };
  await page.getByText('Davit Korvelan').first().waitFor();
  expect([...(await overflowingElements(page)), ...(await cutOffTexts(page))]).toEqual([]);
  await page.evaluate("caches.open('left-behind')");

  await switchTo('mona.monitor', new RegExp(forced));
  expect(await page.locator('main').innerText()).not.toContain('Korvelan');
  expect(await page.evaluate("caches.has('left-behind')")).toBe(false);
  await switchTo('oskar.officer', /^\/returns$/);
});
