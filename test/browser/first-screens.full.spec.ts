import type { Page, Route } from 'playwright-core';
import { readFileSync } from 'node:fs';
import { FULL_RUN, inFullRun, until } from '@safeguard/testing';
import { CasesLoader } from '../../apps/demonstration/src/cases.loader.js';
import { INVENTED_CASES } from '../../apps/demonstration/src/invented-cases.js';
import { MissionsLoader } from '../../apps/demonstration/src/missions.loader.js';
import { PlansLoader } from '../../apps/demonstration/src/plans.loader.js';
import { PublicApi } from '../../apps/demonstration/src/public-api.client.js';
import { ConsoleInBrowser, show } from './browser.js';
import { keyboardOf, textOf } from './interactions.js';
import { checkStep, expectNoPageDefects } from './page-checks.js';
import { chooseListTool, queueLink } from './worklist-steps.js';

// These tests count the demonstration's cases, so they need their own system.
let consoles: ConsoleInBrowser;
let loader: CasesLoader;
let plans: PlansLoader;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start();
  const { system } = consoles;
  const { baseline } = JSON.parse(readFileSync('deploy/local/demo-cases.json', 'utf8'));
  loader = new CasesLoader(new PublicApi(system.address, system.signInIssuer), baseline, () => system.clock.now());
  plans = new PlansLoader(new PublicApi(system.address, system.signInIssuer), () => system.clock.now());
  await plans.setTerms();
});
afterAll(() => consoles.stop());
afterEach(() => expect(consoles.takePageErrors()).toEqual([]));

const closeGuide = (page: Page) => page.getByRole('button', { name: textOf('app:guide.close') }).click();
const column = (page: Page, at: number) => page.locator(`main tbody tr[data-index] > :nth-child(${at})`).allInnerTexts();
const destinations = async (page: Page) => (await column(page, 2)).map((text) => text.split(/\s/)[0]);

inFullRun('a counsellor without a case learns how to get one', async () => {
  const page = await consoles.signIn('konrad.counsellor');
  await page.getByText(textOf('officer:worklist.ask-access')).waitFor();
  await expectNoPageDefects(page, 'no access', 'light');
  await page.context().close();
});

test('the invented cases reach their stages, and a resumed load adds none twice', async () => {
  expect(await loader.load(INVENTED_CASES.slice(0, 5))).toEqual([]);
  expect(await loader.load()).toEqual([]);
  const { body } = await consoles.system.get('olga.officer', '/api/returns');
  expect(body.items.map(({ state }: { state: string }) => state).reverse()).toEqual(INVENTED_CASES.map(({ goal }) => goal));
});

test('the demonstration has one report with a recommendation, however often it is loaded', async () => {
  const { system } = consoles;
  const missions = new MissionsLoader(new PublicApi(system.address, system.signInIssuer), () => system.clock.now());
  expect([await missions.load(), await missions.load()]).toEqual([[], []]);
  expect((await system.get('sara.senior', '/api/missions')).body.items).toMatchObject([{ state: 'issued' }]);
  expect((await system.get('sara.senior', '/api/recommendations')).body.items).toMatchObject([{ state: 'open' }]);
});

test('the demonstration has one plan with a waiting claim, however often it is loaded', async () => {
  expect([await plans.load(), await plans.load()]).toEqual([[], []]);
  expect((await consoles.system.get('olga.officer', '/api/plans/claims')).body.items).toMatchObject([
    { amount: 30_000, state: 'submitted' },
  ]);
});

test('an officer sees twelve cases at once, sorts them and reads the charts, all by keyboard', async () => {
  const page = await consoles.signIn('olga.officer', '/');
  await page.setViewportSize({ width: 1_280, height: 800 });
  await closeGuide(page);
  await page.locator('.demonstration').waitFor();
  await page.getByText(textOf('officer:worklist.tasks')).first().waitFor();
  const twelfth = await page.locator('main tbody tr[data-index="11"]').boundingBox();
  await checkStep(page, 'worklist');
  expect(twelfth!.y + twelfth!.height).toBeLessThanOrEqual(800);

  const hands = keyboardOf(page);
  await hands.press(textOf('officer:column.destination'));
  await until(async () => (await destinations(page)).join().startsWith('Albania,Albania'));
  await page.keyboard.press('Space');
  await until(async () => (await destinations(page))[0] === 'Ukraine');
  expect(await page.locator('[aria-sort=descending]').innerText()).toMatch(textOf('officer:column.destination'));

  await show(page, '/dashboard');
  await until(async () => (await page.getByRole('table').count()) === 3);
  await checkStep(page, 'dashboard');
  const stages = page.getByRole('region', { name: textOf('dashboard:stages') });
  const approved = stages.getByRole('row').filter({ has: page.getByRole('rowheader', { name: textOf('terms:state.approved') }) });
  expect(await approved.getByRole('cell').innerText()).toBe('2');
  await page.context().close();
});

test('an officer filters for forced returns, finds the list unchanged after opening a case, and hides names for good', async () => {
  const page = await consoles.at('olga.officer', '/returns', { width: 1_366 });
  await closeGuide(page);
  await queueLink(page, 'all').click();
  await page.getByRole('button', { name: textOf('officer:worklist.filter') }).click();
  await page.getByLabel(textOf('officer:register.returnBasis')).selectOption('forced');
  await page.getByLabel(textOf('officer:worklist.officer')).selectOption({ label: 'Omar Officer' });
  const forced = (await consoles.system.get('olga.officer', '/api/returns?returnBasis=forced&order=due&names=true')).body.items;
  const items = forced.filter(({ responsibleOfficer }) => responsibleOfficer.endsWith('|omar.officer'));
  const rows = items.map(({ caseNumber, name }) => `${name}\n${caseNumber}`);
  expect(rows.length).toBeGreaterThan(0);
  const isFiltered = () => until(async () => (await column(page, 1)).join() === rows.join());
  await isFiltered();
  await checkStep(page, 'worklist-filtered');

  await page.getByRole('link', { name: items[0].caseNumber }).click();
  await page.getByRole('heading', { level: 1, name: items[0].caseNumber }).waitFor();
  await page.getByText(items[0].name, { exact: true }).waitFor();
  expect(await page.title()).not.toContain(items[0].name);
  await checkStep(page, 'case-header');
  await page.goBack();
  await isFiltered();

  await chooseListTool(page, 'select');
  await page.getByLabel(textOf('officer:worklist.choose-all')).check();
  await page.getByText(`Selected: ${rows.length}`).waitFor();

  await chooseListTool(page, 'hide-names');
  await page.getByRole('link', { name: items[0].caseNumber, exact: true }).waitFor();
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.reload();
  await page.getByRole('columnheader', { name: textOf('officer:column.case') }).waitFor();
  expect(asked.filter((address) => address.includes('names=true'))).toEqual([]);
  await page.context().close();
});

test('an approved return names its next step, and a monitor finds the child but is offered no names', async () => {
  const { items } = (await consoles.system.get('olga.officer', '/api/returns?state=approved')).body;
  expect(items.map(({ nextStep }) => nextStep.action)).toContain('notify');
  const page = await consoles.signIn('mona.monitor', '/returns', { width: 1_366 });
  await page.getByRole('button', { name: textOf('officer:worklist.filter') }).click();
  await page.getByLabel(textOf('officer:worklist.children')).check();
  await until(async () => {
    const rows = (await column(page, 2)).map((text) => text.replace(/\s+/g, ' '));
    return rows.includes('Moldova Child Assisted voluntary') && rows.every((row) => row.includes(' Child '));
  });
  expect(await page.getByText(textOf('officer:worklist.names')).count()).toBe(0);
  await page.context().close();
});

test('a returning officer’s worklist needs one round trip', async () => {
  const page = await consoles.signIn('olga.officer', '/returns');
  await until(() => page.evaluate("caches.open('console').then((files) => files.match('/')).then(Boolean)"));
  // The network answers only the user and the list, and neither until both have been requested.
  const awaited = new Map<string, Route>();
  await page.goto('about:blank');
  await page.context().route('**', (route) => {
    const { pathname } = new URL(route.request().url());
    if (['/auth/me', '/api/returns'].includes(pathname)) awaited.set(pathname, route);
  });
  await page.goto(`${consoles.system.address}/`, { waitUntil: 'commit' });
  await until(() => awaited.size === 2);
  await Promise.all([...awaited.values()].map((route) => route.continue()));
  await page.locator('main tbody tr[data-index]').first().waitFor();
  await page.context().close();
});

/** Finds words that wrap inside a cell, and tables that are wider than their frame. */
const FIND_LAYOUT_FAULTS = `[...document.querySelectorAll('.work-list')].flatMap((list) => {
  const found = list.scrollWidth > list.clientWidth ? ['clipped by ' + (list.scrollWidth - list.clientWidth)] : [];
  const texts = document.createTreeWalker(list, NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode()); )
    for (const { 0: word, index } of text.data.matchAll(/\\p{L}+/gu)) {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) found.push(word);
    }
  return found;
})`;

test.each([
  ['fr', 1_366],
  ['ru', 1_200],
  ['fr', 360],
  ['ar', 360],
])('the worklist in %s at %i px clips nothing and breaks no word', async (language, width) => {
  const page = await consoles.signIn('olga.officer', '/', { language, width });
  await page.getByRole('button', { name: textOf('app:guide.close', language) }).click();
  await page.locator('main tbody tr[data-index]').first().waitFor();
  await checkStep(page, `worklist-${language}-${width}`);
  expect(await page.evaluate(FIND_LAYOUT_FAULTS)).toEqual([]);
  await page.context().close();
});

test('a monitor reaches all reports from one menu entry, and empty statistics say when they start', async () => {
  const page = await consoles.signIn('mona.monitor', '/statistics');
  await page.getByRole('heading', { name: textOf('statistics:first.title') }).waitFor();
  await checkStep(page, 'reports-empty');
  const tabs = page.getByRole('navigation', { name: textOf('app:reports') }).getByRole('link');
  for (const name of ['dashboard:menu', 'samples:menu', 'statistics:menu']) await tabs.filter({ hasText: textOf(name) }).waitFor();
  expect(await page.locator('a.menu-entry[aria-current=true]').innerText()).toMatch(textOf('app:reports'));
  await page.getByRole('link', { name: /today.*Dashboard/ }).click();
  await page.getByText(textOf('dashboard:explained')).waitFor();
  await page.context().close();
});

test('an identification officer starts on the referrals, whose filter survives a visit to another screen', async () => {
  const page = await consoles.signIn('ida.identifier');
  await page.waitForURL(/\/referrals$/);
  const status = page.getByLabel(textOf('app:list.status'));
  await status.selectOption('confirmed');
  await show(page, '/alerts');
  await page.goBack();
  expect(await status.inputValue()).toBe('confirmed');
  await page.context().close();
});

test('a monitor starts on incidents without routine news, and reads the audit log as sentences', async () => {
  const page = await consoles.signIn('mona.monitor');
  await page.locator('.incident').first().waitFor();
  expect(await page.getByText(textOf('alert-titles:alert.AL-01')).count()).toBe(0);
  await show(page, '/record');
  const entry = page.locator('.audit-entry').filter({ hasText: /Olga Officer.? [a-z][a-z ’']+\./ });
  expect(await entry.first().innerText()).not.toMatch(/[{[]|[\da-f]{8}-[\da-f]{4}-/);
  await page.context().close();
});

if (FULL_RUN)
  test.each([
    ['olga.officer', ['/returns', '/dashboard']],
    ['mona.monitor', ['/alerts', '/record', '/dashboard', '/statistics', '/returns']],
    ['konrad.counsellor', ['/returns']],
  ] as const)('the first screens of %s are accessible on a phone, from right to left', async (user, paths) => {
    const page = await consoles.signIn(user, '/', { language: 'ar', scheme: 'dark', width: 360 });
    for (const path of paths) {
      await show(page, path);
      await expectNoPageDefects(page, path, 'Arabic, 360 px');
    }
    await page.context().close();
  });
