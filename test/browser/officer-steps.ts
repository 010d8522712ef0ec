import type { Page } from 'playwright-core';
import type { TestSystem } from '../e2e/test-system.js';
import { caseNumberOf } from '@safeguard/contracts';
import { inLongList } from './interactions.js';

/** Simulates returning to the window. An event on the document would restart the event stream, and every request renews the session. */
export const returnToWindow = (page: Page): Promise<unknown> => page.evaluate("window.dispatchEvent(new Event('visibilitychange'))");

export async function selectCase(page: Page, caseRef: string): Promise<void> {
  await inLongList(page.getByLabel(`Select case ${caseNumberOf(caseRef)}`), 'check');
}

export async function postOrThrow(
  system: TestSystem,
  user: 'olga.officer' | 'selim.senior',
  path: string,
  body: object,
  revision?: number,
): Promise<void> {
  const answer = await system.send(user, 'post', path, body, revision);
  if (answer.status >= 300) throw new Error(`${path}: ${JSON.stringify(answer.body)}`);
}
