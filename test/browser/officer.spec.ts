import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { localTime } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, inState, ready, readyHigh, registered, requestFor } from '../e2e/cases.js';
import { barriers, ConsoleInBrowser, inFullRun, keptBy, show, tracesOf } from './browser.js';
import { firstLoadOf, loadedBeside } from './first-load.js';
import { catalogueOf } from './catalogue-files.js';
import { choose, clicksOn, dateTyped, fingerOn, inLongList, keyboardOf, saying } from './hands.js';
import { WholeFile } from './whole-file.js';

const PATIENCE_MS = 300_000;
/** Typed wherever text is free: it is shown as it is, and runs in nobody's browser. */
const HOSTILE = '<img src=x onerror=alert(1)>';
const APPROVE = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };

describe('an officer in the console', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  }, PATIENCE_MS);
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.complained()).toEqual([]));
  beforeEach(() => consoles.lookAway());

  /** Not on the document: its stream would begin anew, and all that is fetched then renews the session. */
  const look = (page: Page): Promise<unknown> => page.evaluate("window.dispatchEvent(new Event('visibilitychange'))");

  /** It is announced, and can go on; when it is over somebody signs in beside it, and goes on too. */
  async function sessionEnds(page: Page): Promise<void> {
    const notice = page.getByText(/^Your session ends in/);
    await until(async () => {
      // Whatever the page still fetches makes the session young again.
      const idleSince = new Date(consoles.mesh.clock.now().getTime() - 28 * 60_000);
      await consoles.mesh.rows('gateway', 'UPDATE session SET last_seen_at = $1', [idleSince]);
      await look(page);
      return notice.waitFor({ timeout: 5_000 }).then(
        () => true,
        () => false,
      );
    }, 60_000);
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Stay signed in' }).click();
    await page.getByText(/^Your session ends in/).waitFor({ state: 'detached' });
    await consoles.mesh.rows('gateway', 'DELETE FROM session');
    await look(page);
    await page.getByText('Your session has ended').waitFor();
    const [beside] = await Promise.all([page.waitForEvent('popup'), page.getByRole('link', { name: 'Sign in' }).click()]);
    // The issuer may know her still, and the page closes itself as soon as she is in.
    await beside
      .locator('[value="olga.officer"]')
      .click()
      .catch(() => undefined);
    await until(() => beside.isClosed() || beside.url().endsWith('/signed-in'));
    await page.getByRole('button', { name: 'I have signed in: go on' }).click();
    await page.getByText('Your session has ended').waitFor({ state: 'detached' });
  }

  inFullRun(
    'registers a return, sees what an answer changes, and ends the plan',
    async () => {
      const page = await consoles.at('olga.officer');
      await page.getByRole('heading', { name: 'First steps' }).waitFor();
      // Nobody was invented yet: she reads what to do first.
      await page.getByRole('main').getByRole('link', { name: 'Register the first return' }).waitFor();
      expect(await page.getByText('These cases are invented').count()).toBe(0);
      expect((await loadedBeside(page, await firstLoadOf('officer', 'en'))).filter((file) => !file.includes('first-return'))).toEqual([]);
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Got it' }).click();
      await page.getByRole('main').getByRole('link', { name: 'Register a return' }).click();
      await page.getByLabel('Given names').fill(HOSTILE);
      await page.getByRole('button', { name: 'Keep as a draft' }).click();
      // Left half filled, it is gone on with where it was left.
      await page.getByRole('button', { name: 'Throw this draft away' }).click();
      await page.getByText('This draft and everything in it are deleted for good.').waitFor();
      await page.getByRole('button', { name: 'No, leave it' }).click();
      await page.reload();
      expect(await page.getByLabel('Given names').inputValue()).toBe(HOSTILE);
      await page.getByLabel('Destination').selectOption('AL');
      await page.getByLabel('How does the person return?').selectOption('assisted-voluntary');
      await choose(page.getByRole('combobox', { name: 'Languages the person speaks' }), 'Albanian');
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Register', exact: true }).click();

      await page.getByRole('button', { name: 'Why is this asked?' }).first().click();
      await page
        .getByRole('region', { name: /^Questions that decide most/ })
        .getByText(/\b(CETS|ODIHR|UNHCR|ECHR|RD) /)
        .first()
        .waitFor();
      await page
        .getByRole('region', { name: /^Questions that decide most/ })
        .locator('select')
        .first()
        .selectOption({ index: 1 });
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Save the answers' }).click();
      await page.getByRole('heading', { name: 'What the last answers changed' }).waitFor();
      // That nobody knows is an answer too: it is kept, and asked after all others from then on.
      const questions = page.getByRole('region', { name: /^Questions that decide most/ });
      await questions.getByRole('checkbox', { name: 'Asked, and nobody knows' }).first().check();
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Save the answers' }).click();
      await page.getByRole('button', { name: 'Save the answers' }).waitFor({ state: 'detached' });
      await questions.getByRole('button', { name: 'Show all questions' }).click();
      await questions
        .getByText(/^Asked on .* \(.*Olga Officer\): nobody knows\.$/)
        .last()
        .waitFor();

      await page.getByRole('button', { name: 'Change days of travel or facts' }).click();
      const known = page.getByRole('form', { name: 'What is known' });
      await known.getByRole('button', { name: 'Why is each of these asked?' }).click();
      await known
        .getByText(/\b(CETS|ODIHR|UNHCR|ECHR|RD) /)
        .first()
        .waitFor();
      await known.getByRole('button', { name: 'Hide the explanation' }).click();
      await known.getByLabel('Destination', { exact: true }).selectOption('GE');
      await known.getByLabel('Region at the destination').selectOption({ label: 'Tbilisi' });
      await known.getByLabel('Belongs to a minority in danger').selectOption({ label: 'The person says so' });
      await known.getByLabel('Years away').fill('6');
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Save the changes' }).click();
      await known.waitFor({ state: 'detached' });
      // Partners are found by where somebody goes and what they speak.
      const { facts } = await inState(consoles.mesh, new URL(page.url()).pathname.replace('/returns/', ''), 'blocked');
      expect(facts).toMatchObject({ destinationRegion: 'GE-TB', languages: ['sq'], exposedGroup: 'yes', yearsAway: 6 });
      await page.getByLabel('What happened?').selectOption('withdraw-person');
      // Words that nobody sees any more would hold up whatever she does next.
      await page.getByLabel('Say what happened, and why').fill('She is gone.');
      await page.getByRole('button', { name: 'Cancel' }).click();
      await page.getByLabel('What happened?').selectOption('withdraw-person');
      expect(await page.getByLabel('Say what happened, and why').inputValue()).toBe('');
      await page.getByLabel('Say what happened, and why').fill(`She told her counsellor that she wants to stay. ${HOSTILE}`);
      await page.getByRole('button', { name: 'Record it' }).click();
      await page.getByText('The plan was ended before departure.').first().waitFor();
      await page.getByText(HOSTILE).first().waitFor();
      // The last answer was that nobody knows: the review that came after it is no answer to that.
      expect(await page.getByRole('heading', { name: 'What the last answers changed' }).count()).toBe(0);
      expect(page.url()).not.toContain('img');
    },
    PATIENCE_MS,
  );

  test(
    'records the document that was missing, and stops the return',
    async () => {
      const { mesh } = consoles;
      const { persons, ...file } = baselineCase(mesh, { without: ['EV-17'] }) as { persons: object[] };
      const known = { ageBand: '30-59', travelFitness: 'fit', destinationAdmission: 'national' };
      const both = [...persons, { role: 'accompanying', relation: 'sibling', ...known }];
      const caseRef = await registered(mesh, { ...file, persons: both, companionsKnown: true });
      const page = await consoles.at('omar.officer', '/returns');
      // By its reference it is found with two clicks: into the field, and on what was found.
      const clicks = await clicksOn(page);
      await page.getByLabel(saying('officer:worklist.find-person')).click();
      await page.keyboard.type(caseRef.slice(-8));
      await page.getByRole('link', { name: new RegExp(caseRef.slice(-8)) }).click();
      await page.getByRole('heading', { level: 1, name: new RegExp(caseRef.slice(-8)) }).waitFor();
      expect(await clicks()).toBe(2);
      const steps = page.getByRole('navigation', { name: saying('case:steps.title') });
      // The certificate, and support that nobody has promised yet.
      await steps.getByRole('link', { name: 'Safeguards 2', exact: true }).waitFor();
      await page.getByRole('button', { name: /^Fit to travel/ }).click();
      await page.getByRole('button', { name: /^Record: Certificate of fitness/ }).click();
      const ask = page.getByRole('form', { name: 'Not there yet? Ask for it by e-mail' });
      // What is certified by a link is certified of one of them.
      await ask.getByLabel('Whom does it concern?').selectOption({ label: 'Brother or sister, 30-59' });
      await ask.getByLabel('How do they know this person?').fill('Patient 4711');
      await ask.getByLabel('Their e-mail address at work').fill('ada@practice.example');
      await ask.getByLabel('Needed by').fill(new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10));
      await ask.getByRole('button', { name: 'Send the link' }).click();
      await page
        .getByText(/^Asked for on .* waiting/)
        .first()
        .waitFor();
      const [link = ''] = /https?:\/\/\S+/.exec(await mesh.mail.textTo('ada@practice.example')) ?? [];
      expect(await (await fetch(new URL(new URL(link).pathname, mesh.address))).text()).toContain('Patient 4711');
      const record = page.getByRole('form', { name: 'Certificate of fitness to travel' });
      await record.getByLabel('Whom does it concern?').selectOption('Everybody who travels');
      await page.getByLabel('What does the document say?').selectOption('favourable');
      await page.getByLabel('Who issued it?').selectOption('physician');
      await page.getByLabel('Date on the document').fill(new Date().toISOString().slice(0, 10));
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Save the document' }).click();
      await page.getByText('Earliest possible day of departure:').waitFor();
      // The review of the new revision arrives without a reload.
      await page.getByRole('button', { name: /^Fit to travel/ }).waitFor({ state: 'detached' });
      await steps.getByRole('link', { name: 'Safeguards 1', exact: true }).waitFor();
      await page.getByRole('button', { name: 'Show the risk reviews' }).click();
      await page.getByText(/^Fit to travel: .open. → .satisfied.$/).waitFor();
      expect(await barriers(page)).toEqual([]);

      await page.getByRole('button', { name: 'Stop the return' }).click();
      await page.getByLabel('Why must this return be stopped?').fill('She was threatened last night.');
      await page.getByRole('button', { name: 'Stop the return' }).click();
      await page.getByText('Somebody stopped this return. End the stop, or let it stay.').waitFor();

      // Another file of hers waits for this one: it has no stop of its own that could be ended there.
      const another = await registered(mesh, { ...file, persons: both, companionsKnown: true });
      const senior = await consoles.at('sara.senior', `/returns/${another}`);
      const danger = senior.getByRole('region', { name: 'Danger?' });
      await danger.getByRole('link', { name: 'Other files of this person' }).waitFor();
      await danger.getByRole('button', { name: 'Stop the return' }).waitFor();
      expect(await danger.getByRole('button', { name: 'Let it go on' }).count()).toBe(0);
      await senior.getByRole('region', { name: 'Other files of this person' }).waitFor();
    },
    PATIENCE_MS,
  );

  inFullRun(
    'after a bar a senior officer sees which papers are of that partner, takes them back and lets the return go on',
    async () => {
      const { mesh } = consoles;
      const caseRef = await ready(mesh);
      const officer = await consoles.at('olga.officer', `/returns/${caseRef}`);
      await officer.getByLabel('Record a document').selectOption('EV-03');
      await officer.getByLabel('What does the document say?').selectOption('favourable');
      await officer.getByLabel('Who issued it?').selectOption('partner');
      await officer.getByLabel('Which partner?').fill('Harbour House');
      await officer.getByLabel('Date on the document').fill(dayFrom(mesh, 0));
      await officer.getByRole('button', { name: 'Save the document' }).click();
      await officer.getByLabel('Which partner?').waitFor({ state: 'detached' });
      await inState(mesh, caseRef, 'ready-for-decision');
      const promised = 'SELECT partner_id AS "partnerId" FROM confirmation WHERE case_ref = $1';
      const [partner] = await mesh.rows('reintegration-partner', promised, [caseRef]);
      await mesh.send('olga.officer', 'post', `/api/support-requests/${(await requestFor(mesh, caseRef)).id}/bar`, partner);
      await inState(mesh, caseRef, 'blocked');

      const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
      await page.getByText('A partner is out of this case: it is being checked which documents it issued.').first().waitFor();
      await page.getByRole('button', { name: 'Show who issued them' }).click();
      const paper = page.getByRole('listitem').filter({ hasText: ': Harbour House' });
      await paper.getByRole('button', { name: /^Take back/ }).click();
      expect(await barriers(page)).toEqual([]);
      await paper.getByLabel('Why does this document not count?').fill('It is of the partner that she named.');
      await paper.getByRole('button', { name: 'Take back' }).click();
      await paper.waitFor({ state: 'detached' });
      // A review that comes while she writes would have to be read first.
      const reviewed = 'SELECT FROM planned_return JOIN risk_review USING (return_id, revision) WHERE case_ref = $1';
      await until(async () => (await mesh.rows('intake', reviewed, [caseRef])).length > 0);
      await page.reload();
      await page.getByRole('button', { name: 'Let it go on' }).click();
      await page.getByLabel('Why may it go on?').fill('The other papers are of another partner.');
      await page.getByRole('button', { name: 'Let it go on' }).click();
      await until(async () => (await caseOf(mesh, caseRef)).body.halts.length === 0);
    },
    PATIENCE_MS,
  );

  test(
    'decides, is asked back by a senior officer, answers, and the senior signs; whoever cannot sign is told why',
    async () => {
      const { caseRef } = await readyHigh(consoles.mesh);
      const propose = async (answersQuestion: boolean) => {
        const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
        await page.getByLabel('Approve the return').check();
        if (answersQuestion) await page.getByLabel('Answer to the question').fill('The duty desk of the partner waits all night.');
        for (const answer of await page.getByLabel(/^Your answer to/).all())
          await answer.fill('The safety plan agreed with her answers this.');
        await page.getByLabel('Reasons').fill('Every safeguard is satisfied and she wants to go.');
        expect(await barriers(page)).toEqual([]);
        await page.getByRole('button', { name: 'Record the decision' }).click();
        await page.getByText('You cannot add the second signature now:').waitFor();
        await page.getByText('A case of this weight needs a senior officer here.').waitFor();
        return page;
      };
      // She looks away, on that very page: one that stays open goes on reading the case.
      await show(await propose(false), '/alerts');
      const { persons } = (await caseOf(consoles.mesh, caseRef)).body;
      const no = { personRef: persons[0].personRef as string, code: 'CN-06', given: false };
      expect((await consoles.mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/consents`, no)).status).toBe(201);

      // The second signature needs no mouse.
      const senior = await consoles.at('sara.senior', '/returns');
      const hands = keyboardOf(senior);
      // Also in the middle of a search: what is asked for last is shown.
      await senior.getByLabel(saying('officer:worklist.find-person')).fill('Nobody At All');
      await senior.getByText(saying('officer:worklist.not-found')).waitFor();
      await senior.getByRole('button', { name: 'Waiting for a second signature: 1' }).waitFor();
      await hands.press(/^Waiting for a second signature: 1$/);
      await hands.press(new RegExp(`^Case ${caseRef.slice(-8)} Your turn`));
      await senior.getByText('What happened since').waitFor();
      const decision = senior.getByRole('region', { name: 'Decision', exact: true });
      await decision.getByText('The monitor may know who the person is: Does not agree').waitFor();
      await hands.press(saying('case:decision.second'));
      await senior.keyboard.press('ArrowDown');
      await hands.write(saying('case:decision.your-question'), 'Who meets her when the flight is late?');
      expect(await barriers(senior)).toEqual([]);
      await hands.press(saying('case:decision.send-question'));
      await senior.getByText('“Who meets her when the flight is late?”').first().waitFor();

      // Her list says what is new since she last looked.
      const list = await consoles.at('olga.officer', '/returns');
      await list
        .getByRole('link', { name: new RegExp(caseRef.slice(-8)) })
        .getByText('The proposal was sent back with a question')
        .waitFor();
      // The page of the senior officer stays as it is: what a colleague does shows in it.
      await propose(true);
      await senior.getByText('Answer to the question: The duty desk of the partner waits all night.').first().waitFor();
      await hands.press(saying('case:decision.second'));
      await hands.write(saying('case:decision.reasons'), 'I have read the file and the review myself.');
      await hands.press(saying('case:decision.send'));
      await senior.getByText('Yes: the return is approved.').waitFor();
    },
    PATIENCE_MS,
  );

  /** What is established is no question; what is typed in one place shows wherever it is asked. */
  async function asksOnlyWhatNobodyKnows(page: Page): Promise<void> {
    const opened = async (name: RegExp): Promise<Locator> => {
      await page.getByRole('button', { name }).click();
      return page.getByRole('region', { name });
    };
    // Who must do what by when.
    const answer = page.getByRole('alert').filter({ hasText: 'No: something stands in the way.' });
    await answer.getByText(/^[A-Z][a-z ]+: [A-Z]/).waitFor();
    await answer.getByText(/^Due on /).waitFor();
    const fitness = await opened(/^Fit to travel/);
    await fitness.getByText(saying('rules:SG-29.question')).waitFor();
    await fitness.getByText(/^Fitness to travel: Not fit/).waitFor();
    await fitness.getByText('Wait for: Fitness to travel. At present: Not fit.').waitFor();
    expect(await fitness.getByRole('combobox').count()).toBe(0);
    const consent = await opened(/^Informed consent/);
    await consent.getByText('only a guardian’s consent counts').waitFor();
    expect(await consent.getByLabel('Age in doubt').count()).toBe(0);
    const threats = (await opened(/^Reprisals/)).getByLabel('Threats');
    await threats.selectOption('no');
    expect(
      await page
        .getByRole('region', { name: /^Questions/ })
        .getByLabel('Threats')
        .inputValue(),
    ).toBe('no');
    await page.getByRole('button', { name: 'Save the answers' }).nth(1).waitFor();
  }

  /** It stays when somebody says by mistake that nobody knows, and when a colleague says so of the same question. */
  async function keepsAnAnswerThatNobodyKnew(page: Page, caseRef: string): Promise<void> {
    const questions = page.getByRole('region', { name: /^Questions/ });
    const threats = questions.getByLabel('Threats');
    const nobodyKnows = page.getByRole('checkbox', { name: 'Asked, and nobody knows' });
    const toThreats = questions
      .locator('div')
      .filter({ has: page.getByLabel('Threats') })
      .filter({ has: nobodyKnows })
      .last();
    await toThreats.getByRole('checkbox').check();
    expect(await threats.inputValue()).toBe('unknown');
    await toThreats.getByRole('checkbox').uncheck();
    expect(await threats.inputValue()).toBe('no');
    const asked = { asked: ['threatsReceived'] };
    expect((await consoles.mesh.send('omar.officer', 'patch', `/api/returns/${caseRef}`, asked, 1)).status).toBe(200);
    await questions.getByText(/Omar Officer\): nobody knows\.$/).waitFor();
    expect(await threats.inputValue()).toBe('no');
  }

  inFullRun(
    'keeps what was typed: when a colleague changes the case, without a network, and when the session ends',
    async () => {
      const child = { ageInDoubt: 'yes', childSituation: 'unaccompanied' };
      const facts = { ...child, travelFitness: 'unfit', threatsReceived: 'unknown' };
      const caseRef = await registered(consoles.mesh, baselineCase(consoles.mesh, { facts, without: ['EV-17'] }));
      await inState(consoles.mesh, caseRef, 'blocked');
      const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
      await asksOnlyWhatNobodyKnows(page);
      await keepsAnAnswerThatNobodyKnew(page, caseRef);
      const typed = 'Nobody has shown that she can travel.';
      await page.getByLabel('Reasons').fill(typed);
      // Whoever has chosen nothing is led there.
      await page.getByRole('button', { name: 'Record the decision' }).click();
      await page.getByRole('radiogroup', { name: 'What do you decide?' }).locator('input:focus').waitFor();
      await page.getByLabel('Refuse the return').check();
      const change = { facts: { detained: 'yes', threatsReceived: 'yes' } };
      expect((await consoles.mesh.send('omar.officer', 'patch', `/api/returns/${caseRef}`, change, 1)).status).toBe(200);
      await page.getByText('Somebody changed this case while you were writing').waitFor();
      await page.getByRole('alert').getByText('Facts of the case were changed').waitFor();
      // What a colleague has said since is not overwritten, and whoever had answered otherwise is told.
      await page.getByRole('button', { name: 'Save the answers' }).first().waitFor({ state: 'detached' });
      const left = page.getByText('Threats against the person or relatives: you answered “No”, on record is “Yes”');
      await left.waitFor();
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'I have read it: discard these answers' }).click();
      await left.waitFor({ state: 'detached' });
      // A no is taken all the same, and nothing counts as read by that.
      const choice = page.getByRole('form', { name: 'The person decides about each service' });
      await choice.getByLabel('Service').selectOption('SV-15');
      await choice.getByLabel('What does the person want?').selectOption('declined-after-counselling');
      await choice.getByRole('button', { name: 'Record the choice' }).click();
      await choice.getByText('The choice is on record.').waitFor();
      await page.getByRole('button', { name: 'Record the decision' }).click();
      const refusal = page.getByRole('alert').filter({ hasText: 'Read what is new, then send yours again.' });
      await refusal.getByText('Nothing was saved. What you typed is still here.').waitFor();
      expect(await page.getByLabel('Reasons').inputValue()).toBe(typed);
      await page.getByRole('button', { name: 'I have read it: go on' }).click();

      // No network, and then one again: sent twice it is done once.
      await page.context().setOffline(true);
      await page.getByText('No connection').waitFor();
      await page.getByRole('button', { name: 'Record the decision' }).click();
      const unreached = page.getByRole('alert', { name: 'The server cannot be reached' });
      await unreached.getByText('It is not certain whether this was saved. Send it again before you do anything else.').waitFor();
      await unreached.getByText('Check your connection, then try again.').waitFor();
      await page.context().setOffline(false);
      await page.getByText('No connection').waitFor({ state: 'detached' });
      expect(await page.getByLabel('Reasons').inputValue()).toBe(typed);

      await sessionEnds(page);
      expect(await page.getByLabel('Reasons').inputValue()).toBe(typed);
      await page.getByRole('button', { name: 'Record the decision' }).click();
      await page.getByText('No: the return was refused.').waitFor();
      // Words that are lost on the way are asked for again. (After `times: 1` Chromium now and then leaves the next request hanging.)
      const asked: string[] = [];
      await page.route(/assets\/sq-/, (route, request) => (asked.push(request.url()) === 1 ? route.abort() : route.continue()));
      await page.getByRole('link', { name: 'Letter to the person' }).click();
      for (const language of ['sq', 'en'])
        await page
          .locator(`article[lang="${language}"]`)
          .getByRole('heading', { name: saying('papers:title.refused', language) })
          .waitFor();
      await page.locator('article[lang="sq"]').getByText(saying('terms:SG-29', 'sq')).waitFor();
      expect(asked).toContain(`${asked[0]}?again=1`);
      await consoles.leaveAll(); // their sessions have ended too
    },
    PATIENCE_MS,
  );

  inFullRun(
    'registers returns from a file, and gets back the refused rows with their reasons',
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
      await page.getByRole('button', { name: 'Read the file' }).click();
      await page.getByText('Read. Nothing is registered yet.').waitFor();
      await page.getByText('Columns that nobody knows were not read: Shoes').waitFor();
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
      await page.getByRole('link', { name: 'To the returns' }).click();
      await page.getByRole('heading', { name: 'Returns' }).waitFor();
      // What the file said and no fact holds is before whoever asks.
      const [hinted] = await consoles.mesh.rows<{ case_ref: string }>(
        'intake',
        'SELECT case_ref FROM planned_return JOIN fact_hint USING (return_id)',
      );
      await page.goto(new URL(`/returns/${hinted!.case_ref}`, page.url()).href);
      const hints = page.getByRole('region', { name: saying('case:hints.title') });
      for (const said of ['Debt claimed by traffickers: No (debtOutstanding)', 'Read it in the file (hte_Description)'])
        await hints.getByText(said).waitFor();
      expect(await hints.innerText()).not.toMatch(/consent|Addiction/i);
      expect(await barriers(page)).toEqual([]);
    },
    PATIENCE_MS,
  );

  inFullRun(
    'writes to the person in her own language, says that she was told, and prints the case for a court',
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
      await page.getByRole('button', { name: 'Record it' }).click();
      await page.getByText('It is on record. The time to object has begun.').waitFor();
      const onPaper = async (): Promise<string> => {
        await page.emulateMedia({ media: 'print' });
        for (const part of ['banner', 'navigation', 'button'] as const) expect(await page.getByRole(part).count()).toBe(0);
        const text = await page.getByRole('main').innerText();
        await page.emulateMedia({ media: null });
        return text;
      };
      expect(await onPaper()).toContain(translated);
      await show(page, `/returns/${caseRef}`);
      expect(await onPaper()).toContain('Yes: the return is approved.');

      await show(page, `/returns/${caseRef}/report`);
      await page.getByText('The person was told of the decision').waitFor();
      expect(await barriers(page)).toEqual([]);
      await page.emulateMedia({ media: 'print' });
      expect(await page.getByRole('button').count()).toBe(0);
      const report = await page.locator('article').innerText();
      for (const part of [caseRef, 'SG-01', approve.reasons, 'The return was registered', 'Return Authority North'])
        expect(report).toContain(part);
      expect((await page.pdf({ format: 'A4' })).subarray(0, 5).toString()).toBe('%PDF-');
      await page.emulateMedia({ media: null });
    },
    PATIENCE_MS,
  );

  inFullRun(
    'gives several cases to a colleague, and keeps a filter',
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
        .getByText(/ · Next step: (Partner coordinator|Physician|Counsellor|Officer)/)
        .first()
        .waitFor();
      // Each says why it does not go on.
      await page
        .getByText(/^Open safeguards: \d+ \(.*\)$/)
        .first()
        .waitFor();
      await page.getByLabel('Name of this filter').fill('Albania');
      await page.getByRole('button', { name: 'Keep this filter' }).click();
      await page.getByLabel('Your filters').waitFor();
      await page.getByRole('button', { name: 'Remove the filter' }).click();
      await until(async () => (await page.getByLabel('Destination').inputValue()) === '');
      await page.getByLabel('Your filters').selectOption('Albania');
      await until(async () => (await page.getByLabel('Destination').inputValue()) === 'AL');
      await page.getByRole('button', { name: 'Choose several' }).click();
      await tick(page, caseRef);
      await page.getByLabel('Team', { exact: true }).last().fill('north-2');
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Give the cases' }).click();
      await page.getByRole('button', { name: 'Choose several' }).waitFor();
      const { body } = await consoles.mesh.get('olga.officer', `/api/returns/${caseRef}`);
      expect(body.responsible.team).toBe('north-2');
    },
    PATIENCE_MS,
  );

  async function approved(body = baselineCase(consoles.mesh)): Promise<string> {
    const caseRef = await ready(consoles.mesh, body);
    expect((await consoles.mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, APPROVE, 1)).status).toBe(200);
    return caseRef;
  }
  const looked = (caseRef: string, kind: string, outcome: string) =>
    consoles.mesh.send('omar.officer', 'post', `/api/returns/${caseRef}/rechecks`, { kind, outcome }, 1);

  inFullRun('reads first of all why an approval is suspended', async () => {
    const file = baselineCase(consoles.mesh);
    const [unfit, twice] = [await approved(), await approved(file)];
    await looked(unfit, 'fitness', 'fails');
    const page = await consoles.at('olga.officer', `/returns/${unfit}`);
    const answer = page.getByRole('alert').filter({ hasText: 'No: the approval is suspended.' });
    await answer.getByText('In question: Fit to travel').waitFor();
    await show(page, `/returns/${unfit}/letter`);
    await page.getByRole('article').getByText('In question: Fit to travel').waitFor();
    await registered(consoles.mesh, { ...file, placesOfRisk: [{ place: 'AL-02' }] });
    await inState(consoles.mesh, twice, 'suspended');
    await show(page, `/returns/${twice}/letter`);
    await page.getByText(saying('reasons:earlier-file')).first().waitFor();
  });

  inFullRun('makes a look that failed again, and only then confirms the approval', async () => {
    const caseRef = await approved();
    await looked(caseRef, 'papers-and-plan', 'fails');
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await page.getByText('Officer: A check before departure failed.').waitFor();
    await page.getByRole('region', { name: 'Decision' }).getByText(saying('reasons:look-failed')).waitFor();
    // The body of a request is kept only where it is intercepted.
    await page.route(/rechecks$/, (route) => route.continue());
    const sent = page.waitForRequest(/rechecks$/);
    await page
      .getByRole('button', { name: 'Are the papers and the travel plan in order, and does the person know who will meet them? Yes' })
      .click();
    expect((await sent).postDataJSON().readJourneys).toHaveLength(0);
    await page.getByLabel(saying('case:decision.reconfirm')).waitFor();
  });

  inFullRun('leaves the reviewed region to the last leg, whichever time zone was chosen for the stop', async () => {
    const page = await consoles.at('olga.officer', `/returns/${await approved()}`);
    await page.getByRole('button', { name: 'Plan the journey' }).click();
    const regions = page.getByLabel('Region of arrival');
    const reviewed = await regions.inputValue();
    await page.getByLabel('Time zone of arrival').selectOption('Europe/Rome');
    await page.getByRole('button', { name: 'Add a leg' }).click();
    expect(await regions.nth(1).inputValue()).toBe(reviewed);
    expect(await regions.first().inputValue()).not.toBe(reviewed);
  });

  inFullRun('records the consent without which no partner is asked for a paper', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh, { facts: { shareWithPartner: 'unknown' }, without: ['EV-17'] }));
    const wanted = { kinds: ['EV-04'], issuerRole: 'partner', email: 'desk@partner.example', language: 'en', dueOn: dayFrom(mesh, 7) };
    const ask = async () => (await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/evidence-requests`, wanted)).status;
    expect(await ask()).toBe(409);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await page.getByRole('button', { name: /^Fit to travel/ }).click();
    await page.getByRole('button', { name: /^Record: Certificate of fitness/ }).click();
    const address = page.getByLabel('Their e-mail address at work');
    await address.fill('ada@pract');
    // The review of what she agrees to may be there before the page has looked.
    await page.route(`**/api/returns/${caseRef}`, async (route) => {
      const response = await route.fetch();
      const found = (await response.json()) as { revision: number };
      const unreviewed = found.revision > 1 ? { state: 'under-review', review: null, openSafeguards: [] } : {};
      await route.fulfill({ response, json: { ...found, ...unreviewed } });
    });
    await page.getByRole('button', { name: 'What the person agreed to' }).click();
    const consents = page.getByRole('region', { name: 'What the person agreed to' });
    await consents.getByRole('combobox').first().selectOption('sq');
    await consents.getByLabel('Where is a yes filed?').fill('Form 12');
    await consents.getByRole('button', { name: /^Agrees: Name and contact/ }).click();
    await consents.getByText(/^Given /).waitFor();
    expect(await ask()).toBe(201);
    await page.getByText(saying('case:answer.under-review')).waitFor();
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.getByText(saying('case:answer.blocked')).waitFor();
    expect(await address.inputValue({ timeout: 2_000 })).toBe('ada@pract');
  });

  inFullRun('tells the last looks apart, and is warned before one that failed is taken back', async () => {
    const caseRef = await approved();
    await looked(caseRef, 'litigation', 'fails');
    await looked(caseRef, 'fitness', 'holds');
    const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
    const other = page.getByRole('region', { name: 'Something else happened' });
    await other.getByLabel('What happened?').selectOption('mistake');
    const order = await other.getByRole('option', { name: /^Has a court ordered anything new/ }).getAttribute('value');
    // Two looks and the approval: neither the registration nor anything else that is never taken back.
    expect(await other.getByLabel('Which one?').getByRole('option', { name: /./ }).count()).toBe(3);
    await other.getByLabel('Which one?').selectOption(order);
    await other.getByText(saying('case:other.no-taken-back')).waitFor();
    await other.getByLabel('Say what happened, and why').fill('The order is about somebody else.');
    await other.getByRole('button', { name: 'Record it' }).click();
    await page.getByText(saying('reasons:freer-decides')).waitFor();
  });

  inFullRun('is told what could not be saved of a report that she is missing', async () => {
    const page = await consoles.at('olga.officer', `/returns/${await approved()}`);
    await page.route('**/stop', (route) => route.fulfill({ status: 201, json: { wordsLost: true } }));
    const other = page.getByRole('region', { name: 'Something else happened' });
    await other.getByLabel('What happened?').selectOption('missing');
    await other.getByLabel('Say what happened, and why').fill('Not at the shelter since Monday.');
    await other.getByRole('button', { name: 'Record it' }).click();
    await other.getByText(/your reasons could not be saved.*Not at the shelter/).waitFor();
  });

  inFullRun('can go on once a monitor has taken back an objection that was lodged in error', async () => {
    const caseRef = await ready(consoles.mesh, baselineCase(consoles.mesh));
    const page = await consoles.at('mona.monitor', `/returns/${caseRef}`);
    const press = (name: string) => page.getByRole('button', { name }).click();
    await press('Lodge the objection');
    await page.getByLabel('On what grounds?').fill('The family has been threatened again since the review.');
    await press('Lodge the objection');
    await press('Take the objection back');
    await page.getByLabel('What is wrong with it?').selectOption('wrong-case');
    await page.getByLabel('Say what happened, and why').fill('It was meant for the case of her cousin.');
    expect(await barriers(page)).toEqual([]);
    await press('Take the objection back');
    await inState(consoles.mesh, caseRef, 'ready-for-decision');
    await page.getByText(saying('oversight:object.done')).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Lodge the objection' }).waitFor();
  });

  inFullRun('learns what an ended file may hold against a new one, and lets that go on', async () => {
    const { mesh } = consoles;
    const file = baselineCase(mesh);
    const earlier = await registered(mesh, { ...file, placesOfRisk: [{ place: 'AL-02' }] });
    const ended = { by: 'authority', reasons: 'It is registered anew under another number.' };
    await mesh.send('olga.officer', 'post', `/api/returns/${earlier}/withdrawal`, ended, 1);
    const page = await consoles.at('sara.senior', `/returns/${await registered(mesh, file)}`);
    const files = page.getByRole('region', { name: 'Other files of this person' });
    await files.getByText(/^“Suspended” is also the answer .* a place where they would be in danger/).waitFor();
    await files.getByLabel('How does it stand?').selectOption('suspended');
    const send = async () => {
      await files.getByLabel('Why may it go on?').fill('Who was a danger there has left the country.');
      await files.getByRole('button', { name: 'Let it go on' }).click();
    };
    await page.route('**/earlier-files/review', (route) => route.fulfill({ json: { furtherFiles: true } }), { times: 1 });
    await send();
    await files.getByText(/^On record. Further files wait/).waitFor();
    await send();
    await files.waitFor({ state: 'detached' });
  });

  inFullRun(
    'lifts a safeguard that can be lifted only with a different officer, both of them senior',
    async () => {
      const { mesh } = consoles;
      const base = baselineCase(mesh, { facts: { debtOutstanding: 'yes' } }) as { evidence: { kind: string }[] };
      const earlier = base.evidence.filter(({ kind }) => kind === 'EV-13').map((each) => ({ ...each, validFrom: dayFrom(mesh, -10) }));
      const caseRef = await registered(mesh, { ...base, evidence: [...base.evidence, ...earlier] });
      await inState(mesh, caseRef, 'blocked');
      const [first, second] = await Promise.all(
        (['sara.senior', 'selim.senior'] as const).map(async (user) => {
          const page = await consoles.at(user, `/returns/${caseRef}`);
          await page.getByRole('button', { name: /^Debt/ }).click();
          return page;
        }),
      );
      await first!.getByRole('button', { name: 'Propose to lift it' }).click();
      const records = first!.getByRole('group', { name: /^The two counselling records/ }).getByRole('checkbox');
      for (const index of [0, 1]) await records.nth(index).check();
      await first!.getByLabel('Where is the person’s written request filed?').fill(`letter 12 ${HOSTILE}`);
      await first!.getByLabel('How was the representative heard?').fill(`By phone on Monday. ${HOSTILE}`);
      await first!.getByLabel('Why may it be lifted?').fill(`The debt was paid off by a fund. ${HOSTILE}`);
      expect(await barriers(first!)).toEqual([]);
      await first!.getByRole('button', { name: 'Give the first signature' }).click();
      await first!.getByText(saying('case:lift.waits')).waitFor();
      // The other one has the case open, and sees it there.
      await second!
        .getByText(/The debt was paid off by a fund/)
        .first()
        .waitFor();
      await second!.getByLabel('Why may it be lifted?').fill('I read the request and the file for myself and agree.');
      expect(await barriers(second!)).toEqual([]);
      await second!.getByRole('button', { name: 'Give the second signature' }).click();
      await second!.getByRole('button', { name: /^Debt/ }).waitFor({ state: 'detached' });
      await inState(mesh, caseRef, 'awaiting-support');
    },
    PATIENCE_MS,
  );

  inFullRun(
    'ties two returns as a family, and ends several stops only after having been shown them all',
    async () => {
      const { mesh } = consoles;
      const [mother, child] = [await registered(mesh, baselineCase(mesh)), await registered(mesh, baselineCase(mesh))];
      await mesh.send('omar.officer', 'post', `/api/returns/${child}/stop`, { reasons: 'The child is ill.' });
      const monitor = await consoles.at('mona.monitor', `/returns/${child}`);
      await monitor.getByRole('button', { name: saying('case:stop.do') }).click();
      await monitor.getByLabel(saying('case:stop.why')).fill('A court has ordered it.');
      await monitor.getByRole('button', { name: saying('case:stop.do') }).click();
      await monitor.getByText(saying('case:stop.done')).waitFor();
      const page = await consoles.at('sara.senior', `/returns/${mother}`);
      await page.getByLabel('What happened?').selectOption('family');
      await page.getByLabel('Reference or file number of that return').fill(child.slice(-8));
      await page.getByLabel('Say what happened, and why').fill('Mother and daughter, as their papers show.');
      await page.getByRole('button', { name: 'Record it' }).click();
      await page.getByRole('link', { name: child.slice(-8) }).click();
      const stopped = page.getByRole('region', { name: 'This return is stopped' });
      await stopped.getByRole('button', { name: 'Let it go on' }).click();
      await stopped.getByLabel('Why may it go on?').fill('The child is well again, and the order was lifted.');
      await stopped.getByText('A court has ordered it.').waitFor();
      // What is kept stays written against those two, also for whoever has looked something up elsewhere.
      await show(page, '/alerts');
      await mesh.send('omar.officer', 'post', `/api/returns/${child}/stop`, { reasons: 'Her uncle has called.' });
      await show(page, `/returns/${child}`);
      await stopped.getByRole('button', { name: 'Let it go on' }).click();
      await stopped.getByRole('alert').getByText('Her uncle has called.').waitFor();
      await stopped.getByRole('button', { name: 'Let it go on' }).click();
      await stopped.getByText(saying('refusals:do.revision-changed')).waitFor();
      await stopped.getByRole('button', { name: saying('case:changed.read') }).click();
      await stopped.getByRole('button', { name: 'Let it go on' }).click();
      await inState(mesh, child, 'awaiting-support');
      // Their requests would push the next journey's off the first screen of the partner's phone.
      const ended = { by: 'authority', reasons: 'No longer planned by anybody.' };
      for (const caseRef of [mother, child]) await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/withdrawal`, ended, 1);
    },
    PATIENCE_MS,
  );

  inFullRun(
    'names the parent among the adults of a family, told apart by age, which the history says, and takes her out of it',
    async () => {
      const { mesh } = consoles;
      const childOf = (ageBand: string) =>
        registered(mesh, {
          ...baselineCase(mesh, { facts: { childSituation: 'with-parent' } }),
          persons: [{ role: 'principal', ageBand }],
        });
      const [mother, sister, child] = await Promise.all([registered(mesh, baselineCase(mesh)), childOf('0-11'), childOf('12-15')]);
      for (const other of [mother, sister])
        await mesh.send('olga.officer', 'post', `/api/returns/${child}/family`, {
          with: other,
          reasons: 'One family, as their papers show.',
        });
      await Promise.all([inState(mesh, mother, 'awaiting-support'), inState(mesh, sister, 'blocked')]);
      const page = await consoles.at('sara.senior', `/returns/${child}`);
      await page.getByLabel('What happened?').selectOption('name-parent');
      const parent = page.getByLabel(saying('case:other.parent'));
      await parent.selectOption(mother);
      expect(await parent.locator('option').allTextContents()).toEqual([
        '',
        `Age: 21-29 · Gender: Feminine · Waiting for support · ${mother.slice(-8)}`,
      ]);
      await page.getByLabel(saying('case:other.guardian')).fill('By telephone, today.');
      // The guardian was heard about the family as it was then, though no reasons are written yet.
      const brother = await childOf('0-11');
      await sent('olga.officer', `/api/returns/${child}/family`, { with: brother, reasons: 'One family, as their papers show.' });
      const unread = page.getByRole('alert').filter({ hasText: 'New in the family' });
      await unread.getByRole('link', { name: brother.slice(-8) }).waitFor();
      expect(await unread.getByRole('link').count()).toBe(1);
      await unread.getByRole('button', { name: saying('case:changed.read') }).click();
      await page.getByLabel('Say what happened, and why').fill('She is the mother, as the birth certificate shows.');
      await page.getByRole('button', { name: 'Record it' }).click();
      await page
        .getByText(`Return of the parent: ${mother.slice(-8)}`)
        .first()
        .waitFor();
      await page.getByLabel('What happened?').selectOption('untie');
      await page.getByLabel(saying('case:other.untie-whom')).selectOption(mother);
      await page.getByLabel(saying('case:other.guardian')).fill('In person, today.');
      await page.getByLabel('Say what happened, and why').fill('The birth certificate is forged, and the child fears her.');
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Record it' }).click();
      await page.getByRole('link', { name: mother.slice(-8) }).waitFor({ state: 'detached' });
      expect((await mesh.get('olga.officer', `/api/returns/${mother}`)).body.party).toBeNull();
      // Their requests would push the next journey's off the first screen of the partner's phone.
      const ended = { by: 'authority', reasons: 'No longer planned by anybody.' };
      for (const caseRef of [mother, sister, brother, child])
        await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/withdrawal`, ended, 1);
    },
    PATIENCE_MS,
  );

  /** With the keyboard alone, from an empty form to a file in which only support is missing. */
  async function wholeFile(page: Page, say: (key: string) => RegExp): Promise<string> {
    const hands = keyboardOf(page);
    await hands.press(say('officer:menu.register'));
    await page.getByLabel(say('officer:register.given')).waitFor();
    expect(await page.getByRole('main').locator('input, select, textarea').count()).toBeLessThanOrEqual(12);
    const [earliest, latest] = [20, 22].map((days) => dateTyped(dayFrom(consoles.mesh, days)));
    const typed = { given: HOSTILE, family: 'Invented', birthDate: '2001-05-06' };
    for (const [field, text] of Object.entries(typed)) await hands.write(say(`officer:register.${field}`), text);
    await hands.write(say('travellers:ask'), 'Nobody');
    await hands.write(say('officer:register.destinationCountry'), 'Albania');
    await hands.write(say('officer:register.returnBasis'), 'By own decision, with help');
    await hands.write(say('officer:register.languages'), 'Albanian');
    await page.getByRole('option', { name: 'Albanian' }).last().waitFor();
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await hands.write(say('officer:register.earliest'), earliest ?? '');
    await hands.write(say('officer:register.latest'), latest ?? '');
    await hands.press(say('officer:register.send'));
    await page.getByText(say('case:answer.blocked')).waitFor();
    const caseRef = new URL(page.url()).pathname.split('/').pop() ?? '';
    const file = new WholeFile(consoles.mesh, page, caseRef);
    await hands.press(say('case:questions.all'));
    await file.answerQuestions();
    await file.satisfyAll(['Confirmed support', 'Orientation']);
    return caseRef;
  }

  /** A draft of another system, found by its reference, is made whole. */
  async function fromDraft(page: Page, say: (key: string) => RegExp): Promise<string> {
    const { body } = await consoles.mesh.send('olga.officer', 'post', '/api/returns', { ...baselineCase(consoles.mesh), draft: true });
    const caseRef = body.caseRef as string;
    const hands = fingerOn(page);
    // Two clicks: into the field, and on what was found.
    await hands.write(say('officer:worklist.find-person'), caseRef.slice(-8));
    await page.getByRole('link', { name: new RegExp(caseRef.slice(-8)) }).waitFor();
    await hands.press(new RegExp(caseRef.slice(-8)));
    await page.getByLabel(say('officer:register.given')).waitFor();
    // Two people: the same name once more is halted as a second file.
    await hands.write(say('officer:register.given'), '<svg onload=confirm`2`>');
    await hands.press(say('officer:register.send'));
    return caseRef;
  }

  /** To the approval, the person told, the journey planned. */
  async function prepared(isOnPhone: boolean): Promise<string> {
    const { mesh } = consoles;
    const language = isOnPhone ? 'ar' : 'en';
    const say = (key: string): RegExp => saying(key, language);
    const page = await consoles.at('olga.officer', '/', { language, width: isOnPhone ? 360 : 1_200 });
    const hands = isOnPhone ? fingerOn(page) : keyboardOf(page);
    // In English other tests look at the same forms.
    const findNoBarrier = async (): Promise<void> => {
      if (isOnPhone) expect(await barriers(page)).toEqual([]);
    };
    const caseRef = await (isOnPhone ? fromDraft : wholeFile)(page, say);
    await page.getByText(say('case:answer.awaiting-support')).waitFor();
    if (isOnPhone) {
      // From 0 to 11, not from 11 to 0.
      await hands.press(say('travellers:add'));
      await page.locator('option', { hasText: '\u20660-11\u2069' }).waitFor({ state: 'attached' });
      await hands.press(say('travellers:cancel'));
    }
    await findNoBarrier();

    await promised(caseRef);
    await page.getByText(say('case:answer.ready-for-decision')).waitFor();
    await hands.press(say('case:decision.approve'));
    const answers = new RegExp(`^${catalogueOf('case', language)['decision.answer'] ?? ''}`);
    for (let left = await page.getByLabel(answers).count(); left > 0; left -= 1)
      await hands.write(answers, 'The partner looks for a home and for work with her, and has begun.');
    await hands.write(say('case:decision.reasons'), `${APPROVE.reasons} ${HOSTILE}`);
    await hands.press(say('case:decision.send'));
    await page.getByText(say('case:answer.approved')).waitFor();
    await findNoBarrier();

    await hands.press(say('journey:tell'));
    await page.getByLabel(say('papers:told.understood')).waitFor();
    await hands.press(say('papers:told.understood'));
    await hands.write(say('papers:told.interpreter'), HOSTILE);
    await hands.press(say('papers:told.save'));
    await page.getByText(say('papers:told.done')).waitFor();
    await hands.press(say('papers:back'));

    await page.getByRole('button', { name: say('journey:plan') }).waitFor();
    await hands.press(say('journey:plan'));
    const day = dayFrom(mesh, 21);
    const typed = (hour: string): string => (isOnPhone ? `${day}T${hour}:00` : dateTyped(day));
    for (const field of ['from', 'to', 'carrier'] as const) await hands.write(say(`journey:${field}`), `${field} ${HOSTILE}`);
    await hands.write(say('journey:fromCountry'), isOnPhone ? 'AT' : 'Austria');
    for (const [field, hour] of [
      ['departsLocal', '10'],
      ['arrivesLocal', '14'],
    ] as const) {
      await hands.write(say(`journey:${field}`), typed(hour));
      // Each part of a time by itself, as the field asks for it.
      if (!isOnPhone) {
        await page.keyboard.press('ArrowRight');
        await page.keyboard.type(hour === '14' ? '0200P' : '1000A');
      }
    }
    for (const field of ['name', 'organisation'] as const) await hands.write(say(`journey:${field}`), `${field} ${HOSTILE}`);
    await hands.write(say('journey:phone'), '+1 555 0100');
    await findNoBarrier();
    await hands.press(say('journey:plan'));
    await page.getByText(say('journey:received-by')).or(page.getByText(/[→←]/)).first().waitFor();
    // The file says that the partner may know who comes; the person's own word for it is on record now.
    const [{ 'consent.give': agrees = '' }, { 'CN-02': toHandover = '' }] = [
      catalogueOf('oversight', language),
      catalogueOf('terms', language),
    ];
    const agreement = new RegExp(`^${agrees}: ${toHandover}$`);
    // Who speaks one language was told in it.
    if (isOnPhone) await hands.write(say('app:explained-in'), 'sq');
    await hands.write(say('oversight:consent.document'), 'form 12');
    await hands.press(agreement);
    await page.getByRole('button', { name: agreement }).waitFor({ state: 'detached' });
    expect(await tracesOf(page)).not.toMatch(/Invented|onerror|2001-05-06|1 555 0100/);
    return caseRef;
  }

  /** The partner's answer on a phone, in Arabic: two taps from the list. */
  async function promised(caseRef: string): Promise<void> {
    const { id } = await requestFor(consoles.mesh, caseRef);
    const phone = await consoles.at('carla.coordinator', '/', { language: 'ar', width: 360 });
    const clicks = await clicksOn(phone);
    await inLongList(phone.locator(`a[href="/requests/${id}"]`), 'click');
    await phone.getByRole('button', { name: saying('partner:request.yes', 'ar') }).click();
    await phone.getByText(saying('partner:promised', 'ar')).waitFor();
    expect(await clicks()).toBe(2);
    expect(await barriers(phone)).toEqual([]);
  }

  inFullRun(
    'takes a return from an empty form to the departure with the keyboard alone; a partner goes on without a network',
    async () => {
      const { mesh } = consoles;
      // From a morning on: windows and flights are counted from today, which must not end in between.
      await mesh.advance({ minutes: (Date.parse(`${dayFrom(mesh, 1)}T08:00:00Z`) - mesh.clock.now().getTime()) / 60_000 });
      await consoles.leaveAll();
      const typed = await prepared(false);
      const tapped = await prepared(true);
      const several = await severalAtOnce();

      const minutes = (Date.parse(`${dayFrom(mesh, 21)}T10:00:00Z`) - mesh.clock.now().getTime()) / 60_000;
      await mesh.advance({ minutes });
      await consoles.leaveAll(); // nobody stays signed in for weeks
      for (const [caseRef, language] of [
        [typed, 'en'],
        [tapped, 'ar'],
      ] as const) {
        const isOnPhone = language === 'ar';
        const page = await consoles.at('olga.officer', `/returns/${caseRef}`, { language, width: isOnPhone ? 360 : 1_200 });
        const hands = isOnPhone ? fingerOn(page) : keyboardOf(page);
        const answers = { consent: 'yes', fitness: 'yes', litigation: 'no', 'papers-and-plan': 'yes' };
        for (const [asked, answer] of Object.entries(answers)) {
          const question = saying(`reasons:${asked}`, language).source.replace('(?: \\*)?$', '');
          const good = new RegExp(`${question} ${saying(`journey:${answer}`, language).source.slice(1)}`);
          await hands.press(good);
          await page.getByRole('button', { name: good }).waitFor({ state: 'detached' });
        }
        await page.getByText(saying('journey:nothing-left', language)).waitFor();
        if (isOnPhone) expect(await barriers(page)).toEqual([]);
        await hands.press(saying('journey:depart', language));
        await page.getByText(saying('case:answer.departed', language)).waitFor();
      }
      await departTogether(several);
      await metAndAsked(typed);
    },
    4 * PATIENCE_MS,
  );

  async function tick(page: Page, caseRef: string): Promise<void> {
    await inLongList(page.getByLabel(`Choose case ${caseRef.slice(-8)}`), 'check');
  }

  /** One document, one journey, one halt for several returns; then each approval is read and confirmed again for itself. */
  async function severalAtOnce(): Promise<readonly string[]> {
    const { mesh } = consoles;
    const cases = [await ready(mesh), await ready(mesh)];
    const page = await consoles.at('sara.senior', '/returns');
    const choose = async (act: string): Promise<void> => {
      await page.getByRole('button', { name: 'Choose several' }).click();
      for (const caseRef of cases) await tick(page, caseRef);
      await page.getByRole('combobox', { name: 'What do you want to do for the chosen cases?' }).selectOption(act);
      expect(await barriers(page)).toEqual([]);
    };
    const isDone = (): Promise<void> => page.getByRole('button', { name: 'Choose several' }).waitFor();

    await choose('document');
    // Never a decision: each person is decided on alone.
    const acts = page.getByRole('combobox', { name: 'What do you want to do for the chosen cases?' }).locator('option');
    await acts.first().waitFor({ state: 'attached' });
    expect(await acts.evaluateAll((all) => all.map((each) => each.getAttribute('value')))).toEqual([
      'assign',
      'document',
      'journey',
      'depart',
      'reconfirm',
    ]);
    await page.getByLabel('What is the document?').selectOption('EV-05');
    await page.getByLabel('Who issued it?').selectOption('lawyer');
    await page.getByLabel('What does the document say?').selectOption('favourable');
    await page.getByLabel('Date on the document').fill(dayFrom(mesh, 0));
    await page.getByLabel('Where is it filed?').fill(HOSTILE);
    await page.getByLabel('The document itself').setInputFiles({ name: 'opinion.pdf', mimeType: 'application/pdf', buffer: PDF });
    // Once one has it, what is sent to the others is the same document.
    await page.route(`**/${String(cases[1])}/evidence`, (route) => route.abort(), { times: 1 });
    await page.getByRole('button', { name: 'Attach the document' }).click();
    await page.getByText('The server was not reached.').waitFor();
    await page.getByRole('status').getByRole('listitem').nth(1).waitFor();
    expect(await page.getByLabel('What does the document say?').isDisabled()).toBe(true);
    await page.getByRole('button', { name: 'Attach the document' }).click();
    await isDone();

    for (const caseRef of cases) {
      await until(async () => (await mesh.get('olga.officer', `/api/returns/${caseRef}`)).body.revision === 2);
      await inState(mesh, caseRef, 'ready-for-decision');
      await sent('olga.officer', `/api/returns/${caseRef}/decision`, APPROVE, 2);
      await sent(
        'olga.officer',
        `/api/returns/${caseRef}/notified`,
        { told: ['person'], language: 'sq', understood: true, copyHandedOver: true },
        2,
      );
      await sent('olga.officer', `/api/returns/${caseRef}/stop`, { reasons: 'Nobody knows whether the airport is open.' });
      await sent('selim.senior', `/api/returns/${caseRef}/stop/end`, { reasons: 'The airport is open, and was all the time.' }, 2);
      await inState(mesh, caseRef, 'suspended');
    }
    await choose('reconfirm');
    const servicesInDoubt = (await caseOf(mesh, cases[0]!)).body.support.required as string[];
    await page.route('**/api/support-requests?*', (route) => route.fulfill({ json: { items: [], servicesInDoubt } }));
    for (const caseRef of cases) await page.getByRole('button', { name: `Open Case ${caseRef.slice(-8)}` }).click();
    await page.getByText('whether its promise still stands').first().waitFor();
    await page.unroute('**/api/support-requests?*');
    await look(page);
    const answers = page.getByLabel('Why does the decision still hold?');
    await answers.nth(cases.length - 1).waitFor();
    await page
      .getByText('Nobody knows whether the airport is open.')
      .nth(cases.length - 1)
      .waitFor();
    await answers.first().fill('Begun.');
    const begun = `/api/returns/${String(await answers.first().getAttribute('name'))}`;
    await page.route('**/timeline?*', (route) => route.abort());
    await sent('olga.officer', `${begun}/stop`, { reasons: 'Her uncle has called.' });
    const read = page.getByRole('button', { name: saying('case:changed.read') });
    // What could not be shown cannot have been read.
    await page.getByRole('button', { name: saying('case:changed.read'), disabled: true }).waitFor();
    await page.unroute('**/timeline?*');
    await sent('selim.senior', `${begun}/stop/end`, { reasons: 'It was not her uncle, but her lawyer.' }, 2);
    await page.getByRole('alert').getByText('Her uncle has called.').waitFor();
    // Nor is it read by beginning again.
    await answers.nth(cases.length - 1).waitFor();
    await answers.first().fill('');
    await read.click();
    for (const answer of await answers.all()) await answer.fill(`Nothing changed for her: the airport was open. ${HOSTILE}`);
    expect(await barriers(page)).toEqual([]);
    // Whoever looks something up elsewhere finds the reasons as they left them.
    await show(page, '/alerts');
    await show(page, '/returns');
    await choose('reconfirm');
    await answers.nth(cases.length - 1).waitFor();
    await page.getByRole('button', { name: 'Confirm again' }).click();
    await isDone();
    for (const caseRef of cases) await inState(mesh, caseRef, 'approved');

    await choose('journey');
    const day = dayFrom(mesh, 21);
    const leg = { From: 'Vienna', To: 'Tirana', 'Flight or carrier': 'XX 123', Organisation: 'ngo-harbour', Telephone: '+1 555 0100' };
    for (const [label, value] of Object.entries(leg)) await page.getByRole('textbox', { name: label, exact: true }).fill(value);
    await page.getByLabel('Country of departure').selectOption('AT');
    await page.getByLabel('Region of arrival').selectOption('AL-11');
    await page.getByLabel('Leaves (local time)').fill(`${day}T10:00`);
    await page.getByLabel('Arrives (local time)').fill(`${day}T14:00`);
    await page.getByLabel('Who receives the person there?').fill('Duty desk');
    await page.getByRole('button', { name: 'Plan the journey' }).click();
    await isDone();
    return cases;
  }

  async function sent(user: 'olga.officer' | 'selim.senior', path: string, body: object, revision?: number): Promise<void> {
    const answer = await consoles.mesh.send(user, 'post', path, body, revision);
    if (answer.status >= 300) throw new Error(`${path}: ${JSON.stringify(answer.body)}`);
  }

  /** All on one flight: it is diverted for one, and another is turned back. */
  async function departTogether(cases: readonly string[]): Promise<void> {
    const { mesh } = consoles;
    for (const caseRef of cases)
      for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
        await sent('olga.officer', `/api/returns/${caseRef}/rechecks`, { kind, outcome: 'holds' }, 2);
    const page = await consoles.at('olga.officer', '/returns');
    await page.getByRole('button', { name: 'Choose several' }).click();
    for (const caseRef of cases) await tick(page, caseRef);
    await page.getByRole('combobox', { name: 'What do you want to do for the chosen cases?' }).selectOption('depart');
    await page.getByLabel('They are leaving right now').check();
    await page.getByRole('button', { name: 'Record the departures' }).click();
    for (const caseRef of cases) await inState(mesh, caseRef, 'departed');

    const [diverted, turnedBack] = cases;
    await show(page, `/returns/${diverted!}`);
    await page.getByLabel('What happened?').selectOption('diverted');
    await page.getByLabel('Where to?').fill(HOSTILE);
    await page.getByLabel('When does the person arrive there?').fill(`${dayFrom(mesh, 0)}T23:00`);
    await page.getByLabel('Say what happened, and why').fill('The airport was closed because of fog.');
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Record it' }).click();
    // By the clocks of the destination, wherever the officer sits.
    const { at } = await until(async () => {
      const [diversion] = await mesh.rows<{ at: Date }>(
        'intake',
        "SELECT scheduled_arrival_at AS at FROM departure_event WHERE kind = 'diverted'",
      );
      return diversion;
    });
    await page.getByText('The airport was closed because of fog.').first().waitFor();
    expect(localTime(at, 'Europe/Tirane')).toEqual({ day: dayFrom(mesh, 0), minute: 23 * 60 });
    await show(page, `/returns/${turnedBack!}`);
    await page.getByLabel('What happened?').selectOption('turned-back');
    await page.getByLabel('Say what happened, and why').fill('The airline would not take her on the second flight.');
    await page.getByRole('button', { name: 'Record it' }).click();
    await page.getByText('No: the approval is suspended.').waitFor();
    await page.getByRole('link', { name: 'Letter to the person' }).click();
    await page.getByRole('heading', { name: saying('papers:title.suspended') }).waitFor();
    await page.getByRole('listitem').getByText(saying('reasons:turned-back')).first().waitFor();
  }

  /** The partner meets the person and asks a month later how they are, on a phone that has lost its network. */
  async function metAndAsked(caseRef: string): Promise<void> {
    const { mesh } = consoles;
    const say = (key: string): RegExp => saying(`partner:${key}`, 'ar');
    const term = (key: string): RegExp => saying(`terms:${key}`, 'ar');
    const LOOK = { language: 'ar', width: 360 } as const;
    const { id } = await requestFor(mesh, caseRef);
    // Nobody is met safe before she can be there.
    const awaited = 'SELECT scheduled_arrival_at AS at FROM arrival WHERE case_ref = $1';
    const { at } = await until(async () => (await mesh.rows<{ at: Date }>('reintegration-partner', awaited, [caseRef]))[0]);
    await mesh.advance({ minutes: (at.getTime() - mesh.clock.now().getTime()) / 60_000 });
    await consoles.leaveAll();
    const atAirport = await consoles.at('carla.coordinator', '/', LOOK);
    await atAirport.clock.setFixedTime(mesh.clock.now());
    await atAirport.getByRole('heading', { name: say('arriving') }).waitFor();
    await atAirport.locator(`a[href="/requests/${id}"]`).first().click();
    await atAirport.getByRole('button', { name: say('arrival.safe') }).waitFor();
    expect(await barriers(atAirport)).toEqual([]);
    // Another page of hers shows something else, and nobody looks at it: what she writes leaves from there once there is a network.
    const beside = await atAirport.context().newPage();
    await beside.goto(new URL('/alerts', mesh.address).href);
    await beside.getByRole('heading', { level: 1 }).waitFor();
    await beside.evaluate(`Object.defineProperty(document, 'visibilityState', { value: 'hidden' });
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))`);
    await atAirport.context().setOffline(true);
    await atAirport.getByLabel(say('concern.what')).selectOption('threatened');
    await atAirport
      .getByRole('region', { name: say('concern') })
      .getByRole('button')
      .click();
    await atAirport.getByText(say('concern.waiting')).waitFor();
    await atAirport.getByRole('button', { name: say('arrival.safe') }).click();
    await atAirport.getByText(say('letters.kept')).waitFor();
    expect(await barriers(atAirport)).toEqual([]);
    await beside.getByText(say('letters.explained')).waitFor();
    await atAirport.close();
    await beside.context().setOffline(false);
    const concerns = 'SELECT safety FROM concern WHERE case_ref = $1';
    await until(async () => (await mesh.rows('reintegration-partner', concerns, [caseRef])).length === 1);
    await inState(mesh, caseRef, 'arrived');

    await mesh.advance({ days: 31 });
    await consoles.leaveAll();
    const phone = await consoles.at('carla.coordinator', '/follow-ups', LOOK);
    await until(() => phone.evaluate("caches.open('console').then((files) => files.match('/')).then(Boolean)"));
    await phone.getByRole('listitem').getByRole('link').first().click();
    await phone.getByLabel(term('contact.call')).check();
    await until(async () => (await keptBy(phone)) !== '[]');
    await phone.reload();
    expect(await phone.getByLabel(term('contact.call')).isChecked()).toBe(true);
    await phone.getByLabel(term('safety.safe')).check();
    await phone.getByLabel(term('signs.none')).check();
    // The clock of the phone has not moved on with the others.
    await phone.getByLabel(say('report.hour')).fill(mesh.clock.now().toISOString().slice(0, 16));
    await phone.context().setOffline(true);
    await phone.getByRole('button', { name: say('report.send') }).click();
    await phone.getByText(say('letters.kept')).waitFor();
    // Nothing of it can be read on the device, and the console opens without a network.
    const kept = await keptBy(phone);
    expect(kept).not.toMatch(/safe|call|none/);
    await phone.reload();
    // A browser knows that it has no network, or finds out.
    await phone
      .getByText(saying('app:offline.title', 'ar'))
      .or(phone.getByText(saying('app:problem.offline', 'ar')))
      .first()
      .waitFor();
    await phone.getByText(saying('app:unsent', 'ar')).waitFor();
    await phone.context().setOffline(false);
    await inState(mesh, caseRef, 'in-follow-up');
    await until(async () => (await keptBy(phone)) === '[]');
  }

  inFullRun('reads which paper speaks against a return, and is not asked for papers that are there', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh));
    const evidence = [{ kind: 'EV-02', issuerRole: 'counsellor', outcome: 'adverse', basis: 'shown', validFrom: dayFrom(mesh, 0) }];
    await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/evidence`, { evidence }, 1);
    await inState(mesh, caseRef, 'blocked');
    const page = await consoles.at('olga.officer');
    await show(page, `/returns/${caseRef}`);
    await page.getByRole('button', { name: /^Individual assessment/ }).click();
    await page.getByText('Safety plan agreed with the person: speaks against it').waitFor();
    await page.getByText(saying('case:safeguard.finding')).waitFor();
  });

  // Last: from here on every paper that names no partner is in doubt.
  inFullRun('names the partner of a paper; when that is suspended a senior officer is shown which paper is its', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh));
    const sql = `SELECT partner_id AS id, name, version FROM partner WHERE organisation = 'ngo-lighthouse'`;
    const { id, name, version } = (await mesh.rows<{ id: string; name: string; version: number }>('reintegration-partner', sql))[0]!;
    const officer = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await officer.getByLabel('Record a document').selectOption('EV-04');
    const form = officer.locator('form').filter({ hasText: 'Who issued it?' });
    await form.getByLabel('What does the document say?').selectOption('favourable');
    await form.getByLabel('Who issued it?').selectOption('partner');
    await form.getByLabel('Partner in the directory').selectOption({ label: name });
    await form.getByLabel('Date on the document').fill(dayFrom(mesh, 0));
    await form.getByRole('button', { name: 'Save the document' }).click();
    await form.waitFor({ state: 'detached' });
    await mesh.send('otto.operator', 'patch', `/api/partners/${id}`, { status: 'suspended' }, version);
    await until(async () => (await caseOf(mesh, caseRef)).body.halts.includes('papers-in-doubt'));

    const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
    await page.getByRole('button', { name: 'Show who issued them' }).click();
    await page
      .getByRole('listitem')
      .filter({ hasText: `${name} (suspended` })
      .waitFor();
    expect(await barriers(page)).toEqual([]);
  });
});

const PDF = Buffer.from(`%PDF-1.4\n1 0 obj<</Type/Catalog>>endobj\ntrailer<</Root 1 0 R>>\n%${'scanned '.repeat(30)}\n%%EOF`);
