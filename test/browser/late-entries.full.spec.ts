import { SIGNED, until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, waitForState, createReadyCase, registerCase } from '../e2e/cases.js';
import { accessibilityViolations, ConsoleInBrowser } from './browser.js';
import { chooseAction } from './case-tabs.js';
import { textOf } from './interactions.js';
import { departedCaseRef } from './support-cases.js';

describe('entries made after the event', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
  beforeEach(() => consoles.navigateAway());

  describe('late entries', () => {
    const hoursAgo = (hours: number): string =>
      new Date(consoles.system.clock.now().getTime() - hours * 3_600_000).toISOString().slice(0, 16);
    const advanceDays = async (days: number): Promise<void> => {
      await consoles.closeAllPages();
      await consoles.system.advance({ days });
    };
    const act = async (caseRef: string, what: string, body: object): Promise<void> => {
      const { revision } = (await caseOf(consoles.system, caseRef)).body;
      const { status } = await consoles.system.send('olga.officer', 'post', `/api/returns/${caseRef}/${what}`, body, revision as number);
      expect(status).toBeLessThan(300);
    };
    let readyCase: string;
    let departedCase: string;
    beforeAll(async () => {
      readyCase = await createReadyCase(consoles.system);
      departedCase = await departedCaseRef(consoles.system);
    });

    test('asks for consent again after the destination changes', async () => {
      const { system } = consoles;
      const caseRef = await registerCase(system, baselineCase(system));
      const { persons } = await waitForState(system, caseRef, 'awaiting-support');
      // The case was registered with a refusal of CN-03, which only a senior officer can end.
      const consent = { personRef: persons[0].personRef, code: 'CN-03', given: true, ...SIGNED };
      expect((await system.send('sara.senior', 'post', `/api/returns/${caseRef}/consents`, consent)).status).toBe(201);
      const { revision } = (await caseOf(system, caseRef)).body;
      const facts = { destinationCountry: 'GH', destinationRegion: 'GH-AA' };
      await system.send('olga.officer', 'patch', `/api/returns/${caseRef}`, { facts }, revision as number);
      await act(caseRef, 'access', { userId: `${system.signInIssuer}|rita.representative`, role: 'representative' });
      const page = await consoles.at('rita.representative', `/returns/${caseRef}/tasks`);
      const row = page.getByRole('region', { name: 'Consents' }).getByRole('listitem').filter({ hasText: 'Ghana' });
      await row.getByText('was for another country').waitFor();
      await page.getByLabel('In which language was it explained?').selectOption('sq');
      // Playwright exposes a request's body only if the request is intercepted.
      await page.route('**/consents', (route) => route.continue());
      const [sent] = await Promise.all([page.waitForRequest('**/consents'), row.getByRole('button', { name: /^Gives consent/ }).click()]);
      expect(sent.postDataJSON()).toMatchObject({ readCountry: 'GH' });
      await row.getByText(/^Given /).waitFor();
    });

    test('asks to confirm the date of an old or superseded finding', async () => {
      const { system } = consoles;
      const caseRef = await registerCase(system, baselineCase(system));
      await waitForState(system, caseRef, 'awaiting-support');
      const page = await consoles.at('olga.officer', `/returns/${caseRef}/documents`);
      await page.getByLabel('Record a document').selectOption('EV-17');
      await page.getByLabel('What is the document’s finding?').selectOption('adverse');
      await page.getByLabel('Who issued it?').selectOption('physician');
      const [date, sure] = [page.getByLabel('Date on the document'), page.getByLabel(/^I confirm that it is dated/)];
      await date.fill(dayFrom(system, 0));
      expect(await sure.count()).toBe(0);
      await date.fill(dayFrom(system, -25));
      await sure.check();
      await date.fill(dayFrom(system, -365));
      expect(await sure.and(page.locator(':invalid')).count()).toBe(1);
      await sure.check();
      await page.getByRole('button', { name: 'Save the document' }).click();
      await date.waitFor({ state: 'detached' });
    });

    test('accepts consent only if it is dated after the refusal', async () => {
      const { system } = consoles;
      const caseRef = await registerCase(system, baselineCase(system));
      const { personRef } = (await waitForState(system, caseRef, 'awaiting-support')).persons[0];
      await act(caseRef, 'access', { userId: `${system.signInIssuer}|rita.representative`, role: 'representative' });
      await act(caseRef, 'consents', { personRef, code: 'CN-06', given: false, happenedAt: `${hoursAgo(24)}:00Z` });
      const page = await consoles.at('rita.representative', `/returns/${caseRef}/tasks`);
      const row = page
        .getByRole('region', { name: 'Consents' })
        .getByRole('listitem')
        .filter({ hasText: 'Disclosing identity to the monitor' });
      const [yes, no] = [row.getByRole('button', { name: /^Gives consent/ }), row.getByRole('button', { name: /^Refuses or withdraws/ })];
      const when = page.getByLabel('When was consent given?');
      const recordedConsents = async () =>
        (await system.rows('intake', `SELECT given FROM consent WHERE person_ref = $1 AND code = 'CN-06' ORDER BY at`, [personRef])).map(
          ({ given }) => given as boolean,
        );
      await page.getByLabel('In which language was it explained?').selectOption('sq');
      await yes.click();
      await row.getByText(textOf('oversight:consent.when-missing')).waitFor();
      await when.fill(hoursAgo(48));
      await yes.click();
      await row.getByText(textOf('oversight:consent.overtaken')).waitFor();
      expect(await recordedConsents()).toEqual([true, false]);
      expect(await when.inputValue()).toBe('');
      expect(await accessibilityViolations(page)).toEqual([]);

      await when.fill(hoursAgo(2));
      await yes.click();
      await row.getByText(/^Given /).waitFor();
      expect(await row.getByRole('alert').count()).toBe(0);
      await when.fill(hoursAgo(72));
      await no.click();
      await yes.waitFor();
      await no.click();
      await until(async () => (await recordedConsents()).length === 5);
      expect(await recordedConsents()).toEqual([true, false, true, false, false]);
    });

    test('sorts notifications by when they happened, and requires a document reference for an entry over a day late', async () => {
      await act(readyCase, 'decision', { outcome: 'approve', reasons: 'Every safeguard is satisfied.' });
      await advanceDays(2);
      const no = { told: ['person'], language: 'sq', understood: false, copyHandedOver: false };
      await act(readyCase, 'notified', { ...no, happenedAt: `${hoursAgo(12)}:00Z` });
      const page = await consoles.at('olga.officer', `/returns/${readyCase}/letter`);
      const form = page.getByRole('form', { name: 'Notification of the decision' });
      const when = form.getByLabel('When were they notified?');
      const record = async (hours: number, answer: string | RegExp): Promise<void> => {
        await when.fill(hoursAgo(hours));
        await form.getByRole('button', { name: 'Record the notification' }).click();
        await page.getByText(answer).waitFor();
      };
      await form.getByLabel('They understood it').check();
      await record(72, 'This is earlier than the event');
      await record(36, 'Enter the document reference.');
      expect(await accessibilityViolations(page)).toEqual([]);
      await form.getByLabel('Notification reference').fill('Register 7');
      await record(36, textOf('printouts:told.not-begun'));
      await form.getByLabel('They did not understand it').check();
      expect(await when.count()).toBe(0);
      await form.getByLabel('They understood it').check();
      expect(await when.inputValue()).toBe('');
      await record(1, textOf('printouts:told.done'));
    });

    test('closes a case as untraceable after ninety days and four contact attempts (T-14)', async () => {
      const refusedFor = async (lacking: string) => {
        const page = await consoles.at('olga.officer', `/returns/${departedCase}`);
        const other = page.getByRole('region', { name: 'Other actions' });
        await chooseAction(other, 'untraceable');
        for (const number of [1, 2, 3, 4]) {
          await other.getByLabel(`Attempt ${number}: when?`).fill(hoursAgo(number));
          await other.getByLabel(`Attempt ${number}: how?`).selectOption('call');
        }
        await other.getByLabel('Describe what happened and why').fill('Nobody has heard of her since she left.');
        await other.getByRole('button', { name: 'Record this event' }).click();
        await other
          .getByRole('alert')
          .getByText(textOf(`refusals:do.${lacking}`))
          .waitFor();
        return other;
      };
      await refusedFor('T-14-days');
      await advanceDays(91);
      const other = await refusedFor('T-14-attempts');
      await other.getByRole('button', { name: 'Add an attempt' }).click();
      await other.getByLabel('Attempt 4: how?').selectOption('visit');
      expect(await accessibilityViolations(other.page())).toEqual([]);
      await other.getByRole('button', { name: 'Record this event' }).click();
      await waitForState(consoles.system, departedCase, 'closed');
      const closed = 'SELECT c.reason, c.attempts FROM closing c JOIN planned_return p USING (return_id) WHERE p.case_ref = $1';
      expect(await consoles.system.rows('intake', closed, [departedCase])).toMatchObject([
        { reason: 'untraceable', attempts: ['call', 'call', 'call', 'visit'].map((way) => ({ way })) },
      ]);
    });
  });
});
