import type { DemoUserName } from '@safeguard/identity';
import { until } from '@safeguard/testing';
import axe from 'axe-core';
import { chromium } from 'playwright-core';
import type { Browser, Page } from 'playwright-core';
import { chromium as found } from '../../deploy/local/servers/chromium.mjs';
import { Mesh } from '../e2e/mesh.js';
import { ofThisRun } from '../security/part.js';

/** Nothing of the browser's own goes to a network. */
const QUIET = ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update'];
/** Pages of a test live too briefly to repay the best compiler, and leave much short-lived garbage. */
const FOR_SHORT_LIVES = '--js-flags=--no-turbofan --min-semi-space-size=32';
const PATIENCE_MS = 60_000;
const DESK = { width: 1_200, height: 800 };

/** What a test lets somebody try although the table of rights says no. */
const MAY_BE_FORBIDDEN: readonly RegExp[] = [];

interface Look {
  readonly language?: string;
  readonly scheme?: 'light' | 'dark';
  readonly width?: number;
}

interface Visit extends Omit<Look, 'scheme'> {
  /** Signs in with an empty cache, even if the user already has a page. */
  readonly fresh?: boolean;
}

/** A long run outlives a sign-in: first what needs a fresh one is refused, then the session ends. */
const KEPT_MS = 180_000;

/** What each page asked for and has not got: a screen that does not come waits for one of these, or for none. */
const unanswered = new WeakMap<Page, ReadonlySet<string>>();

/** The console as people use it: a real browser, the real mesh behind it. */
export class ConsoleInBrowser {
  private readonly pages = new Map<string, { readonly page: Page; readonly since: number }>();

  private constructor(
    readonly mesh: Mesh,
    private readonly browser: Browser,
    /** Whatever a page complained of: a blocked script, an error nobody caught. */
    readonly complaints: string[] = [],
  ) {}

  static async start(environment: Record<string, string> = {}): Promise<ConsoleInBrowser> {
    const { executablePath, env } = await found();
    const [mesh, browser] = await Promise.all([
      Mesh.start({ signIn: true, environment }),
      chromium.launch({ executablePath, args: [...QUIET, FOR_SHORT_LIVES], env: { ...process.env, ...env } }),
    ]);
    return new ConsoleInBrowser(mesh, browser);
  }

  /** The page of somebody who signed in before, led to `path`; a new one when they have no recent one in this language. */
  async at(user: DemoUserName, path = '/', { language = 'en', width = DESK.width, fresh = false }: Visit = {}): Promise<Page> {
    const whose = `${user} ${language}`;
    const own = this.pages.get(whose);
    if (fresh || own === undefined || own.page.isClosed() || Date.now() - own.since > KEPT_MS) {
      const page = await this.signIn(user, path, { language, width });
      this.pages.set(whose, { page, since: Date.now() });
      return page;
    }
    await own.page.setViewportSize({ ...DESK, width });
    await show(own.page, path);
    return own.page;
  }

  /** A page of somebody who just signed in, at `path`. */
  async signIn(user: DemoUserName, path = '/', look: Look = {}): Promise<Page> {
    const page = await this.visit(`/auth/sign-in?return_to=${encodeURIComponent(path)}`, look);
    const choice = page.locator(`[value="${user}"]`);
    if (!(await choice.isVisible())) await page.locator('summary').click();
    await choice.click();
    await page.getByRole('heading', { level: 1 }).waitFor();
    return page;
  }

  /** A page of somebody who has not signed in, at `path`. */
  async visit(path: string, { language = 'en', scheme = 'light', width = DESK.width }: Look = {}): Promise<Page> {
    const look = { locale: language, colorScheme: scheme, viewport: { ...DESK, width }, reducedMotion: 'reduce' } as const;
    const page = await (await this.browser.newContext(look)).newPage();
    page.setDefaultTimeout(PATIENCE_MS);
    // Only text that runs opens one; a form that is left half filled asks, and may be left.
    page.on('dialog', (dialog) => {
      if (dialog.type() !== 'beforeunload') this.complaints.push(`a dialog: ${dialog.message()}`);
      void dialog.accept();
    });
    const asked = new Set<string>();
    unanswered.set(page, asked);
    page.on('request', (request) => asked.add(request.url()));
    for (const end of ['requestfinished', 'requestfailed'] as const)
      page.on(end as 'requestfailed', (request) => asked.delete(request.url()));
    // A screen asks for nothing that is refused to whoever sees it: each refusal is on record as an attempt.
    page.on('response', (response) => {
      const asked = `${response.request().method()} ${new URL(response.url()).pathname}`;
      if (response.status() === 403 && !MAY_BE_FORBIDDEN.some((each) => each.test(asked))) this.complaints.push(`forbidden: ${asked}`);
    });
    page.on('pageerror', (error) => this.complaints.push(error.message));
    page.on('console', (message) => {
      if (/Content.Security.Policy/i.test(message.text())) this.complaints.push(message.text());
    });
    await page.goto(new URL(path, this.mesh.address).href);
    return page;
  }

  /** What pages complained of since this was asked last. */
  complained(): string[] {
    return this.complaints.splice(0);
  }

  /** Between two tests: a screen that stays open fetches anew whenever anything happens to any case. */
  async lookAway(): Promise<void> {
    const pages = this.browser.contexts().flatMap((context) => context.pages());
    await Promise.all(pages.map((page) => page.evaluate("history.pushState(null, '', '/nowhere')")));
  }

  /** Between two tests: closes the pages that `at` will not return again, and removes mocked routes from the others. */
  async tidyUp(): Promise<void> {
    const reusable = [...this.pages.values()].filter(({ since }) => Date.now() - since <= KEPT_MS).map(({ page }) => page);
    await Promise.all(
      this.browser.contexts().map((context) => {
        const page = context.pages().find((each) => reusable.includes(each));
        return page === undefined ? context.close() : page.unrouteAll({ behavior: 'ignoreErrors' });
      }),
    );
  }

  /** Closes whatever is open: after hours or days went by, or where somebody's session ended. */
  async leaveAll(): Promise<void> {
    await Promise.all(this.browser.contexts().map((context) => context.close()));
  }

  async stop(): Promise<void> {
    await this.browser.close();
    await this.mesh.stop();
  }
}

/** How many accessibility checks each browser was asked for. */
const checks = new Map<Browser | null, number>();

/** What axe finds against WCAG 2.2 A and AA in the page as it is now. `npm test` makes every fourth check, the full run all. */
export async function barriers(page: Page): Promise<string[]> {
  const browser = page.context().browser();
  const check = checks.get(browser) ?? 0;
  checks.set(browser, check + 1);
  if (!ofThisRun(4)(undefined, check)) return [];
  if (!(await page.evaluate("'axe' in globalThis"))) await page.evaluate(axe.source);
  const violations = await page.evaluate(async () => {
    const options = {
      runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'],
      resultTypes: ['violations' as const],
      preload: false,
      selectors: false,
    };
    return (await (globalThis as unknown as { axe: typeof axe }).axe.run(options)).violations;
  });
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html, any }) => `${id}: ${any[0]?.message ?? ''}: ${html.slice(0, 200)}`));
}

const IS_SHOWN =
  "document.title !== '' && document.querySelector('main [role=status] .mantine-Loader-root') === null && document.querySelector('h1') !== null";

/** There is a screen, whatever it waits for. */
export const IS_THERE = "document.title !== '' && document.querySelector('h1') !== null";

/** To another screen as a link would lead there, without loading the console anew; ends when the screen shows what it fetched, or that it waits. */
export async function show(page: Page, path: string, isShown = IS_SHOWN): Promise<void> {
  const to = JSON.stringify(path);
  // Whoever is there already gets no new heading, and no new title. The page knows where it is: what is known of it outside may be late.
  await page.evaluate(`if (location.pathname !== ${to}) document.title = ''; history.pushState(null, '', ${to})`);
  await until(() => page.evaluate<boolean>(isShown), PATIENCE_MS, path).catch(async (cause: unknown) => {
    const there = await page.evaluate<string>('`${location.pathname} "${document.title}": ${document.body.innerText.slice(0, 300)}`');
    const waiting = [...(unanswered.get(page) ?? [])].filter((address) => !address.includes('/api/'));
    throw new Error(`${path} is not shown, but ${there}; not answered yet: ${waiting.join(', ')}`, { cause });
  });
}

/** Everything that the console keeps on the device, names and all, as whoever finds the device reads it. */
export const keptBy = (page: Page): Promise<string> =>
  page.evaluate(`new Promise(async (resolve) => {
    const isThere = (await indexedDB.databases()).some(({ name }) => name === 'return-safeguard');
    if (!isThere) return resolve('[]');
    const opening = indexedDB.open('return-safeguard');
    opening.onsuccess = () => {
      const read = (_, value) => value instanceof ArrayBuffer || ArrayBuffer.isView(value) ? new TextDecoder().decode(value) : value;
      const kept = opening.result.transaction('kept').objectStore('kept');
      const names = kept.getAllKeys();
      const all = kept.getAll();
      all.onsuccess = () => resolve(JSON.stringify(all.result.map((each, index) => [names.result[index], each]), read));
    };
  })`);

/** What a browser shows or keeps of a page for whoever sits down later: its title and address, settings, and names of what is stored. */
export const tracesOf = (page: Page): Promise<string> =>
  page.evaluate(`(async () => {
    const caches = await Promise.all((await globalThis.caches.keys()).map(async (name) => (await (await globalThis.caches.open(name)).keys()).map(({ url }) => url)));
    const databases = await indexedDB.databases();
    return JSON.stringify([document.title, location.href, { ...localStorage }, { ...sessionStorage }, document.cookie, caches, databases]);
  })()`);

/** Fields whose name is only heard: who sees the page needs it too. A box before a row is named by the row. */
export const unlabelled = (page: Page): Promise<string[]> =>
  page.evaluate(`[...document.querySelectorAll('main :is(input, select, textarea):not([type=hidden], :is(li, [role=listitem], tr) [type=checkbox])')]
    .filter((each) => each.checkVisibility({ visibilityProperty: true }) && each.closest('[aria-hidden=true]') === null)
    .filter((each) => ![...each.labels].some((label) => label.innerText.trim() !== ''))
    .map((each) => 'no label to see: ' + each.outerHTML.slice(0, 200))
    .slice(-5)`);

/** Words that end in the middle because there is no room for them. */
export const cutShort = (page: Page): Promise<string[]> =>
  page.evaluate(`[...document.querySelectorAll('main button, main a, main label, main h1, main h2, main h3, main [role=radiogroup], main [class*=label i]')]
    .filter((each) => getComputedStyle(each).overflowX !== 'visible' && each.scrollWidth > each.clientWidth + 1 && each.clientWidth > 1)
    .map((each) => 'cut short: ' + each.outerHTML.slice(0, 200))
    .slice(-5)`);

/** What reaches out of the window, where the page is wider than it: nobody should have to scroll to the side (WCAG 1.4.10). */
export const sticksOut = (page: Page): Promise<string[]> =>
  page.evaluate(`document.documentElement.scrollWidth <= innerWidth ? [] : [...document.querySelectorAll('body *')]
    .filter((each) => !each.closest('.mantine-AppShell-navbar:not([data-open])'))
    .filter((each) => {
      const { left, right } = each.getBoundingClientRect();
      const hasLongText = each.scrollWidth > each.clientWidth && getComputedStyle(each).overflowX === 'visible';
      return left < 0 || right > innerWidth || hasLongText;
    })
    .map((each) => each.outerHTML.slice(0, 200))
    .slice(-5)
    .concat('the page is ' + document.documentElement.scrollWidth + ' px wide')`);
