import { until } from '@safeguard/testing';
import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { createReadyForcedCase, dayFrom } from '../../e2e/cases.js';
import { inputStored, storedDataOf } from '../browser.js';
import { checkStep } from '../page-checks.js';
import { grantAccess } from './support.js';
import type { Scene } from './support.js';

const REASONS = `${'The lawyer was heard, and the partner has confirmed reception. '.repeat(70)}<b>Last words.</b>`;
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const documentOf = (page: Page) => page.frameLocator('iframe').locator('main');

export function deciderJourneys(scene: () => Scene): void {
  test('a decider’s long reasons survive a reload, and the previewed document is what the lawyer and monitor then find', async () => {
    const { consoles } = scene();
    const caseRef = await createReadyForcedCase(consoles.system);

    const senior = await consoles.at('sara.senior', '/letterhead');
    await senior.getByLabel('Address of the authority').fill('12 Harbour Street\n1000 Exampleton');
    await press(senior, 'Use the standard text: Germany');
    await press(senior, 'Save');
    await senior.getByText('Replace each [[…]]').first().waitFor();
    await checkStep(senior, 'letterhead');
    for (const field of await senior.getByLabel(/^(Forced|Voluntary|Refused) return:/).all())
      await field.fill((await field.inputValue()).replaceAll(/\[\[.*?\]\]/gs, 'Court of Exampleton'));
    await press(senior, 'Save');
    await senior.getByText('Saved. New decisions use these texts.').waitFor();

    const page = await consoles.at('olga.officer', `/returns/${caseRef}/check`);
    const entries = async () => JSON.parse(await storedDataOf(page)).length;
    const entriesBefore = await entries();
    await page.getByLabel('Approve the return').check();
    await page.getByLabel('Return decision: issued by').fill('Aliens Office');
    await page.getByLabel('Return decision: date').fill(dayFrom(consoles.system, -60));
    await page.getByLabel('Return decision: reference').fill('AO 4711');
    await page.context().setOffline(true);
    await page.getByLabel('Reasons').fill(REASONS);
    await inputStored(page);
    expect(await storedDataOf(page)).not.toMatch(/lawyer was heard|AO 4711/);
    await page.context().setOffline(false);
    await page.reload();
    await until(async () => (await page.getByLabel('Reasons').inputValue()) === REASONS);
    await checkStep(page, 'decision-form');

    await press(page, 'Preview the decision');
    await documentOf(page).waitFor();
    for (const part of ['12 Harbour Street', 'AO 4711', '<b>Last words.</b>', 'Court of Exampleton'])
      expect(await documentOf(page).innerText()).toContain(part);
    await checkStep(page, 'decision-preview');
    await press(page, 'Close the preview');
    await press(page, 'Record the decision');
    await page.getByRole('link', { name: 'Decision document' }).click();
    await documentOf(page).getByText('AO 4711').waitFor();
    await until(async () => (await entries()) === entriesBefore);
    await checkStep(page, 'decision-document');

    await grantAccess(consoles, caseRef, ['rita.representative', 'representative']);
    for (const user of ['rita.representative', 'mona.monitor'] as const) {
      const reader = await consoles.at(user, `/returns/${caseRef}`, { width: 360 });
      await reader.getByRole('link', { name: 'Decision document' }).click();
      await documentOf(reader).getByText('Last words.').waitFor();
      await reader.getByLabel('Language of the document').selectOption('ar');
      await reader.frameLocator('iframe').locator('html[lang=ar]').waitFor();
      const [download] = await Promise.all([reader.waitForEvent('download'), press(reader, 'Download as Word file')]);
      expect(download.suggestedFilename()).toMatch(/^decision-.+\.docx$/);
      expect((await readFile(await download.path())).subarray(0, 2).toString()).toBe('PK');
    }
  });
}
