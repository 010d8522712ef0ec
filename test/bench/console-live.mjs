/** How long somebody who has a case open waits for what others do to it: from the answer to the other's call until the page shows it. */
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';

const PATIENCE_MS = 60_000;

/** Calls of somebody who is signed in, as their own browser makes them. */
export async function callsOf(browser, storageState, address) {
  const { request } = await browser.newContext({ storageState });
  const { csrfToken } = await (await request.get(`${address}/auth/me`)).json();
  return {
    get: async (path) => (await request.get(address + path)).json(),
    post: async (path, data, revision) => {
      const headers = { 'x-csrf-token': csrfToken, 'idempotency-key': randomUUID(), origin: address };
      if (revision !== undefined) headers['if-match'] = `"${String(revision)}"`;
      const answer = await request.post(address + path, { data, headers });
      if (!answer.ok()) throw new Error(`${path} ${String(answer.status())} ${await answer.text()}`);
      return Date.now();
    },
  };
}

const openRequests = async (partner) => (await partner.get('/api/support-requests?open=true&limit=100')).items;

/** Who is asked for support does not learn for which case: the request is the one that was not there before. */
async function requestAfter(partner, before) {
  for (const began = Date.now(); Date.now() - began < PATIENCE_MS; await pause(100)) {
    const fresh = (await openRequests(partner)).find(({ supportRequestId: id }) => !before.some((one) => one.supportRequestId === id));
    if (fresh !== undefined) return fresh;
  }
  throw new Error('nobody was asked for support');
}

/** Notes in the page when its state was first seen to be each of those it went through, and when it first told of each alert. */
const noteStates = () => {
  globalThis.seen = {};
  new MutationObserver(() => {
    for (const { textContent } of document.querySelectorAll('main .status, .not-on-paper .mantine-Alert-title'))
      globalThis.seen[textContent] ??= Date.now();
  }).observe(document, { subtree: true, childList: true, characterData: true });
};

async function untilSeen(page, state) {
  const seen = await page.waitForFunction((wanted) => globalThis.seen[wanted], state, { timeout: PATIENCE_MS });
  return seen.jsonValue();
}

const APPROVE = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };

/**
 * Each case is confirmed by its partner while a senior officer looks at it. Every other one is then stopped by a colleague; the others are
 * approved, and a monitor objects: the approval is suspended, and whoever looks at the case is alerted.
 */
export async function liveChanges(browser, { officer, senior, partner, monitor }, mesh, count) {
  const [asPartner, asOfficer, asMonitor] = await Promise.all(
    [partner, officer, monitor].map((who) => callsOf(browser, who, mesh.address)),
  );
  const context = await browser.newContext({ storageState: senior, locale: 'en' });
  const page = await context.newPage();
  await page.addInitScript(noteStates);
  const waits = { confirmation: [], stop: [], suspension: [], alert: [] };
  const wait = async (kind, state, since) => waits[kind].push(Math.max(0, (await untilSeen(page, state)) - since));
  for (let turn = 0; turn < 2 * count; turn += 1) {
    const before = await openRequests(asPartner);
    const { caseRef, problem } = await mesh.register();
    if (problem !== undefined) throw new Error(problem);
    await mesh.giveContent();
    const { supportRequestId, services } = await requestAfter(asPartner, before);
    const { travelWindow, revision } = await asOfficer.get(`/api/returns/${caseRef}`);
    await page.goto(`${mesh.address}/returns/${caseRef}`);
    await untilSeen(page, 'Awaiting support');
    await page.waitForLoadState('load');
    await pause(1_000);
    const confirmed = await asPartner.post(`/api/support-requests/${supportRequestId}/confirmation`, {
      services: services.map(({ code }) => code),
      coversFrom: travelWindow.earliest,
      coversTo: travelWindow.latest,
      caseworker: 'Caseworker on duty',
      alternate: 'Alternate on duty',
    });
    await wait('confirmation', 'Ready for decision', confirmed);
    if (turn % 2 === 0) {
      const stopped = await asOfficer.post(`/api/returns/${caseRef}/stop`, { reasons: 'She was threatened last night.' });
      await wait('stop', 'On hold', stopped);
      continue;
    }
    await asOfficer.post(`/api/returns/${caseRef}/decision`, APPROVE, revision);
    await untilSeen(page, 'Approved');
    const objected = await asMonitor.post(`/api/returns/${caseRef}/objections`, { grounds: 'She was threatened again since the review.' });
    await wait('suspension', 'Approval suspended', objected);
    await wait('alert', 'An objection was lodged', objected);
  }
  await context.close();
  return waits;
}
