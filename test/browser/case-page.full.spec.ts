import { caseNumberOf } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import type { Page } from 'playwright-core';
import { baselineCase, caseOf, dayFrom, inState, ready, registered } from '../e2e/cases.js';
import { ConsoleInBrowser, show } from './browser.js';
import { nextStep, openTab } from './case-tabs.js';
import { keyboardOf, saying } from './hands.js';
import { findsNothing } from './looking.js';
import { sent } from './officer-steps.js';
import { legsTo } from './support-cases.js';

const APPROVE = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
const LAPTOP = { width: 1_366, height: 800 };

describe('the case page', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.complained()).toEqual([]));
  beforeEach(() => consoles.lookAway());

  const offers = (page: Page, step: string) => nextStep(page).getByText(saying(`case-page:go.${step}`));
  const group = (page: Page, name: string) => page.getByRole('region', { name: saying(`case-page:${name}.title`) });

  test('shows an incomplete case as in progress, with the next task above the fold', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, { ...baselineCase(mesh), evidence: [] });
    await inState(mesh, caseRef, 'blocked');
    const page = await consoles.at('olga.officer', '/');
    await page.evaluate("localStorage.setItem('guided', 'yes')");
    await page.reload();
    await page.setViewportSize(LAPTOP);
    await show(page, `/returns/${caseRef}`);
    await page.getByRole('heading', { level: 1, name: caseNumberOf(caseRef) }).waitFor();
    await offers(page, 'task').waitFor();
    await page.getByText(saying('tasks:progress.in-progress')).waitFor();
    await group(page, 'adverse').getByText(saying('case-page:adverse.none')).waitFor();
    for (const key of ['terms:state.blocked', 'terms:level.high']) expect(await page.getByText(saying(key)).count()).toBe(0);
    const { y, height } = (await nextStep(page).boundingBox())!;
    expect(y + height).toBeLessThan(LAPTOP.height);
    expect(await page.evaluate('document.documentElement.scrollHeight')).toBeLessThan(1_600);
    await findsNothing(page, 'overview', 'light');

    await mesh.send('olga.officer', 'patch', `/api/returns/${caseRef}`, { facts: { realRiskOfHarm: 'yes' } }, 1);
    await offers(page, 'refuse').click();
    await page.getByRole('heading', { level: 1, name: saying('outcome:title.prohibited') }).waitFor();
  });

  test('marks unverified documents before approval, then leads from notification to the journey', async () => {
    const { mesh } = consoles;
    const body = baselineCase(mesh) as { evidence: { kind: string }[] };
    const evidence = body.evidence.map((record) => ({ ...record, document: record.kind === 'EV-17' ? undefined : 'Folder 12' }));
    const caseRef = await ready(mesh, { ...body, evidence });
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    const hands = keyboardOf(page);
    await offers(page, 'check').waitFor();
    await hands.press(saying('case-page:go.check'));
    const unverified = page.getByRole('row').filter({ has: page.getByText(saying('case-page:source.unverified')) });
    expect(
      await unverified
        .getByRole('rowheader')
        .textContent()
        .then((name) => name?.trim()),
    ).toMatch(saying('facts:EV-17'));
    await page.getByText(saying('case-page:check.partners')).waitFor();
    await page.getByLabel(saying('case:decision.approve')).waitFor();
    await findsNothing(page, 'check', 'light');
    await hands.press(saying('case:decision.approve'));
    await hands.write(saying('case:decision.reasons'), APPROVE.reasons);
    await hands.press(saying('case:decision.send'));

    await offers(page, 'notify').waitFor();
    const told = { told: ['person'], language: 'sq', understood: true, copyHandedOver: true };
    await sent(mesh, 'olga.officer', `/api/returns/${caseRef}/notified`, told, 1);
    await offers(page, 'plan').click();
    await page.locator('#next-travel-step:focus').waitFor();
    await sent(mesh, 'olga.officer', '/api/journeys', { legs: legsTo(mesh, 'Day desk'), returns: [caseRef] });
    await openTab(page, 'overview');
    await page.reload(); // a journey booked through the API sends no live update
    await page.getByText(saying('case-page:next.checks-later')).waitFor();
    expect(await page.getByText(saying('officer:worklist.your-turn')).count()).toBe(0);
  });

  test('warns before an edit suspends the approval, then waits for the partner', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh, baselineCase(mesh, { facts: { gender: 'unknown' } }));
    await sent(mesh, 'olga.officer', `/api/returns/${caseRef}/decision`, APPROVE, 1);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/documents`);
    const warning = page.getByText(saying('case-page:suspends.will'));
    await page.getByLabel(saying('facts:document.add')).selectOption('EV-17');
    const outcome = page.getByLabel(saying('case:evidence.outcome'));
    await outcome.selectOption('adverse');
    await warning.waitFor();
    await outcome.selectOption('favourable');
    await page.getByLabel(saying('case:evidence.date')).fill(dayFrom(mesh, 0));
    expect(await warning.count()).toBe(0);
    await page.getByRole('button', { name: saying('case:cancel') }).click();

    await openTab(page, 'overview');
    await page.getByRole('button', { name: saying('case:facts.open') }).click();
    await page.getByLabel(saying('facts:gender')).selectOption('masculine');
    await warning.waitFor();
    await page.getByRole('button', { name: saying('case:facts.save') }).click();
    await page.getByText(saying('case:answer.suspended')).waitFor();
    await mesh.send('olga.officer', 'patch', `/api/returns/${caseRef}`, { addedServices: ['SV-07'] }, 2);
    await until(async () => (await caseOf(mesh, caseRef)).body.turn.codes.includes('SV-07'));
    const { items } = (await mesh.get('olga.officer', `/api/returns?q=${caseNumberOf(caseRef)}`)).body;
    expect(items).toMatchObject([{ turnOf: 'partner-coordinator', yourTurn: false }]);
    await offers(page, 'support').waitFor();
  });

  test('does not ask for later travel dates merely because services usually need more notice', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, { ...baselineCase(mesh), addedServices: ['SV-22'] });
    await until(async () => (await caseOf(mesh, caseRef)).body.support?.uncovered.includes('SV-22'));
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/decision`);
    await page.getByText(saying('case-page:short-notice')).waitFor();
    expect(await page.getByText(saying('journey:after-window')).count()).toBe(0);
  });

  test('keeps a half-filled form in a safeguard while a new revision is reviewed', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh, { without: ['EV-17'] }));
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/review`);
    await page.getByRole('button', { name: /^Fitness to travel/ }).click();
    await page.getByRole('button', { name: /^Record: / }).click();
    const address = page.getByLabel(saying('case:ask.email'));
    await address.fill('ada@pract');
    // The review may be there before the page has looked.
    await page.route(`**/api/returns/${caseRef}`, async (route) => {
      const response = await route.fetch();
      const found = (await response.json()) as { revision: number };
      const unreviewed = found.revision > 1 ? { state: 'under-review', review: null, openSafeguards: [] } : {};
      await route.fulfill({ response, json: { ...found, ...unreviewed } });
    });
    await mesh.send('omar.officer', 'patch', `/api/returns/${caseRef}`, { facts: { otherDebts: 'yes' } }, 1);
    await page.getByText(saying('case:changed.title')).waitFor();
    expect(await address.inputValue({ timeout: 2_000 })).toBe('ada@pract');
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });
});
