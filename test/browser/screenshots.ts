import { mkdir, writeFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { baselineCase, inState, ready, registered } from '../e2e/cases.js';
import { ConsoleInBrowser, show } from './browser.js';
import { examples, signedOnce } from './examples.js';
import { letTimePass } from './past.js';
import { addressOf, ALIKE, SCREENS } from './screens.js';

const { SCREENSHOTS_FOLDER: folder = 'docs/screens', SCREENSHOTS_LOOK = '{}', SCREENSHOTS_ONLY = '' } = process.env;
const look = JSON.parse(SCREENSHOTS_LOOK) as { language?: string; scheme?: 'light' | 'dark'; width?: number };

/** Parts of a screen load after its heading. This resolves once the page has fetched nothing for a moment. */
const HAS_LOADED = `new Promise((resolve) => {
  let timer = setTimeout(resolve, 700);
  new PerformanceObserver(() => {
    clearTimeout(timer);
    timer = setTimeout(resolve, 700);
  }).observe({ type: 'resource' });
})`;

/** The generated names of other tests would distract in a picture. */
const named = (body: object, given: string, family: string): object => ({
  ...body,
  persons: [{ role: 'principal', ageBand: '21-29', identity: { names: [{ given, family }], birthDate: '2001-05-06' } }],
});

/** Small enough to keep beside the text; as a PNG where somebody wants to look closely. */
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

test('a picture of every screen', async () => {
  const consoles = await ConsoleInBrowser.start();
  try {
    const { mesh } = consoles;
    await mkdir(folder, { recursive: true });
    const blocked = await registered(
      mesh,
      named(
        baselineCase(mesh, { facts: { threatsReceived: 'yes', seriousIllness: 'unknown' }, without: ['EV-17', 'EV-04'] }),
        'Mirela',
        'Dorvani',
      ),
    );
    await registered(mesh, baselineCase(mesh, { facts: { destinationCountry: 'GE', destinationRegion: 'GE-TB' } }));
    await registered(mesh, baselineCase(mesh, { without: ['EV-12'] }));
    await inState(mesh, await registered(mesh, baselineCase(mesh)), 'awaiting-support');
    const approved = await ready(mesh, named(baselineCase(mesh), 'Teuta', 'Lesmiri'));
    const reasons = 'Every safeguard is satisfied and support is confirmed.';
    await mesh.send('olga.officer', 'post', `/api/returns/${approved}/decision`, { outcome: 'approve', reasons }, 1);
    await inState(mesh, blocked, 'blocked');
    await letTimePass(mesh);
    const shown = { ...(await examples(mesh, blocked)), decided: approved, proposed: await signedOnce(mesh) };
    const isWanted = (name: string): boolean => new RegExp(SCREENSHOTS_ONLY).test(name);
    if (isWanted('signed-out')) {
      const page = await consoles.visit('/', look);
      await page.getByRole('heading', { level: 1 }).waitFor();
      await picture(page, 'signed-out');
    }
    for (const [user, screens] of [...SCREENS, ...ALIKE]) {
      const wanted = Object.entries(screens).filter(([name]) => isWanted(name));
      const isFirst = user === 'olga.officer' && isWanted('first-steps');
      if (wanted.length === 0 && !isFirst) continue;
      const page = await consoles.signIn(user, '/', look);
      await page.locator('nav a').first().waitFor({ state: 'attached' });
      if (isFirst) await picture(page, 'first-steps');
      // They have read them.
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
