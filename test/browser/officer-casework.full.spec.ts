import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { until } from '@safeguard/testing';
import { extractText } from 'unpdf';
import { fontsOf } from './fonts.js';
import { baselineCase, caseOf, dayFrom, waitForState, createReadyCase, registerCase, requestFor } from '../e2e/cases.js';
import { accessibilityViolations, ConsoleInBrowser, show } from './browser.js';
import { firstLoadOf, extraFilesLoaded } from './first-load.js';
import { choose, textOf } from './interactions.js';
import { returnToWindow, selectCase } from './officer-steps.js';
import { chooseAction, chooseInRow, nextStep, openSafeguard, openTab, safeguardLine, shownStatus } from './case-tabs.js';
import { chooseListTool, selectionEnded } from './worklist-steps.js';

/** An injection payload for free-text fields. It must be displayed as text and never executed. */
const HOSTILE = '<img src=x onerror=alert(1)>';

describe('an officer’s casework', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
  beforeEach(() => consoles.navigateAway());

  /** Checks that session expiry is announced and can be postponed, and that signing in from a second window resumes the work. */
  async function checkSessionExpiry(page: Page): Promise<void> {
    const notice = page.getByText(/^Your session ends in/);
    await until(async () => {
      // Repeats, because any request from the page renews the session.
      const idleSince = new Date(consoles.system.clock.now().getTime() - 28 * 60_000);
      await consoles.system.rows('gateway', 'UPDATE session SET last_seen_at = $1', [idleSince]);
      await returnToWindow(page);
      return notice.waitFor({ timeout: 5_000 }).then(
        () => true,
        () => false,
      );
    }, 60_000);
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Stay signed in' }).click();
    await page.getByText(/^Your session ends in/).waitFor({ state: 'detached' });
    await consoles.system.rows('gateway', 'DELETE FROM session');
    await returnToWindow(page);
    await page.getByText('Your session has ended').waitFor();
    const [otherTab] = await Promise.all([page.waitForEvent('popup'), page.getByRole('link', { name: 'Sign in' }).click()]);
    // The issuer may still have a session for the officer, in which case the window closes by itself.
    await otherTab
      .locator('[value="olga.officer"]')
      .click()
      .catch(() => undefined);
    await until(() => otherTab.isClosed() || otherTab.url().endsWith('/signed-in'));
    await page.getByRole('button', { name: 'I have signed in: continue' }).click();
    await page.getByText('Your session has ended').waitFor({ state: 'detached' });
  }

  test('registers, updates and withdraws a return', async () => {
    const page = await consoles.at('olga.officer');
    await page.getByRole('heading', { name: 'First steps' }).waitFor();
    // No cases exist yet, so the page shows the officer how to get started.
    await page.getByRole('main').getByRole('link', { name: 'Register the first return' }).waitFor();
    expect(await page.getByText('These cases are invented').count()).toBe(0);
    expect(await extraFilesLoaded(page, await firstLoadOf('officer', 'en'))).toEqual([]);
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Got it' }).click();
    await page.getByRole('main').getByRole('link', { name: 'Register a return' }).click();
    await page.getByLabel('Given names').fill(HOSTILE);
    await page.getByRole('button', { name: 'Save as draft' }).click();
    // A half-filled draft resumes where it was left.
    await page.getByRole('button', { name: 'Delete this draft' }).click();
    await page.getByText('This permanently deletes the draft and its contents.').waitFor();
    await page.getByRole('button', { name: 'No, go back' }).click();
    await page.reload();
    expect(await page.getByLabel('Given names').inputValue()).toBe(HOSTILE);
    await page.getByLabel('Destination').selectOption('AL');
    await page.getByLabel('Type of return').selectOption('assisted-voluntary');
    await choose(page.getByRole('combobox', { name: 'Languages the person speaks' }), 'Albanian');
    expect(await accessibilityViolations(page)).toEqual([]);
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
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Save the changes' }).click();
    await known.waitFor({ state: 'detached' });
    // Partners are matched by destination and language.
    const { facts } = await waitForState(consoles.system, new URL(page.url()).pathname.replace('/returns/', ''), 'blocked');
    expect(facts).toMatchObject({ destinationRegion: 'GE-TB', languages: ['sq'], exposedGroup: 'yes', yearsAway: 6 });
    await chooseAction(page, 'withdraw-person');
    // Text left in a hidden form would block the officer's next action.
    await page.getByLabel('Describe what happened and why').fill('She is gone.');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await chooseAction(page, 'withdraw-person');
    expect(await page.getByLabel('Describe what happened and why').inputValue()).toBe('');
    await page.getByLabel('Describe what happened and why').fill(`She told her counsellor that she wants to stay. ${HOSTILE}`);
    await page.getByRole('button', { name: 'Record this event' }).click();
    await shownStatus(page, 'withdrawn').waitFor();
    await openTab(page, 'history');
    await page.getByText(HOSTILE).first().waitFor();
    expect(page.url()).not.toContain('img');
  });

  test('retracts the evidence of a barred partner and releases the hold', async () => {
    const { system } = consoles;
    const caseRef = await createReadyCase(system);
    const officer = await consoles.at('olga.officer', `/returns/${caseRef}/documents`);
    await officer.getByLabel('Record a document').selectOption('EV-03');
    await officer.getByLabel('What is the document’s finding?').selectOption('favourable');
    await officer.getByLabel('Who issued it?').selectOption('partner');
    await officer.getByLabel('Which partner?').fill('Harbour House');
    await officer.getByLabel('Date on the document').fill(dayFrom(system, 0));
    await officer.getByLabel(textOf('case:evidence.document')).fill('Folder 12');
    await officer.getByRole('button', { name: 'Save the document' }).click();
    await officer.getByLabel('Which partner?').waitFor({ state: 'detached' });
    await waitForState(system, caseRef, 'ready-for-decision');
    const confirmedPartnerSql = 'SELECT partner_id AS "partnerId" FROM confirmation WHERE case_ref = $1';
    const [partner] = await system.rows('reintegration-partner', confirmedPartnerSql, [caseRef]);
    await system.send('olga.officer', 'post', `/api/support-requests/${(await requestFor(system, caseRef)).id}/bar`, partner);
    await waitForState(system, caseRef, 'blocked');

    const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
    await openTab(page, 'history');
    await page.getByText('A partner was removed from this case. The documents that it issued are being checked.').first().waitFor();
    await openTab(page, 'documents');
    await page.getByRole('button', { name: 'Show issuers' }).click();
    const evidenceItem = page.getByRole('listitem').filter({ hasText: ': Harbour House' });
    await chooseInRow(evidenceItem, 'Retract');
    expect(await accessibilityViolations(page)).toEqual([]);
    await evidenceItem.getByLabel('Why is this document being retracted?').fill('It is of the partner that she named.');
    await evidenceItem.getByRole('button', { name: 'Retract' }).click();
    await evidenceItem.waitFor({ state: 'detached' });
    // Waits for the risk review. If it arrived during typing, the user would have to read it first.
    const reviewed = 'SELECT FROM planned_return JOIN risk_review USING (return_id, revision) WHERE case_ref = $1';
    await until(async () => (await system.rows('intake', reviewed, [caseRef])).length > 0);
    await openTab(page, 'overview');
    await page.reload();
    await page.getByRole('button', { name: 'Lift the stop' }).click();
    await page.getByLabel('Why can the stop be lifted?').fill('The other papers are of another partner.');
    await page.getByRole('button', { name: 'Lift the stop' }).click();
    await until(async () => (await caseOf(system, caseRef)).body.halts.length === 0);
  });

  /** Checks that adverse findings are listed apart from missing evidence, and that each safeguard says what it needs. */
  async function explainsOpenSafeguards(page: Page): Promise<void> {
    // The page states who must do what, and by when.
    const answer = page.getByRole('alert').filter({ has: nextStep(page) });
    await answer
      .getByText(/^Officer/)
      .first()
      .waitFor();
    await answer.getByText(/^Due on /).waitFor();
    await openTab(page, 'review');
    const listed = (group: string, name: RegExp) =>
      safeguardLine(page.getByRole('region', { name: textOf(`case-page:${group}.title`) }), name);
    await listed('missing', /^Informed consent/).waitFor();
    const fitness = await openSafeguard(page, /^Fitness to travel/);
    await fitness.getByText(textOf('rules:SG-29.question')).waitFor();
    await fitness.getByText(/^Fitness to travel: Not fit/).waitFor();
    await fitness.getByText('Wait for: Fitness to travel. Current status: Not fit.').waitFor();
    expect(await fitness.getByRole('combobox').count()).toBe(0);
    const consent = await openSafeguard(page, /^Informed consent/);
    await consent.getByText('only a guardian’s consent is valid').waitFor();
  }

  test('keeps input through concurrent edits, network loss and session expiry', async () => {
    const child = { ageInDoubt: 'yes', childSituation: 'unaccompanied' };
    const facts = { ...child, travelFitness: 'unfit', threatsReceived: 'unknown' };
    const caseRef = await registerCase(consoles.system, baselineCase(consoles.system, { facts, without: ['EV-17'] }));
    await waitForState(consoles.system, caseRef, 'blocked');
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await explainsOpenSafeguards(page);
    await show(page, `/returns/${caseRef}/check`);
    const typed = 'Nobody has shown that she can travel.';
    await page.getByLabel('Reasons').fill(typed);
    // Submitting without a choice lists the question, and its link moves the focus there.
    await page.getByRole('button', { name: 'Record the decision' }).click();
    await page
      .locator('.error-summary:focus')
      .getByRole('link', { name: /^Your decision/ })
      .click();
    await page.getByRole('radiogroup', { name: 'Your decision' }).locator('input:focus').waitFor();
    await page.getByLabel('Refuse the return').check();
    const change = { facts: { detained: 'yes', threatsReceived: 'yes' } };
    expect((await consoles.system.send('omar.officer', 'patch', `/api/returns/${caseRef}`, change, 1)).status).toBe(200);
    await page.getByText('This case changed while you were editing').waitFor();
    await page.getByRole('alert').getByText('Case facts updated').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    // The person's refusal of a service is accepted despite the unread changes, and does not mark them as read.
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

    // After the network returns, a request that was sent twice takes effect once.
    await page.context().setOffline(true);
    await page.getByText('No connection').waitFor();
    await page.getByRole('button', { name: 'Record the decision' }).click();
    const unreached = page.getByRole('alert', { name: 'The server cannot be reached' });
    await unreached.getByText('This may not have been saved. Submit it again before you do anything else.').waitFor();
    await unreached.getByText('Check your connection, then try again.').waitFor();
    await page.context().setOffline(false);
    await page.getByText('No connection').waitFor({ state: 'detached' });
    expect(await page.getByLabel('Reasons').inputValue()).toBe(typed);

    await checkSessionExpiry(page);
    expect(await page.getByLabel('Reasons').inputValue()).toBe(typed);
    await page.getByRole('button', { name: 'Record the decision' }).click();
    await shownStatus(page, 'refused').waitFor();
    // Translations that fail to load are requested again. `times: 1` is avoided, because Chromium then sometimes leaves the next request
    // hanging.
    const asked: string[] = [];
    // The service worker fetches the console's files, and only the context's routes apply to it.
    await page.context().route(/assets\/sq-/, (route, request) => (asked.push(request.url()) === 1 ? route.abort() : route.continue()));
    await nextStep(page).click();
    for (const language of ['sq', 'en'])
      await page
        .locator(`article[lang="${language}"]`)
        .getByRole('heading', { name: textOf('printouts:title.not-arranged', language) })
        .waitFor();
    await page.getByLabel(textOf('printouts:private-details')).check();
    await page.locator('article[lang="sq"]').getByText(textOf('facts:threatsReceived', 'sq')).waitFor();
    expect(asked).toContain(`${asked[0]}?again=1`);
    await consoles.closeAllPages(); // The other users' sessions have ended too.
  });

  test('imports returns and downloads the rejected rows', async () => {
    const page = await consoles.at('olga.officer', '/imports');
    const rows = [
      'fileNumber,prs_FirstName,destinationCountry,Shoes,debtOutstanding,hte_Description,con_Consent,vic_Vulnerabilities',
      'F-1,Ada,AL,38,no,Sold,yes,Addiction',
      'F-2,Bo,Atlantis,44,,,,',
      'F-3,Cy,AL,40,,,,',
    ];
    await page.getByLabel(/^File/).setInputFiles({ name: 'returns.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\n')) });
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: textOf('imports:read') }).click();
    await page.getByText(textOf('imports:status.previewed')).waitFor();
    await page.getByText(textOf('imports:warning.unread')).filter({ hasText: 'Shoes' }).waitFor();
    // The preview shows how each column was read, with names instead of codes.
    const first = page.getByRole('region', { name: textOf('imports:first') });
    for (const read of ['Name: Ada', 'File number: F-1', 'Destination: Albania']) await first.getByText(read).first().waitFor();
    await page.getByRole('cell', { name: 'Destination', exact: true }).waitFor();
    await page.getByRole('cell', { name: textOf('imports:rule.country') }).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    const downloading = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Download the refused rows' }).click();
    const refused = readFileSync(await (await downloading).path(), 'utf8')
      .trim()
      .split('\r\n');
    expect(refused).toEqual([
      expect.stringContaining('refused because,fileNumber,prs_FirstName,destinationCountry,Shoes'),
      expect.stringMatching(/destinationCountry.*F-2,Bo,Atlantis,44,,,,$/),
    ]);
    // Two rows import too quickly to observe, so the test simulates progress after the first.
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
    await page.getByRole('link', { name: textOf('imports:to-list') }).click();
    await page.getByRole('heading', { name: 'Returns' }).waitFor();
    // Hints from the file that fit no fact are shown to the user who asks the questions.
    const [hinted] = await consoles.system.rows<{ case_ref: string }>(
      'intake',
      'SELECT case_ref FROM planned_return JOIN fact_hint USING (return_id)',
    );
    await page.goto(new URL(`/returns/${hinted!.case_ref}/tasks`, page.url()).href);
    const hints = page.getByRole('region', { name: textOf('case:hints.title') });
    for (const expectedText of ['Debt claimed by traffickers: No (debtOutstanding)', 'See the original file (hte_Description)'])
      await hints.getByText(expectedText).waitFor();
    expect(await hints.innerText()).not.toMatch(/consent|Addiction/i);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test('writes the decision letter, records its notification and prints the case', async () => {
    const caseRef = await createReadyCase(consoles.system);
    const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
    await consoles.system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approve, 1);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/letter`);
    const inAlbanian = page.locator('article[lang="sq"]');
    await page.getByLabel(textOf('printouts:private-details')).check();
    await inAlbanian.getByText(approve.reasons).waitFor();
    for (const part of [/Return Authority North/, /^Atje ju ndihmon Harbour/]) await inAlbanian.getByText(part).waitFor();
    const translated = 'Çdo masë mbrojtëse është plotësuar.';
    await page.getByLabel('The reasons in the language of the letter (Albanian)').fill(translated);
    await inAlbanian.getByText(translated).waitFor();
    expect(await inAlbanian.getByText(approve.reasons).count()).toBe(0);
    await page.locator('article[lang="en"]').getByText(approve.reasons).waitFor();
    // The text survives a visit to the case, and does not appear in a letter in another language.
    await show(page, `/returns/${caseRef}`);
    await show(page, `/returns/${caseRef}/letter`);
    await page.getByLabel(textOf('printouts:private-details')).check();
    await inAlbanian.getByText(translated).waitFor();
    await page.getByLabel('Language of the letter', { exact: true }).selectOption('fr');
    await page.locator('article[lang="fr"]').getByText(approve.reasons).waitFor();
    // Vietnamese is offered for the letter only. Its stacked accents must survive printing.
    await page.getByLabel('Language of the letter', { exact: true }).selectOption('vi');
    const title = 'Việc hồi hương của quý vị đã được phê duyệt';
    await page.locator('article[lang="vi"]').getByRole('heading', { name: title }).waitFor();
    expect(await page.locator('article[lang="vi"]').innerText()).toMatch(/Ngày \d+ tháng \d+, \d{4}, việc quý vị trở về Albania/);
    expect(await fontsOf(page, 'article[lang="vi"] :is(h2, h3, p)')).toHaveLength(1);
    const printed = await extractText(new Uint8Array(await page.pdf({ format: 'A4' })), { mergePages: true });
    expect(printed.text.replace(/\s/g, '')).toContain(title.replace(/\s/g, ''));
    await page.getByLabel('Language of the letter', { exact: true }).selectOption('sq');
    await inAlbanian.getByText(translated).waitFor();
    // Chromium has no Albanian locale data, and would format countries and dates in its own interface language.
    await page.locator('article[lang="sq"]').getByText('Shqipëri').waitFor();
    await page.locator('article[lang="en"]').getByText('For 5 working days').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByLabel('They understood it').check();
    await page.getByRole('button', { name: 'Record the notification' }).click();
    await page.getByText('Recorded. The objection period has started.').waitFor();
    const printedText = async (): Promise<string> => {
      await page.emulateMedia({ media: 'print' });
      for (const part of ['banner', 'navigation', 'button'] as const) expect(await page.getByRole(part).count()).toBe(0);
      const text = await page.getByRole('main').innerText();
      await page.emulateMedia({ media: null });
      return text;
    };
    expect(await printedText()).toContain(translated);
    // The letter's page has no margin in which a browser could print the title and address.
    await page.emulateMedia({ media: 'print' });
    expect(await page.evaluate(`getComputedStyle(document.body).getPropertyValue('page')`)).toBe('handout');
    await page.emulateMedia({ media: null });
    await show(page, `/returns/${caseRef}`);
    expect(await printedText()).toContain('Approved');

    await page.getByRole('link', { name: 'Decision document' }).click();
    await page.frameLocator('iframe').getByText(approve.reasons).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test('reassigns several cases and saves a filter', async () => {
    const caseRef = await registerCase(consoles.system, baselineCase(consoles.system));
    const page = await consoles.at('olga.officer', '/returns');
    const [{ count }] = (await consoles.system.rows('intake', 'SELECT count(*)::int AS count FROM planned_return')) as [{ count: number }];
    await page.getByRole('link', { name: `All ${count}`, exact: true }).click();
    await page.getByRole('button', { name: 'Filter' }).click();
    await page.getByLabel('Destination').selectOption('AL');
    await page
      .getByRole('cell', { name: /^(Waiting for|Task): / })
      .first()
      .waitFor();
    // Each row says why its case is blocked.
    await page.getByText(textOf('terms:SG-34')).first().waitFor();
    await page.getByLabel('Filter name').fill('Albania');
    await page.getByRole('button', { name: 'Save this filter' }).click();
    const saved = page.getByRole('navigation').getByRole('link', { name: 'Albania' });
    await saved.waitFor();
    await page.getByRole('button', { name: 'Clear the filter' }).click();
    await until(async () => (await page.getByLabel('Destination').inputValue()) === '');
    await saved.click();
    await page.getByRole('button', { name: 'Filter (1)' }).click();
    await until(async () => (await page.getByLabel('Destination').inputValue()) === 'AL');
    await chooseListTool(page, 'select');
    await selectCase(page, caseRef);
    await page.getByLabel('Team', { exact: true }).last().fill('north-2');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Assign the cases' }).click();
    await selectionEnded(page);
    const { body } = await consoles.system.get('olga.officer', `/api/returns/${caseRef}`);
    expect(body.responsible.team).toBe('north-2');
  });
});
