import { createReadyCase } from '../e2e/cases.js';
import { accessibilityViolations, ConsoleInBrowser } from './browser.js';
import { textOf } from './interactions.js';

let consoles: ConsoleInBrowser;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start({ COUNTRY_RISK_SNAPSHOT: 'true' });
});
afterAll(() => consoles.stop());

// This test works on any date, because a profile also lists stale figures and the checks are always invented.
test('a demonstration shows a banner, and distinguishes real figures from invented ones in profiles and reviews', async () => {
  const profile = await consoles.at('ana.analyst', '/countries/MD');
  await profile.getByText(/^Demonstration with invented data/).waitFor();
  const row = async (dimension: number, name: RegExp) => {
    await profile
      .getByRole('region', { name: 'Risk dimensions' })
      .locator('summary')
      .nth(dimension - 1)
      .click();
    return profile.getByRole('row', { name }).textContent();
  };
  expect(await row(2, /^Control of corruption/)).toMatch(/World Bank WGI.*CC BY 4\.0Derived from published figures/);
  expect(await row(9, /^Population/)).toContain('From the publisher’s file');
  expect(await row(8, /^Conflicts checked/)).toContain('Invented for the demonstration');
  expect(await accessibilityViolations(profile)).toEqual([]);

  const review = await consoles.at('olga.officer', `/returns/${await createReadyCase(consoles.system)}/review`);
  await review.getByRole('button', { name: textOf('history:reviews.show') }).click();
  await review.getByRole('heading', { name: 'Country data used' }).waitFor();
  await review
    .getByRole('region', { name: textOf('history:reviews.title') })
    .getByText('Invented for the demonstration')
    .first()
    .waitFor();
  expect(consoles.takePageErrors()).toEqual([]);
});
