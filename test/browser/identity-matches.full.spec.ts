import { accessibilityViolations, ConsoleInBrowser, overflowingElements } from './browser.js';
import { weakIdentityMatch } from './examples.js';
import { keyboardOf, textOf } from './interactions.js';

const REASONS = 'The photographs and the places of birth differ.';

describe('identity matches', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.takePageErrors()).toEqual([]));

  test('an officer assesses a match by keyboard, and a senior officer confirms and retracts that assessment', async () => {
    const caseRef = await weakIdentityMatch(consoles.system, 1991);
    const officer = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await officer.getByRole('link', { name: textOf('matches:compare') }).click();
    for (const number of ['XB1991123', 'XC1991987']) await officer.getByRole('cell', { name: number }).waitFor();
    const hands = keyboardOf(officer);
    await hands.press(textOf('matches:same'));
    await officer.keyboard.press('ArrowDown');
    await hands.write(textOf('matches:reasons'), REASONS);
    expect(await accessibilityViolations(officer)).toEqual([]);
    await hands.press(textOf('matches:save'));
    await officer.getByText(textOf('matches:waiting')).waitFor();

    const senior = await consoles.at('sara.senior', `/returns/${caseRef}/matches`);
    await senior.getByRole('radio', { name: textOf('matches:different') }).check();
    await senior.getByLabel(textOf('matches:reasons')).fill(REASONS);
    await senior.getByRole('button', { name: textOf('matches:save') }).click();
    await senior.getByText(textOf('matches:different.done')).waitFor();
    await senior.getByRole('button', { name: textOf('matches:retract') }).click();
    await senior.getByLabel(textOf('case:other.why')).fill('The photographs were of another case.');
    expect(await accessibilityViolations(senior)).toEqual([]);
    await senior.getByRole('button', { name: textOf('matches:retract') }).click();
    await senior.getByText(textOf('matches:waiting')).waitFor();
  });

  test('the match page fits a phone in Arabic', async () => {
    const caseRef = await weakIdentityMatch(consoles.system, 1992);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/matches`, { language: 'ar', width: 360 });
    await page.getByRole('cell', { name: 'XB1992123' }).waitFor();
    await page.getByRole('radio', { name: textOf('matches:different', 'ar') }).check();
    expect([await page.locator('html').getAttribute('dir'), await overflowingElements(page), await accessibilityViolations(page)]).toEqual([
      'rtl',
      [],
      [],
    ]);
  });
});
