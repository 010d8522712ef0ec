/** What a person at a screen would time with a stopwatch, timed inside the page. */
import { setTimeout as pause } from 'node:timers/promises';

/** Lighthouse's "slow 4G" as a browser can play it; both figures are bytes a second. */
const SLOW_4G = { offline: false, latency: 562.5, downloadThroughput: (1_474.56 * 1024) / 8, uploadThroughput: (675 * 1024) / 8 };
/** A connection that is open already takes one round trip for an answer; the latency above is what it costs with a new one. */
const SLOW_4G_OPEN = { ...SLOW_4G, latency: 150 };
const SLOWER = { rate: 4 };
const PHONE = { width: 412, height: 823 };
const DESK = { width: 1_280, height: 900 };
const PATIENCE_MS = 120_000;
/** How long somebody reads the worklist before choosing a case. */
const READING_MS = 5_000;
/** The first visit caches the files, and the second their compiled code. */
const EARLIER_VISITS = 2;

async function opened(browser, storageState, { network, viewport, isReturning = false }) {
  // A service worker's requests escape the slow network. A returning user waits for none of them, because the files are cached.
  const context = await browser.newContext({ storageState, viewport, locale: 'en', serviceWorkers: isReturning ? 'allow' : 'block' });
  const page = await context.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
  const control = await context.newCDPSession(page);
  await control.send('Emulation.setCPUThrottlingRate', SLOWER);
  if (network !== undefined) {
    await control.send('Network.enable');
    await control.send('Network.emulateNetworkConditions', network);
  }
  return { page, close: () => context.close() };
}

/** The cookies of somebody who signed in; what else the browser kept is forgotten. */
export async function signedIn(browser, address, user) {
  const context = await browser.newContext();
  const page = await context.newPage();
  page.setDefaultTimeout(PATIENCE_MS);
  await page.goto(`${address}/auth/sign-in?return_to=%2F`);
  const choice = page.locator(`[value="${user}"]`);
  // Older versions, which `bench:compare` runs, show every user at once.
  if (!(await choice.isVisible())) await page.locator('summary').click();
  await choice.click();
  await page.getByRole('heading', { level: 1 }).waitFor();
  const cookies = await context.cookies();
  await context.close();
  return { cookies, origins: [] };
}

/** Timed inside the page, and reported through its console: Playwright's own waiting would run a large script on the slowed processor. */
function noteCompletion() {
  const note = () => {
    globalThis.completeAt = performance.now();
    console.debug('complete');
  };
  const check = () => {
    if (!document.querySelector('main h1') || document.querySelector('main [role=status] .mantine-Loader-root')) return;
    observer.disconnect();
    // First thing after the next frame, so that it has been painted.
    requestAnimationFrame(() => scheduler.postTask(note, { priority: 'user-blocking' }));
  };
  const observer = new MutationObserver(check);
  // A server-rendered page has its heading long before its end has arrived.
  document.addEventListener('readystatechange', () => {
    if (document.readyState !== 'interactive') return;
    observer.observe(document, { subtree: true, childList: true });
    check();
  });
}

/**
 * When anything is seen, and when the screen with what it fetched is. Nothing is cached, unless the user `isReturning`: the browser has then
 * shown this screen before and left the console.
 */
export async function firstPaint(browser, session, address, { isReturning = false } = {}) {
  const { page, close } = await opened(browser, session, { network: SLOW_4G, viewport: PHONE, isReturning });
  await page.addInitScript(noteCompletion);
  const visit = () =>
    Promise.all([page.waitForEvent('console', (message) => message.text() === 'complete'), page.goto(address, { waitUntil: 'commit' })]);
  for (let earlier = 0; isReturning && earlier < EARLIER_VISITS; earlier += 1) {
    await visit();
    await pause(READING_MS);
    await page.goto('about:blank');
  }
  await visit();
  const { painted, complete } = await page.evaluate(() => ({
    painted: performance.getEntriesByName('first-contentful-paint')[0].startTime,
    complete: globalThis.completeAt,
  }));
  await close();
  return { painted, complete };
}

/** Runs in the page. Notes the time from the next click until the case is painted in place of `link`, with nothing left loading. */
function noteCaseOpened(link) {
  const watch = ({ timeStamp: clickedAt }) => {
    const observer = new MutationObserver(() => {
      if (link.isConnected || !document.querySelector('main h2') || document.querySelector('main .mantine-Loader-root')) return;
      observer.disconnect();
      const note = () => (globalThis.openedAfter = performance.now() - clickedAt);
      requestAnimationFrame(() => scheduler.postTask(note, { priority: 'user-blocking' }));
    });
    observer.observe(document, { subtree: true, childList: true });
  };
  addEventListener('click', watch, { capture: true, once: true });
}

/** Milliseconds from a click in the worklist until the case is shown. The browser has cached only what the worklist fetched. */
export async function openCase(browser, session, address) {
  const { page, close } = await opened(browser, session, { network: SLOW_4G, viewport: PHONE });
  await page.goto(`${address}/returns`, { waitUntil: 'commit' });
  // A case's address contains its UUID.
  const link = page.locator('main a[href^="/returns/"][href*="-"]:visible').first();
  await link.waitFor();
  await pause(READING_MS);
  await link.evaluate(noteCaseOpened);
  await link.click();
  await page.waitForFunction(() => globalThis.openedAfter !== undefined, undefined, { polling: 200 });
  const milliseconds = await page.evaluate(() => globalThis.openedAfter);
  await close();
  return milliseconds;
}

/** From each click or key to the next paint, as the browser itself measures it, along a case and its list. */
export async function interactions(browser, session, address, caseRef) {
  const { page, close } = await opened(browser, session, { network: SLOW_4G, viewport: PHONE });
  await page.addInitScript(() => {
    globalThis.waits = new Map();
    new PerformanceObserver((list) => {
      for (const { interactionId, duration } of list.getEntries())
        if (interactionId > 0) globalThis.waits.set(interactionId, Math.max(duration, globalThis.waits.get(interactionId) ?? 0));
    }).observe({ type: 'event', durationThreshold: 16, buffered: true });
  });
  const all = [];
  const collect = async () => {
    await pause(500);
    all.push(...(await page.evaluate(() => [...globalThis.waits.values()])));
  };
  await page.goto(`${address}/returns`);
  await page.locator('main tbody a').first().waitFor();
  const filter = page.getByRole('button', { name: 'Filter', exact: true });
  for (let turn = 0; turn < 4; turn += 1) await filter.click();
  await page.getByLabel('Find', { exact: false }).first().click();
  await page.keyboard.type('9c41', { delay: 150 });
  for (let turn = 0; turn < 4; turn += 1) await page.keyboard.press('Backspace', { delay: 50 });
  const menu = page.getByRole('button', { name: 'Menu' });
  for (let turn = 0; turn < 4; turn += 1) await menu.click();
  await collect();
  await page.goto(`${address}/returns/${caseRef}`);
  await page.locator('main h2').first().waitFor();
  await page.waitForLoadState('networkidle');
  await page.locator('.case-tabs [href$="/review"]').click();
  await page.locator('#safeguards').waitFor();
  const parts = page.locator('main .card > div > .disclosure > summary:visible');
  for (let part = 0; part < Math.min(5, await parts.count()); part += 1) await parts.nth(part).click();
  await page.locator('.case-tabs a').first().click();
  await page.locator('#facts').waitFor();
  for (const name of ['Stop the return', 'Edit travel dates or facts']) {
    const button = page.getByRole('button', { name });
    if ((await button.count()) > 0) await button.first().click();
  }
  const box = page.getByRole('textbox').last();
  await box.click();
  await page.keyboard.type('She was threatened last night.', { delay: 60 });
  await collect();
  await close();
  return all;
}

/** Keeps in the page when somebody last chose something, and when other rows than before were seen after it. */
function timeRows() {
  const firstRow = () => document.querySelector('main tbody a');
  const choose = ({ timeStamp }) => Object.assign(globalThis, { chosenAt: timeStamp, before: firstRow(), seenAt: undefined });
  addEventListener('click', choose, { capture: true });
  addEventListener('change', choose, { capture: true });
  const look = () => {
    const row = firstRow();
    // First thing after this frame, so that it has been painted.
    if (globalThis.seenAt === undefined && row !== null && row !== globalThis.before)
      scheduler.postTask(() => (globalThis.seenAt ??= performance.now()), { priority: 'user-blocking' });
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** From the choice of a view to its first rows, each fetched for the first time: by the network of an office, or of a phone on the road. */
export async function firstPage(browser, session, address, runs, { isSlow = false } = {}) {
  const times = {};
  for (let run = 0; run < runs; run += 1) {
    const { page, close } = await opened(browser, session, { viewport: DESK, network: isSlow ? SLOW_4G_OPEN : undefined });
    const timed = async (name, act) => {
      await act();
      await page.waitForFunction(() => globalThis.seenAt !== undefined);
      (times[name] ??= []).push(await page.evaluate(() => globalThis.seenAt - globalThis.chosenAt));
      await pause(1_000);
    };
    await page.addInitScript(timeRows);
    await page.addInitScript(() => localStorage.setItem('guided', 'yes')); // and has been here before
    await page.goto(`${address}/rulebook`);
    await page.locator('main h1').waitFor();
    await pause(isSlow ? 12_000 : 6_000); // somebody reads what is there
    await timed('from the menu', () => page.getByRole('link', { name: 'Returns', exact: true }).click());
    for (const view of ['waiting', 'travelled', 'over', 'all'])
      await timed(view, () => page.locator(`nav a[href$="queue=${view}"]`).click());
    await close();
  }
  return times;
}

/** How long each frame took while somebody scrolls through a thousand rows, portions being fetched on the way. */
export async function scrolling(browser, session, address) {
  const { page, close } = await opened(browser, session, { viewport: DESK });
  await page.goto(`${address}/returns?queue=all`);
  await page.locator('main tbody a').first().waitFor();
  await page.evaluate(() => {
    globalThis.frames = [];
    let last = performance.now();
    const next = (now) => {
      globalThis.frames.push(now - last);
      last = now;
      requestAnimationFrame(next);
    };
    requestAnimationFrame(next);
  });
  await page.mouse.move(640, 500);
  for (let turn = 0; turn < 300; turn += 1) {
    await page.mouse.wheel(0, 240);
    await pause(16);
  }
  const frames = await page.evaluate(() => globalThis.frames);
  await close();
  return frames;
}
