import type { Page } from 'playwright-core';
import type { ConsoleInBrowser } from './browser.js';
import { textOf } from './interactions.js';

/** An officer opens the escort's sheet from the travel timeline. Returns the address in its QR code. */
export async function printGateSheet(consoles: ConsoleInBrowser, caseRef: string): Promise<string> {
  const page = await consoles.at('olga.officer', `/returns/${caseRef}/decision`);
  await page.getByRole('link', { name: textOf('journey:gate.sheet') }).click();
  return (await page.getByRole('link', { name: textOf('printouts:gate.code') }).getAttribute('href')) ?? '';
}

/** Scans the code and taps Check without signing in. Returns the result that the escort sees. */
export async function checkAtGate(phone: Page, address: string): Promise<string> {
  await phone.goto(address);
  await phone.getByRole('button', { name: 'Check', exact: true }).click();
  return phone.getByRole('status').locator('strong').innerText();
}
