import type { Locator, Page } from 'playwright-core';
import { ConsoleInBrowser, show } from './browser.js';
import { Caseworker } from './caseworker.js';
import { textOf } from './interactions.js';
import { checkStep } from './page-checks.js';
import { fillReferral, sendReferral } from './referrer.js';

let consoles: ConsoleInBrowser;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start();
});
afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
afterAll(() => consoles.stop());

const summaryOf = (page: Page): Locator => page.locator('.error-summary:focus');
const isFocused = (field: Locator): Promise<void> => field.and(field.page().locator(':focus')).waitFor();

test.each([
  ['en', 1_200],
  ['ar', 360],
])('an incomplete form in %s lists the missing answers, and the keyboard reaches each from the list', async (language, width) => {
  const page = await consoles.at('fiona.responder', '/refer/new', { language, width });
  await page.locator('main [type=submit]').click();
  await summaryOf(page).getByText(textOf('app:form.problems', language)).waitFor();
  await checkStep(page, `form-errors-${language}`);

  const question = page.getByRole('radiogroup', { name: textOf('referral-form:age-group', language) });
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await isFocused(question.getByRole('radio').first());
  expect(await question.getByRole('radio').first().getAttribute('aria-invalid')).toBe('true');
  expect(await page.locator('.field-problem').first().innerText()).toMatch(textOf('app:form.choose', language));

  await page.keyboard.press('Space');
  await question.locator('[aria-invalid]').first().waitFor({ state: 'detached' });
});

test('a form keeps its input across navigation and a refusal, and links to the rejected field', async () => {
  const fiona = new Caseworker(consoles.system, await consoles.signIn('fiona.responder', '/refer/new'));
  await fillReferral(fiona, 'Ardit Quellomar', '1993-08-21');
  const number = await sendReferral(fiona);
  const page = await consoles.at('ida.identifier', '/referrals');
  await page.getByRole('link', { name: number }).click();
  await page.waitForURL(/\/referrals\/./);
  const tab = `${new URL(page.url()).pathname}/person`;
  const form = page.getByRole('form', { name: textOf('referral:details.edit') });
  const birthDate = form.getByLabel(textOf('referral-form:birth-date'));
  const openForm = async (): Promise<void> => {
    await show(page, tab);
    await page.getByRole('button', { name: textOf('referral:details.edit') }).click();
  };

  await openForm();
  await birthDate.fill('2999');
  await show(page, '/alerts');
  await openForm();
  expect(await birthDate.inputValue()).toBe('2999');

  await form.getByRole('button', { name: textOf('app:form.save') }).click();
  await summaryOf(page).getByRole('link').waitFor();
  await checkStep(page, 'form-refused');
  await summaryOf(page).getByRole('link').click();
  await isFocused(birthDate);
  expect([await birthDate.inputValue(), await birthDate.getAttribute('aria-invalid')]).toEqual(['2999', 'true']);

  await birthDate.fill('1994');
  await form.getByRole('button', { name: textOf('app:form.save') }).click();
  await form.waitFor({ state: 'detached' });
  await page.getByText('1994', { exact: true }).waitFor();
});
