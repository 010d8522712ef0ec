import { SIGNED, until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, inState, ready, registered } from '../e2e/cases.js';
import { barriers, ConsoleInBrowser } from './browser.js';
import { chooseAction } from './case-tabs.js';
import { saying } from './hands.js';
import { left } from './support-cases.js';

describe('entries made after the event', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.complained()).toEqual([]));
  beforeEach(() => consoles.lookAway());

  describe('late entries', () => {
    const hoursAgo = (hours: number): string =>
      new Date(consoles.mesh.clock.now().getTime() - hours * 3_600_000).toISOString().slice(0, 16);
    const pass = async (days: number): Promise<void> => {
      await consoles.leaveAll();
      await consoles.mesh.advance({ days });
    };
    const act = async (caseRef: string, what: string, body: object): Promise<void> => {
      const { revision } = (await caseOf(consoles.mesh, caseRef)).body;
      const { status } = await consoles.mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/${what}`, body, revision as number);
      expect(status).toBeLessThan(300);
    };
    let hers: string;
    let gone: string;
    beforeAll(async () => {
      hers = await ready(consoles.mesh);
      gone = await left(consoles.mesh);
    });

    test('asks for consent again after the destination changes', async () => {
      const { mesh } = consoles;
      const caseRef = await registered(mesh, baselineCase(mesh));
      const { persons } = await inState(mesh, caseRef, 'awaiting-support');
      await act(caseRef, 'consents', { personRef: persons[0].personRef, code: 'CN-03', given: true, ...SIGNED });
      const { revision } = (await caseOf(mesh, caseRef)).body;
      const facts = { destinationCountry: 'GH', destinationRegion: 'GH-AA' };
      await mesh.send('olga.officer', 'patch', `/api/returns/${caseRef}`, { facts }, revision as number);
      await act(caseRef, 'access', { userId: `${mesh.signInIssuer}|rita.representative`, role: 'representative' });
      const page = await consoles.at('rita.representative', `/returns/${caseRef}/tasks`);
      const row = page.getByRole('region', { name: 'Consents' }).getByRole('listitem').filter({ hasText: 'Ghana' });
      await row.getByText('was for another country').waitFor();
      await page.getByLabel('In which language was it explained?').selectOption('sq');
      // Only of a request that is routed is the body shown.
      await page.route('**/consents', (route) => route.continue());
      const [sent] = await Promise.all([page.waitForRequest('**/consents'), row.getByRole('button', { name: /^Gives consent/ }).click()]);
      expect(sent.postDataJSON()).toMatchObject({ readCountry: 'GH' });
      await row.getByText(/^Given /).waitFor();
    });

    test('asks to confirm the date of an old or superseded finding', async () => {
      const { mesh } = consoles;
      const caseRef = await registered(mesh, baselineCase(mesh));
      await inState(mesh, caseRef, 'awaiting-support');
      const page = await consoles.at('olga.officer', `/returns/${caseRef}/documents`);
      await page.getByLabel('Record a document').selectOption('EV-17');
      await page.getByLabel('What is the document’s finding?').selectOption('adverse');
      await page.getByLabel('Who issued it?').selectOption('physician');
      const [date, sure] = [page.getByLabel('Date on the document'), page.getByLabel(/^I confirm that it is dated/)];
      await date.fill(dayFrom(mesh, 0));
      expect(await sure.count()).toBe(0);
      await date.fill(dayFrom(mesh, -25));
      await sure.check();
      await date.fill(dayFrom(mesh, -365));
      expect(await sure.and(page.locator(':invalid')).count()).toBe(1);
      await sure.check();
      await page.getByRole('button', { name: 'Save the document' }).click();
      await date.waitFor({ state: 'detached' });
    });

    test('accepts consent only if it is dated after the refusal', async () => {
      const { mesh } = consoles;
      const caseRef = await registered(mesh, baselineCase(mesh));
      const { personRef } = (await inState(mesh, caseRef, 'awaiting-support')).persons[0];
      await act(caseRef, 'access', { userId: `${mesh.signInIssuer}|rita.representative`, role: 'representative' });
      await act(caseRef, 'consents', { personRef, code: 'CN-06', given: false, happenedAt: `${hoursAgo(24)}:00Z` });
      const page = await consoles.at('rita.representative', `/returns/${caseRef}/tasks`);
      const row = page
        .getByRole('region', { name: 'Consents' })
        .getByRole('listitem')
        .filter({ hasText: 'Disclosing identity to the monitor' });
      const [yes, no] = [row.getByRole('button', { name: /^Gives consent/ }), row.getByRole('button', { name: /^Refuses or withdraws/ })];
      const when = page.getByLabel('When was consent given?');
      const words = async () =>
        (await mesh.rows('intake', `SELECT given FROM consent WHERE person_ref = $1 AND code = 'CN-06' ORDER BY at`, [personRef])).map(
          ({ given }) => given as boolean,
        );
      await page.getByLabel('In which language was it explained?').selectOption('sq');
      await yes.click();
      await row.getByText(saying('oversight:consent.when-missing')).waitFor();
      await when.fill(hoursAgo(48));
      await yes.click();
      await row.getByText(saying('oversight:consent.overtaken')).waitFor();
      expect(await words()).toEqual([true, false]);
      expect(await when.inputValue()).toBe('');
      expect(await barriers(page)).toEqual([]);

      await when.fill(hoursAgo(2));
      await yes.click();
      await row.getByText(/^Given /).waitFor();
      expect(await row.getByRole('alert').count()).toBe(0);
      await when.fill(hoursAgo(72));
      await no.click();
      await yes.waitFor();
      await no.click();
      await until(async () => (await words()).length === 5);
      expect(await words()).toEqual([true, false, true, false, false]);
    });

    test('orders a notification by its time and requires a document after a day', async () => {
      await act(hers, 'decision', { outcome: 'approve', reasons: 'Every safeguard is satisfied.' });
      await pass(2);
      const no = { told: ['person'], language: 'sq', understood: false, copyHandedOver: false };
      await act(hers, 'notified', { ...no, happenedAt: `${hoursAgo(12)}:00Z` });
      const page = await consoles.at('olga.officer', `/returns/${hers}/letter`);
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
      expect(await barriers(page)).toEqual([]);
      await form.getByLabel('Notification reference').fill('Register 7');
      await record(36, saying('papers:told.not-begun'));
      await form.getByLabel('They did not understand it').check();
      expect(await when.count()).toBe(0);
      await form.getByLabel('They understood it').check();
      expect(await when.inputValue()).toBe('');
      await record(1, saying('papers:told.done'));
    });

    test('T-14: closes a case after ninety days and four contact attempts', async () => {
      const refusedFor = async (lacking: string) => {
        const page = await consoles.at('olga.officer', `/returns/${gone}`);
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
          .getByText(saying(`refusals:do.${lacking}`))
          .waitFor();
        return other;
      };
      await refusedFor('T-14-days');
      await pass(91);
      const other = await refusedFor('T-14-attempts');
      await other.getByRole('button', { name: 'Add an attempt' }).click();
      await other.getByLabel('Attempt 4: how?').selectOption('visit');
      expect(await barriers(other.page())).toEqual([]);
      await other.getByRole('button', { name: 'Record this event' }).click();
      await inState(consoles.mesh, gone, 'closed');
      const closed = 'SELECT c.reason, c.attempts FROM closing c JOIN planned_return p USING (return_id) WHERE p.case_ref = $1';
      expect(await consoles.mesh.rows('intake', closed, [gone])).toMatchObject([
        { reason: 'untraceable', attempts: ['call', 'call', 'call', 'visit'].map((way) => ({ way })) },
      ]);
    });
  });
});
