import type { Locator } from 'playwright-core';
import type { Caseworker } from './caseworker.js';
import { textOf } from './interactions.js';

/** Chooses one answer of a question by its value. */
export const pick = (worker: Caseworker, question: string, value: string, scope: Locator = worker.page.locator('main')): Promise<void> =>
  worker.click(scope.getByRole('radiogroup', { name: textOf(question) }).locator(`[value="${value}"]`));

/** Answers all twelve fields for an adult who agrees, and the screening of worked example R-4. It does not send the form. */
export async function fillReferral(worker: Caseworker, name: string, birthDate: string): Promise<void> {
  const { page } = worker;
  await pick(worker, 'referral-form:age-group', 'adult');
  await pick(worker, 'referral-form:consent', 'given');
  await pick(worker, 'referral-form:share', 'yes');
  await worker.type('referral-form:name', name);
  await worker.type('referral-form:birth-date', birthDate);
  await worker.select('facts:gender', 'masculine');
  await worker.find('facts:nationalities', 'Albania');
  await worker.select('referral-form:language', 'sq');
  await pick(worker, 'referral-form:interpreter', 'yes');
  await worker.type('referral-form:contact', 'Through the outreach office');
  await worker.click(page.getByLabel(textOf('facts:value.ForcedLabour')));
  await worker.click(page.getByLabel(textOf('referral-form:urgency.no-bed-tonight')));
  await pick(worker, 'referral-form:rights', 'yes');
  await worker.click(page.getByText(textOf('referral-form:screening')));
  for (const indicator of ['excessive-hours', 'little-pay', 'documents-taken', 'confinement'])
    await pick(worker, `referral-form:indicator.${indicator}`, 'yes');
  await page.getByText(textOf('referral-form:result.strong-signs')).waitFor();
}

/** Sends the form, and returns the number on its receipt. */
export async function sendReferral(worker: Caseworker): Promise<string> {
  await worker.submit('referral', 'referral-form:send');
  return /N(-\d{4}){3}/.exec(await worker.page.getByText(textOf('referral-form:sent')).innerText())?.[0] ?? '';
}
