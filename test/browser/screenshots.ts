import { readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { baselineCase, waitForState, createReadyCase, registerCase } from '../e2e/cases.js';
import { ConsoleInBrowser, show } from './browser.js';
import { examples, signedOnce } from './examples.js';
import { addHistoricalData } from './past-statistics.js';
import { addressOf, ROLE_VARIANTS, SCREENS } from './screens.js';

const { SCREENSHOTS_FOLDER: folder = 'docs/screens', SCREENSHOTS_LOOK = '{}', SCREENSHOTS_ONLY = '' } = process.env;
const displayMode = JSON.parse(SCREENSHOTS_LOOK) as { language?: string; scheme?: 'light' | 'dark'; width?: number };

/** Parts of a screen load after its heading. This resolves once the page has fetched nothing for a moment. */
const HAS_LOADED = `new Promise((resolve) => {
  let timer = setTimeout(resolve, 700);
  new PerformanceObserver(() => {
    clearTimeout(timer);
    timer = setTimeout(resolve, 700);
  }).observe({ type: 'resource' });
})`;

/** Gives the person a readable name, because the generated names of other tests would distract in a picture. */
const named = (body: object, given: string, family: string): object => ({
  ...body,
  persons: [{ role: 'principal', ageBand: '21-29', identity: { names: [{ given, family }], birthDate: '2001-05-06' } }],
});

/** Saves a small WebP for the documentation, or a full-page PNG if another folder is set. */
async function picture(page: Page, name: string): Promise<void> {
  await page.evaluate(HAS_LOADED);
  await page.evaluate('document.fonts.ready');
  if (folder !== 'docs/screens') {
    await page.screenshot({ path: `${folder}/${name}.png`, fullPage: true });
    return;
  }
  const browser = await page.context().newCDPSession(page);
  const { data } = await browser.send('Page.captureScreenshot', { format: 'webp', quality: 40 });
  await writeFile(`${folder}/${name}.webp`, data, 'base64');
}

test('retakes the manual’s pictures, or pictures every screen if another folder is set', async () => {
  const consoles = await ConsoleInBrowser.start();
  try {
    const { system } = consoles;
    await mkdir(folder, { recursive: true });
    const blocked = await registerCase(
      system,
      named(
        baselineCase(system, { facts: { threatsReceived: 'yes', seriousIllness: 'unknown' }, without: ['EV-17', 'EV-04'] }),
        'Mirela',
        'Dorvani',
      ),
    );
    await registerCase(system, baselineCase(system, { facts: { destinationCountry: 'GE', destinationRegion: 'GE-TB' } }));
    await registerCase(system, baselineCase(system, { without: ['EV-12'] }));
    await waitForState(system, await registerCase(system, baselineCase(system)), 'awaiting-support');
    const approved = await createReadyCase(system, named(baselineCase(system), 'Teuta', 'Lesmiri'));
    const reasons = 'Every safeguard is satisfied and support is confirmed.';
    await system.send('olga.officer', 'post', `/api/returns/${approved}/decision`, { outcome: 'approve', reasons }, 1);
    await waitForState(system, blocked, 'blocked');
    await addHistoricalData(system);
    const shown = { ...(await examples(system, blocked)), decided: approved, proposed: await signedOnce(system) };
    const manual = readFileSync('docs/reference/screens.md', 'utf8');
    const isWanted = (name: string): boolean =>
      new RegExp(SCREENSHOTS_ONLY).test(name) && (folder !== 'docs/screens' || manual.includes(`/${name}.webp`));
    if (isWanted('signed-out')) {
      const page = await consoles.visit('/', displayMode);
      await page.getByRole('heading', { level: 1 }).waitFor();
      await picture(page, 'signed-out');
    }
    for (const [user, screens] of [...SCREENS, ...ROLE_VARIANTS]) {
      const wanted = Object.entries(screens).filter(([name]) => isWanted(name));
      const isFirst = user === 'olga.officer' && isWanted('first-steps');
      if (wanted.length === 0 && !isFirst) continue;
      const page = await consoles.signIn(user, '/', displayMode);
      await page.locator('nav a').first().waitFor({ state: 'attached' });
      if (isFirst) await picture(page, 'first-steps');
      // Marks the first-steps guide as read.
      await page.evaluate("localStorage.setItem('guided', 'yes')");
      await page.reload();
      await page.locator('nav a').first().waitFor({ state: 'attached' });
      for (const [name, path] of wanted) {
        await show(page, addressOf(path, shown));
        await page.waitForLoadState('networkidle');
        await picture(page, name);
      }
      await page.context().close();
    }
  } finally {
    await consoles.stop();
  }
}, 1_200_000);
