import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, inState, ready, registered, requestFor } from '../e2e/cases.js';
import { barriers, ConsoleInBrowser, show } from './browser.js';
import { firstLoadOf, loadedBeside } from './first-load.js';
import { choose, saying } from './hands.js';
import { returnToWindow, tick } from './officer-steps.js';
import { chooseAction, nextStep, openTab } from './case-tabs.js';

const PATIENCE_MS = 300_000;
/** Typed wherever text is free: it is shown as it is, and runs in nobody's browser. */
const HOSTILE = '<img src=x onerror=alert(1)>';

describe('an officer’s casework', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  }, PATIENCE_MS);
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.complained()).toEqual([]));
  beforeEach(() => consoles.lookAway());

  /** It is announced, and can go on; when it is over somebody signs in beside it, and goes on too. */
  async function sessionEnds(page: Page): Promise<void> {
    const notice = page.getByText(/^Your session ends in/);
    await until(async () => {
      // Whatever the page still fetches makes the session young again.
      const idleSince = new Date(consoles.mesh.clock.now().getTime() - 28 * 60_000);
      await consoles.mesh.rows('gateway', 'UPDATE session SET last_seen_at = $1', [idleSince]);
      await returnToWindow(page);
      return notice.waitFor({ timeout: 5_000 }).then(
        () => true,
        () => false,
      );
    }, 60_000);
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Stay signed in' }).click();
    await page.getByText(/^Your session ends in/).waitFor({ state: 'detached' });
    await consoles.mesh.rows('gateway', 'DELETE FROM session');
    await returnToWindow(page);
    await page.getByText('Your session has ended').waitFor();
    const [beside] = await Promise.all([page.waitForEvent('popup'), page.getByRole('link', { name: 'Sign in' }).click()]);
    // The issuer may know her still, and the page closes itself as soon as she is in.
    await beside
      .locator('[value="olga.officer"]')
      .click()
      .catch(() => undefined);
    await until(() => beside.isClosed() || beside.url().endsWith('/signed-in'));
    await page.getByRole('button', { name: 'I have signed in: continue' }).click();
    await page.getByText('Your session has ended').waitFor({ state: 'detached' });
  }

  test(
    'registers, updates and withdraws a return',
    async () => {
      const page = await consoles.at('olga.officer');
      await page.getByRole('heading', { name: 'First steps' }).waitFor();
      // Nobody was invented yet: she reads what to do first.
      await page.getByRole('main').getByRole('link', { name: 'Register the first return' }).waitFor();
      expect(await page.getByText('These cases are invented').count()).toBe(0);
      expect(await loadedBeside(page, await firstLoadOf('officer', 'en'))).toEqual([]);
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Got it' }).click();
      await page.getByRole('main').getByRole('link', { name: 'Register a return' }).click();
      await page.getByLabel('Given names').fill(HOSTILE);
      await page.getByRole('button', { name: 'Save as draft' }).click();
      // Left half filled, it is gone on with where it was left.
      await page.getByRole('button', { name: 'Delete this draft' }).click();
      await page.getByText('This permanently deletes the draft and its contents.').waitFor();
      await page.getByRole('button', { name: 'No, go back' }).click();
      await page.reload();
      expect(await page.getByLabel('Given names').inputValue()).toBe(HOSTILE);
      await page.getByLabel('Destination').selectOption('AL');
      await page.getByLabel('Type of return').selectOption('assisted-voluntary');
      await choose(page.getByRole('combobox', { name: 'Languages the person speaks' }), 'Albanian');
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Register', exact: true }).click();

      await page.getByRole('button', { name: 'Edit travel dates or facts' }).click();
      const known = page.getByRole('form', { name: 'Case facts' });
      await known.getByRole('button', { name: 'Why is each of these asked?' }).click();
      await known
        .getByText(/\b(CETS|ODIHR|UNHCR|ECHR|RD) /)
        .first()
        .waitFor();
      await known.getByRole('button', { name: 'Hide the explanation' }).click();
      await known.getByLabel('Destination', { exact: true }).selectOption('GE');
      await known.getByLabel('Region of return').selectOption({ label: 'Tbilisi' });
      await known.getByLabel('Member of an at-risk minority').selectOption({ label: 'Disclosed by the person' });
      await known.getByLabel('Years abroad').fill('6');
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Save the changes' }).click();
      await known.waitFor({ state: 'detached' });
      // Partners are found by where somebody goes and what they speak.
      const { facts } = await inState(consoles.mesh, new URL(page.url()).pathname.replace('/returns/', ''), 'blocked');
      expect(facts).toMatchObject({ destinationRegion: 'GE-TB', languages: ['sq'], exposedGroup: 'yes', yearsAway: 6 });
      await chooseAction(page, 'withdraw-person');
      // Words that nobody sees any more would hold up whatever she does next.
      await page.getByLabel('Describe what happened and why').fill('She is gone.');
      await page.getByRole('button', { name: 'Cancel' }).click();
      await chooseAction(page, 'withdraw-person');
      expect(await page.getByLabel('Describe what happened and why').inputValue()).toBe('');
      await page.getByLabel('Describe what happened and why').fill(`She told her counsellor that she wants to stay. ${HOSTILE}`);
      await page.getByRole('button', { name: 'Record this event' }).click();
      await page.getByText('The return was withdrawn before departure.').first().waitFor();
      await openTab(page, 'history');
      await page.getByText(HOSTILE).first().waitFor();
      expect(page.url()).not.toContain('img');
    },
    PATIENCE_MS,
  );

  test(
    'retracts the evidence of a barred partner and releases the hold',
    async () => {
      const { mesh } = consoles;
      const caseRef = await ready(mesh);
      const officer = await consoles.at('olga.officer', `/returns/${caseRef}/documents`);
      await officer.getByLabel('Record a document').selectOption('EV-03');
      await officer.getByLabel('What is the document’s finding?').selectOption('favourable');
      await officer.getByLabel('Who issued it?').selectOption('partner');
      await officer.getByLabel('Which partner?').fill('Harbour House');
      await officer.getByLabel('Date on the document').fill(dayFrom(mesh, 0));
      await officer.getByLabel(saying('case:evidence.document')).fill('Folder 12');
      await officer.getByRole('button', { name: 'Save the document' }).click();
      await officer.getByLabel('Which partner?').waitFor({ state: 'detached' });
      await inState(mesh, caseRef, 'ready-for-decision');
      const promised = 'SELECT partner_id AS "partnerId" FROM confirmation WHERE case_ref = $1';
      const [partner] = await mesh.rows('reintegration-partner', promised, [caseRef]);
      await mesh.send('olga.officer', 'post', `/api/support-requests/${(await requestFor(mesh, caseRef)).id}/bar`, partner);
      await inState(mesh, caseRef, 'blocked');

      const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
      await openTab(page, 'history');
      await page.getByText('A partner was removed from this case. The documents that it issued are being checked.').first().waitFor();
      await openTab(page, 'documents');
      await page.getByRole('button', { name: 'Show issuers' }).click();
      const paper = page.getByRole('listitem').filter({ hasText: ': Harbour House' });
      await paper.getByRole('button', { name: /^Retract/ }).click();
      expect(await barriers(page)).toEqual([]);
      await paper.getByLabel('Why is this document being retracted?').fill('It is of the partner that she named.');
      await paper.getByRole('button', { name: 'Retract' }).click();
      await paper.waitFor({ state: 'detached' });
      // A review that comes while she writes would have to be read first.
      const reviewed = 'SELECT FROM planned_return JOIN risk_review USING (return_id, revision) WHERE case_ref = $1';
      await until(async () => (await mesh.rows('intake', reviewed, [caseRef])).length > 0);
      await openTab(page, 'overview');
      await page.reload();
      await page.getByRole('button', { name: 'Lift the stop' }).click();
      await page.getByLabel('Why can the stop be lifted?').fill('The other papers are of another partner.');
      await page.getByRole('button', { name: 'Lift the stop' }).click();
      await until(async () => (await caseOf(mesh, caseRef)).body.halts.length === 0);
    },
    PATIENCE_MS,
  );

  /** Adverse findings stand apart from missing paperwork, and each safeguard says what it needs. */
  async function explainsOpenSafeguards(page: Page): Promise<void> {
    const opened = async (name: RegExp): Promise<Locator> => {
      await page.getByRole('button', { name }).click();
      return page.getByRole('region', { name });
    };
    // Who must do what by when.
    const answer = page.getByRole('alert').filter({ has: nextStep(page) });
    await answer
      .getByText(/^[A-Z][a-z ]+: [A-Z]/)
      .first()
      .waitFor();
    await answer.getByText(/^Due on /).waitFor();
    await openTab(page, 'review');
    const listed = (group: string, name: RegExp) =>
      page.getByRole('region', { name: saying(`case-page:${group}.title`) }).getByRole('button', { name });
    await listed('missing', /^Informed consent/).waitFor();
    const fitness = await opened(/^Fitness to travel/);
    await fitness.getByText(saying('rules:SG-29.question')).waitFor();
    await fitness.getByText(/^Fitness to travel: Not fit/).waitFor();
    await fitness.getByText('Wait for: Fitness to travel. Current status: Not fit.').waitFor();
    expect(await fitness.getByRole('combobox').count()).toBe(0);
    const consent = await opened(/^Informed consent/);
    await consent.getByText('only a guardian’s consent is valid').waitFor();
  }

  test(
    'keeps input through concurrent edits, network loss and session expiry',
    async () => {
      const child = { ageInDoubt: 'yes', childSituation: 'unaccompanied' };
      const facts = { ...child, travelFitness: 'unfit', threatsReceived: 'unknown' };
      const caseRef = await registered(consoles.mesh, baselineCase(consoles.mesh, { facts, without: ['EV-17'] }));
      await inState(consoles.mesh, caseRef, 'blocked');
      const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
      await explainsOpenSafeguards(page);
      await show(page, `/returns/${caseRef}/check`);
      const typed = 'Nobody has shown that she can travel.';
      await page.getByLabel('Reasons').fill(typed);
      // Whoever has chosen nothing is led there.
      await page.getByRole('button', { name: 'Record the decision' }).click();
      await page.getByRole('radiogroup', { name: 'Your decision' }).locator('input:focus').waitFor();
      await page.getByLabel('Refuse the return').check();
      const change = { facts: { detained: 'yes', threatsReceived: 'yes' } };
      expect((await consoles.mesh.send('omar.officer', 'patch', `/api/returns/${caseRef}`, change, 1)).status).toBe(200);
      await page.getByText('This case changed while you were editing').waitFor();
      await page.getByRole('alert').getByText('Case facts updated').waitFor();
      expect(await barriers(page)).toEqual([]);
      // A no is taken all the same, and nothing counts as read by that.
      await show(page, `/returns/${caseRef}/support`);
      const choice = page.getByRole('form', { name: 'The person’s choice of services' });
      await choice.getByLabel('Service').selectOption('SV-15');
      await choice.getByLabel('What is the person’s choice?').selectOption('declined-after-counselling');
      await choice.getByRole('button', { name: 'Record the choice' }).click();
      await choice.getByText('The choice is recorded.').waitFor();
      await show(page, `/returns/${caseRef}/check`);
      await page.getByRole('button', { name: 'Record the decision' }).click();
      const refusal = page.getByRole('alert').filter({ hasText: 'Review the changes, then submit again.' });
      await refusal.getByText('Nothing was saved. Your entries have been kept.').waitFor();
      expect(await page.getByLabel('Reasons').inputValue()).toBe(typed);
      await page.getByRole('button', { name: 'I have reviewed the changes' }).click();

      // No network, and then one again: sent twice it is done once.
      await page.context().setOffline(true);
      await page.getByText('No connection').waitFor();
      await page.getByRole('button', { name: 'Record the decision' }).click();
      const unreached = page.getByRole('alert', { name: 'The server cannot be reached' });
      await unreached.getByText('This may not have been saved. Submit it again before you do anything else.').waitFor();
      await unreached.getByText('Check your connection, then try again.').waitFor();
      await page.context().setOffline(false);
      await page.getByText('No connection').waitFor({ state: 'detached' });
      expect(await page.getByLabel('Reasons').inputValue()).toBe(typed);

      await sessionEnds(page);
      expect(await page.getByLabel('Reasons').inputValue()).toBe(typed);
      await page.getByRole('button', { name: 'Record the decision' }).click();
      await page.getByText('The return was refused.').waitFor();
      // Words that are lost on the way are asked for again. (After `times: 1` Chromium now and then leaves the next request hanging.)
      const asked: string[] = [];
      await page.route(/assets\/sq-/, (route, request) => (asked.push(request.url()) === 1 ? route.abort() : route.continue()));
      await nextStep(page).click();
      for (const language of ['sq', 'en'])
        await page
          .locator(`article[lang="${language}"]`)
          .getByRole('heading', { name: saying('papers:title.refused', language) })
          .waitFor();
      await page.locator('article[lang="sq"]').getByText(saying('facts:threatsReceived', 'sq')).waitFor();
      expect(asked).toContain(`${asked[0]}?again=1`);
      await consoles.leaveAll(); // their sessions have ended too
    },
    PATIENCE_MS,
  );

  test(
    'imports returns and downloads the rejected rows',
    async () => {
      const page = await consoles.at('olga.officer', '/imports');
      const rows = [
        'fileNumber,prs_FirstName,destinationCountry,Shoes,debtOutstanding,hte_Description,con_Consent,vic_Vulnerabilities',
        'F-1,Ada,AL,38,no,Sold,yes,Addiction',
        'F-2,Bo,Atlantis,44,,,,',
        'F-3,Cy,AL,40,,,,',
      ];
      await page.getByLabel(/^File/).setInputFiles({ name: 'returns.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) });
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: saying('imports:read') }).click();
      await page.getByText(saying('imports:status.previewed')).waitFor();
      await page.getByText(saying('imports:warning.unread')).filter({ hasText: 'Shoes' }).waitFor();
      // As each column was understood, with names for codes.
      const first = page.getByRole('region', { name: saying('imports:first') });
      for (const read of ['Name: Ada', 'File number: F-1', 'Destination: Albania']) await first.getByText(read).first().waitFor();
      await page.getByRole('cell', { name: 'destinationCountry' }).waitFor();
      await page.getByRole('cell', { name: saying('imports:rule.country') }).waitFor();
      expect(await barriers(page)).toEqual([]);
      const downloading = page.waitForEvent('download');
      await page.getByRole('button', { name: 'Download the refused rows' }).click();
      const refused = readFileSync(await (await downloading).path(), 'utf8')
        .trim()
        .split('\r\n');
      expect(refused).toEqual([
        expect.stringContaining('refused because,fileNumber,prs_FirstName,destinationCountry,Shoes'),
        expect.stringMatching(/destinationCountry.*F-2,Bo,Atlantis,44,,,,$/),
      ]);
      // Two rows are done before anybody can look: the first is seen being done.
      await page.route('**/api/jobs/intake/*', async (route) => {
        const response = await route.fetch();
        const job = (await response.json()) as { rows: object; changedAt: string };
        const waiting = { for: 'notification', since: new Date(Date.parse(job.changedAt) - 60_000).toISOString() };
        await route.fulfill({ response, json: { ...job, status: 'applying', waiting, rows: { ...job.rows, applied: 1 } } });
      });
      await page.getByRole('button', { name: 'Register 2' }).click();
      const progress = page.getByRole('progressbar', { name: 'The returns are being registered' });
      await progress.waitFor();
      expect(await progress.getAttribute('aria-valuenow')).toBe('50');
      await page.getByText(/^Waiting since .+ for another part of the system \(.?notification.?\)/).waitFor();
      await page.unrouteAll({ behavior: 'ignoreErrors' });
      await page.getByText('Finished').waitFor();
      await page.getByRole('link', { name: saying('imports:to-list') }).click();
      await page.getByRole('heading', { name: 'Returns' }).waitFor();
      // What the file said and no fact holds is before whoever asks.
      const [hinted] = await consoles.mesh.rows<{ case_ref: string }>(
        'intake',
        'SELECT case_ref FROM planned_return JOIN fact_hint USING (return_id)',
      );
      await page.goto(new URL(`/returns/${hinted!.case_ref}/tasks`, page.url()).href);
      const hints = page.getByRole('region', { name: saying('case:hints.title') });
      for (const said of ['Debt claimed by traffickers: No (debtOutstanding)', 'See the original file (hte_Description)'])
        await hints.getByText(said).waitFor();
      expect(await hints.innerText()).not.toMatch(/consent|Addiction/i);
      expect(await barriers(page)).toEqual([]);
    },
    PATIENCE_MS,
  );

  test(
    'writes the decision letter, records its notification and prints the case',
    async () => {
      const caseRef = await ready(consoles.mesh);
      const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
      await consoles.mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approve, 1);
      const page = await consoles.at('olga.officer', `/returns/${caseRef}/letter`);
      const inAlbanian = page.locator('article[lang="sq"]');
      await inAlbanian.getByText(approve.reasons).waitFor();
      for (const part of [/Return Authority North/, /^Atje ju ndihmon Harbour/]) await inAlbanian.getByText(part).waitFor();
      const translated = 'Çdo masë mbrojtëse është plotësuar.';
      await page.getByLabel('The reasons in the language of the letter (Albanian)').fill(translated);
      await inAlbanian.getByText(translated).waitFor();
      expect(await inAlbanian.getByText(approve.reasons).count()).toBe(0);
      await page.locator('article[lang="en"]').getByText(approve.reasons).waitFor();
      // It is there still after a look at the case, and in no letter of another language.
      await show(page, `/returns/${caseRef}`);
      await show(page, `/returns/${caseRef}/letter`);
      await inAlbanian.getByText(translated).waitFor();
      await page.getByLabel('Language of the letter', { exact: true }).selectOption('fr');
      await page.locator('article[lang="fr"]').getByText(approve.reasons).waitFor();
      await page.getByLabel('Language of the letter', { exact: true }).selectOption('sq');
      await inAlbanian.getByText(translated).waitFor();
      // Chromium knows no Albanian: it would name the country, and write the days, as its own menus do.
      await page.locator('article[lang="sq"]').getByText('Shqipëri').waitFor();
      await page.locator('article[lang="en"]').getByText('For 5 working days').waitFor();
      expect(await barriers(page)).toEqual([]);
      await page.getByLabel('They understood it').check();
      await page.getByRole('button', { name: 'Record the notification' }).click();
      await page.getByText('Recorded. The objection period has started.').waitFor();
      const onPaper = async (): Promise<string> => {
        await page.emulateMedia({ media: 'print' });
        for (const part of ['banner', 'navigation', 'button'] as const) expect(await page.getByRole(part).count()).toBe(0);
        const text = await page.getByRole('main').innerText();
        await page.emulateMedia({ media: null });
        return text;
      };
      expect(await onPaper()).toContain(translated);
      await show(page, `/returns/${caseRef}`);
      expect(await onPaper()).toContain('The return is approved.');

      await show(page, `/returns/${caseRef}/report`);
      await page.getByText('Person notified of the decision').waitFor();
      expect(await barriers(page)).toEqual([]);
      await page.emulateMedia({ media: 'print' });
      expect(await page.getByRole('button').count()).toBe(0);
      const report = await page.locator('article').innerText();
      for (const part of [caseRef, 'SG-01', approve.reasons, 'Return registered', 'Return Authority North']) expect(report).toContain(part);
      expect((await page.pdf({ format: 'A4' })).subarray(0, 5).toString()).toBe('%PDF-');
      await page.emulateMedia({ media: null });
    },
    PATIENCE_MS,
  );

  test(
    'reassigns several cases and saves a filter',
    async () => {
      const caseRef = await registered(consoles.mesh, baselineCase(consoles.mesh));
      const page = await consoles.at('olga.officer', '/returns');
      const [{ count }] = (await consoles.mesh.rows('intake', 'SELECT count(*)::int AS count FROM planned_return')) as [{ count: number }];
      await page.getByRole('option', { name: `All (${count})` }).waitFor({ state: 'attached' });
      await page.getByRole('button', { name: 'Filter' }).click();
      await page.getByLabel('Destination').selectOption('AL');
      await page.getByLabel('Show', { exact: true }).selectOption('all');
      const [led] = (await consoles.mesh.rows(
        'intake',
        `SELECT count(*)::int AS count FROM planned_return p JOIN return_revision v USING (return_id, revision) WHERE v.destination_country = 'AL'`,
      )) as [{ count: number }];
      await page.getByRole('option', { name: `All (${led.count})` }).waitFor({ state: 'attached' });
      await page
        .getByRole('cell', { name: /^(Waiting for|Task): / })
        .first()
        .waitFor();
      // Each says why it does not go on.
      await page.getByText(saying('terms:SG-34')).first().waitFor();
      await page.getByLabel('Filter name').fill('Albania');
      await page.getByRole('button', { name: 'Save this filter' }).click();
      await page.getByLabel('Your filters').waitFor();
      await page.getByRole('button', { name: 'Clear the filter' }).click();
      await until(async () => (await page.getByLabel('Destination').inputValue()) === '');
      await page.getByLabel('Your filters').selectOption('Albania');
      await until(async () => (await page.getByLabel('Destination').inputValue()) === 'AL');
      await page.getByRole('button', { name: 'Select several' }).click();
      await tick(page, caseRef);
      await page.getByLabel('Team', { exact: true }).last().fill('north-2');
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Assign the cases' }).click();
      await page.getByRole('button', { name: 'Select several' }).waitFor();
      const { body } = await consoles.mesh.get('olga.officer', `/api/returns/${caseRef}`);
      expect(body.responsible.team).toBe('north-2');
    },
    PATIENCE_MS,
  );
});
