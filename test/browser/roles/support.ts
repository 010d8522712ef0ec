import { until } from '@safeguard/testing';
import type { Page } from 'playwright-core';
import { baselineCase, inState, registered } from '../../e2e/cases.js';
import type { Mesh } from '../../e2e/mesh.js';
import { barriers } from '../browser.js';
import { clicksOn } from '../hands.js';
import type { ConsoleInBrowser } from '../browser.js';

/**
 * The journeys share one running system and run in any order. Each registers its own cases and expects other cases in every list.
 * A journey that changes country data uses a destination that no other journey uses.
 */
export interface Scene {
  readonly consoles: ConsoleInBrowser;
}

/** Registers a case that lacks only a partner's confirmation. */
export async function awaitingSupport(mesh: Mesh, overrides?: Parameters<typeof baselineCase>[1]): Promise<string> {
  const caseRef = await registered(mesh, baselineCase(mesh, overrides));
  await inState(mesh, caseRef, 'awaiting-support');
  return caseRef;
}

/** Ensures that intake's audit log has a signed entry. */
export async function signedAuditLog(mesh: Mesh): Promise<void> {
  await registered(mesh, baselineCase(mesh));
  await until(async () => (await mesh.rows('intake', 'SELECT FROM audit_checkpoint WHERE size > 0 LIMIT 1')).length > 0, 60_000);
}

export const PHONE = { width: 360 };

/** Name and date of birth of whoever these tests register. */
export const OF_A_PERSON = /Invented|2001-05-06/;

/** One click opens the form, another one does it. */
async function doneWithTwoClicks(page: Page, act: string, asked: string, why: string): Promise<void> {
  const button = page.getByRole('button', { name: act, exact: true });
  await button.waitFor();
  const clicks = await clicksOn(page);
  await button.click();
  await page.getByLabel(asked).fill(why);
  await button.click();
  await page.getByLabel(asked).waitFor({ state: 'detached' });
  expect(await clicks()).toBe(2);
}

export const stops = (page: Page): Promise<void> =>
  doneWithTwoClicks(page, 'Stop the return', 'Why must this return be stopped?', 'She is being followed.');
export const endsThePlan = (page: Page): Promise<void> =>
  doneWithTwoClicks(page, 'Withdraw the return', 'What did the person say?', 'She does not want to go any more.');

/** Reached by telephone, and all is well. */
export async function reports(page: Page): Promise<void> {
  await page.getByRole('radiogroup', { name: 'How did you reach the person?' }).getByLabel('By telephone').check();
  await page.getByLabel('Safe', { exact: true }).check();
  await page
    .getByRole('radiogroup', { name: /^Signs/ })
    .getByLabel('None')
    .check();
  expect(await barriers(page)).toEqual([]);
  await page.getByRole('button', { name: 'Send the report' }).click();
  await page.getByText('Thank you. It has been recorded.').waitFor();
}

export const letIn = async (
  consoles: ConsoleInBrowser,
  to: string,
  ...users: readonly (readonly [user: string, role: string])[]
): Promise<void> => {
  for (const [user, role] of users) {
    const invited = { userId: `${consoles.mesh.signInIssuer}|${user}`, role };
    expect((await consoles.mesh.send('olga.officer', 'post', `/api/returns/${to}/access`, invited)).status).toBe(201);
  }
};
