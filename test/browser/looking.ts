import type { Page } from 'playwright-core';
import { answerWith, cameAlive } from './answers.js';
import type { Answers } from './answers.js';
import { barriers, cutShort, IS_THERE, show, sticksOut, unlabelled } from './browser.js';

/** How a page is looked at: as it comes, or as somebody sees it at 400 % in the dark, from right to left. */
export type Look = 'light' | 'magnified';

/** The same two for whoever has no menu. */
export const LOOKS = [
  { language: 'en', scheme: 'light', width: 1_200 },
  { language: 'ar', scheme: 'dark', width: 320 },
] as const;

const NARROW = { width: 320, height: 800 };
const WIDE = { width: 1_200, height: 800 };

const menuOf = (page: Page) => page.getByRole('banner').getByRole('button').last();

/** The same page in the other look: its language and its colours are chosen in the menu. */
export async function magnify(page: Page): Promise<void> {
  await page.setViewportSize(NARROW);
  await menuOf(page).click();
  await page.locator('#person select:has([value=dark])').selectOption('dark');
  await page.locator('[data-mantine-color-scheme=dark]').waitFor();
  await page.locator('#person select:has([value=ar])').selectOption('ar'); // a form of the page may ask for a language too
  await page.locator('[dir=rtl] h1').waitFor();
}

/** What a program writes where it has no value, or took it for something else. */
const MISWRITTEN = String.raw`document.body.innerText.match(/.{0,40}(?:(?<![\w-])1970(?![\w-])|Invalid Date|\bNaN\b|\bundefined\b|\[object |\{\{\w+\}\}).{0,40}/g) ?? []`;

/** Nothing that keeps somebody out, sticks out, is cut short or miswritten, or runs although it is text. */
export async function findsNothing(page: Page, what: string, how: string): Promise<void> {
  const seen = [
    ...(await sticksOut(page)),
    ...(await cutShort(page)),
    ...(await unlabelled(page)),
    ...(await page.evaluate<string[]>(MISWRITTEN)),
  ];
  const found = [...seen, ...(await barriers(page)), ...(await cameAlive(page))];
  expect({ what, how, found }).toEqual({ what, how, found: [] });
}

/** Checks one step of a journey. With SCREENSHOTS_FOLDER set, it also saves a picture of the step. */
export async function checkStep(page: Page, name: string): Promise<void> {
  const folder = process.env['SCREENSHOTS_FOLDER'];
  if (folder !== undefined) {
    await page.evaluate('scrollTo(0, 0)');
    await page.screenshot({ path: `${folder}/${name}.png`, fullPage: true });
  }
  await findsNothing(page, name, 'journey');
}

/** Words without an end fit on a phone too. */
export async function fitsOnPhone(page: Page, what: string): Promise<void> {
  await page.setViewportSize(NARROW);
  const found = await sticksOut(page);
  await page.setViewportSize(WIDE);
  expect({ what, found }).toEqual({ what, found: [] });
}

/** Forwards and backwards, as the keyboard goes: each, or the label that stands for it, has to be seen, and not to lie under something else. */
const COVERED = `(() => {
  const places = ':is(main, .mantine-AppShell-navbar)';
  const all = [...document.querySelectorAll(places + ' :is(a, button, input, select, textarea)')]
    .filter((each) => each.checkVisibility({ visibilityProperty: true }) && !each.disabled);
  return [...all, ...all.toReversed()].filter((each) => {
    each.focus();
    const shown = each.offsetWidth > 1 ? each : (each.labels?.[0] ?? each);
    const { left, top, width, bottom } = shown.getBoundingClientRect();
    const [from, to] = [Math.max(top, 0), Math.min(bottom, innerHeight)];
    return document.activeElement === each && (to <= from || !document.elementFromPoint(left + width / 2, (from + to) / 2)?.closest(places));
  }).map((each) => 'covered: ' + each.outerHTML.slice(0, 200)).slice(-5);
})()`;

/** A laptop's screen at 400 % is as low as this: whatever has the focus is seen all the same (WCAG 2.4.11). */
export async function focusIsSeen(page: Page, what: string): Promise<void> {
  await page.setViewportSize({ width: 320, height: 256 });
  const found = await page.evaluate(COVERED);
  await page.setViewportSize(NARROW);
  expect({ what, found }).toEqual({ what, found: [] });
}

const OPENS = 'main button[type=button]:not([disabled])';

/** Whatever a click opens in the page is open: every form, and every refusal of what a click would have done. */
async function openEverything(page: Page): Promise<void> {
  await page.evaluate(`[...document.querySelectorAll('${OPENS}')].forEach((each) => each.isConnected && each.click())`);
  await page.waitForLoadState('networkidle');
}

/** What a screen can be in, each as the API answers it. */
export const STATES = ['loading', 'error', 'empty', 'opened'] as const;
type State = (typeof STATES)[number];
const ANSWERS: Readonly<Record<State, Answers>> = { loading: 'loading', error: 'error', empty: 'empty', opened: 'refusing' };

/** Waits for a check, and notes its failure instead of throwing, so that one run lists every finding. */
export type Collect = (check: Promise<void>) => Promise<unknown>;

/** While screens wait for the API, when it gives no answer, where nothing has happened yet, and with everything open that opens. */
export async function screensIn(page: Page, state: State, addresses: readonly string[], look: Look, collect: Collect): Promise<void> {
  await answerWith(page, ANSWERS[state]);
  await page.reload(); // what was fetched before is gone
  for (const address of addresses) {
    await show(page, address, state === 'loading' ? IS_THERE : undefined);
    if (state === 'opened') await openEverything(page);
    await collect(findsNothing(page, address, `${state}, ${look}`));
  }
}

/** The menu of a phone: away until it is opened, and then the only thing that is there. */
async function phoneMenu(page: Page, look: Look): Promise<void> {
  await page.setViewportSize(NARROW);
  const [opens, menu] = [page.getByRole('banner').getByRole('button').first(), page.locator('nav.mantine-AppShell-navbar')];
  expect(await menu.isVisible()).toBe(false);
  await opens.click();
  await menu.getByRole('link').first().waitFor();
  await findsNothing(page, 'menu of a phone', look);
  expect(await page.evaluate(COVERED)).toEqual([]);
  await opens.click();
  await menu.waitFor({ state: 'hidden' });
  if (look === 'light') await page.setViewportSize(WIDE);
}

/** What opens above any screen: the menu of a phone, the list of all screens, the person's menu, and from there the keys. */
export async function dialogs(page: Page, look: Look): Promise<void> {
  await phoneMenu(page, look);
  await page.keyboard.press('Control+K');
  await page.getByRole('dialog').waitFor();
  await findsNothing(page, 'where to', look);
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await menuOf(page).click();
  await page.getByRole('dialog').waitFor();
  await findsNothing(page, 'menu of the person', look);
  await page.keyboard.press('Escape');
  await page.keyboard.press('?');
  await page.getByRole('dialog').waitFor();
  await findsNothing(page, 'keys', look);
  await page.keyboard.press('Escape');
}
