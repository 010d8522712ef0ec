import { caseNumberOf } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, waitForState, createReadyCase, registerCase } from '../e2e/cases.js';
import { accessibilityViolations, ConsoleInBrowser, show } from './browser.js';
import { textOf } from './interactions.js';
import { postOrThrow } from './officer-steps.js';
import { chooseAction, nextStep, openSafeguard, openTab, safeguardLine } from './case-tabs.js';

/** An injection payload for free-text fields. It must be displayed as text and never executed. */
const HOSTILE = '<img src=x onerror=alert(1)>';
const APPROVE = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };

describe('holds, waivers and families', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
  beforeEach(() => consoles.navigateAway());

  async function approved(body = baselineCase(consoles.system)): Promise<string> {
    const caseRef = await createReadyCase(consoles.system, body);
    expect((await consoles.system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, APPROVE, 1)).status).toBe(200);
    return caseRef;
  }
  const recordCheck = (caseRef: string, kind: string, outcome: string) =>
    consoles.system.send('omar.officer', 'post', `/api/returns/${caseRef}/rechecks`, { kind, outcome }, 1);

  test('shows first why an approval is suspended', async () => {
    const file = baselineCase(consoles.system);
    const [unfit, twice] = [await approved(), await approved(file)];
    await recordCheck(unfit, 'fitness', 'fails');
    const page = await consoles.at('olga.officer', `/returns/${unfit}`);
    const answer = page.getByRole('alert').filter({ hasText: 'Approval suspended' });
    await answer.getByText('To be reviewed: Fitness to travel').waitFor();
    await show(page, `/returns/${unfit}/letter`);
    await page.getByLabel(textOf('printouts:private-details')).check();
    await page.getByRole('article').getByText('To be reviewed: Fitness to travel').waitFor();
    await registerCase(consoles.system, { ...file, placesOfRisk: [{ place: 'AL-02' }] });
    await waitForState(consoles.system, twice, 'suspended');
    await show(page, `/returns/${twice}/letter`);
    await page.getByLabel(textOf('printouts:private-details')).check();
    await page.getByText(textOf('reasons:earlier-file')).first().waitFor();
  });

  test('requires a failed check to be repeated before reconfirmation', async () => {
    const caseRef = await approved();
    await recordCheck(caseRef, 'papers-and-plan', 'fails');
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await page.getByText('A pre-departure check failed. Resolve the cause').waitFor();
    await nextStep(page).click();
    await page.getByRole('region', { name: 'Decision' }).getByText(textOf('reasons:look-failed')).waitFor();
    // Playwright exposes a request's body only if the request is intercepted.
    await page.route(/rechecks$/, (route) => route.continue());
    const sent = page.waitForRequest(/rechecks$/);
    await page
      .getByRole('radiogroup', { name: textOf('reasons:papers-and-plan') })
      .getByLabel('Yes')
      .check();
    await page.getByRole('button', { name: textOf('journey:check.save') }).click();
    expect((await sent).postDataJSON().readJourneys).toHaveLength(0);
    await openTab(page, 'overview');
    await nextStep(page).getByText(textOf('case-page:go.check')).click();
    await page.getByLabel(textOf('case:decision.reconfirm')).waitFor();
  });

  test('applies the reviewed region to the last leg only', async () => {
    const page = await consoles.at('olga.officer', `/returns/${await approved()}/decision`);
    await page.getByRole('button', { name: 'Plan the journey' }).click();
    const regions = page.getByLabel('Region of arrival');
    const reviewed = await regions.inputValue();
    await page.getByLabel('Time zone of arrival').selectOption('Europe/Rome');
    await page.getByRole('button', { name: 'Add a leg' }).click();
    expect(await regions.nth(1).inputValue()).toBe(reviewed);
    expect(await regions.first().inputValue()).not.toBe(reviewed);
  });

  test('records the consent needed to request evidence from a partner', async () => {
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system, { facts: { shareWithPartner: 'unknown' }, without: ['EV-17'] }));
    const wanted = { kinds: ['EV-04'], issuerRole: 'partner', email: 'desk@partner.example', language: 'en', dueOn: dayFrom(system, 7) };
    const ask = async () => (await system.send('olga.officer', 'post', `/api/returns/${caseRef}/evidence-requests`, wanted)).status;
    expect(await ask()).toBe(409);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/documents`);
    await page.getByLabel(textOf('facts:document.add')).selectOption('EV-17');
    const address = page.getByLabel('Work e-mail address');
    await address.fill('ada@pract');
    await page.getByRole('button', { name: 'Consents' }).click();
    const consents = page.getByRole('region', { name: 'Consents' });
    await consents.getByRole('combobox').first().selectOption('sq');
    await consents.getByLabel('Consent form reference').fill('Form 12');
    await consents.getByRole('button', { name: /^Gives consent: Sharing name and contact/ }).click();
    await consents.getByText(/^Given /).waitFor();
    expect(await ask()).toBe(201);
    expect(await address.inputValue({ timeout: 2_000 })).toBe('ada@pract');
  });

  test('warns before a failed pre-departure check is retracted', async () => {
    const caseRef = await approved();
    await recordCheck(caseRef, 'litigation', 'fails');
    await recordCheck(caseRef, 'fitness', 'holds');
    const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
    const other = page.getByRole('region', { name: 'Other actions' });
    await chooseAction(other, 'mistake');
    const order = await other.getByRole('option', { name: /^Is there any new court order/ }).getAttribute('value');
    // Only the two pre-departure checks and the approval can be retracted, not the registration or other permanent entries.
    expect(await other.getByLabel('Which entry?').getByRole('option', { name: /./ }).count()).toBe(3);
    await other.getByLabel('Which entry?').selectOption(order);
    await other.getByText(textOf('case:other.no-taken-back')).waitFor();
    await other.getByLabel('Describe what happened and why').fill('The order is about somebody else.');
    await other.getByRole('button', { name: 'Record this event' }).click();
    await other.getByLabel('Which entry?').waitFor({ state: 'detached' });
    await openTab(page, 'decision');
    await page.getByText(textOf('reasons:freer-decides')).waitFor();
  });

  test('shows which part of a missing-person report was not saved', async () => {
    const page = await consoles.at('olga.officer', `/returns/${await approved()}`);
    await page.route('**/stop', (route) => route.fulfill({ status: 201, json: { wordsLost: true } }));
    const other = page.getByRole('region', { name: 'Other actions' });
    await chooseAction(other, 'missing');
    await other.getByLabel('Describe what happened and why').fill('Not at the shelter since Monday.');
    await other.getByRole('button', { name: 'Record this event' }).click();
    await other.getByText(/your reasons could not be saved.*Not at the shelter/).waitFor();
  });

  test('continues after a monitor retracts an objection', async () => {
    const caseRef = await createReadyCase(consoles.system, baselineCase(consoles.system));
    const page = await consoles.at('mona.monitor', `/returns/${caseRef}`);
    const press = (name: string) => page.getByRole('button', { name }).click();
    await press('Lodge the objection');
    await page.getByLabel('Grounds (do not enter names)').fill('The family has been threatened again since the review.');
    await press('Lodge the objection');
    await press('Retract the objection');
    await page.getByLabel('What is wrong with it?').selectOption('wrong-case');
    await page.getByLabel('Describe what happened and why').fill('It was meant for the case of her cousin.');
    expect(await accessibilityViolations(page)).toEqual([]);
    await press('Retract the objection');
    await waitForState(consoles.system, caseRef, 'ready-for-decision');
    await page.getByText(textOf('oversight:object.done')).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Lodge the objection' }).waitFor();
  });

  test('shows and releases a hold from a closed linked case', async () => {
    const { system } = consoles;
    const file = baselineCase(system);
    const earlier = await registerCase(system, { ...file, placesOfRisk: [{ place: 'AL-02' }] });
    const ended = { by: 'authority', reasons: 'It is registered anew under another number.' };
    await system.send('olga.officer', 'post', `/api/returns/${earlier}/withdrawal`, ended, 1);
    const page = await consoles.at('sara.senior', `/returns/${await registerCase(system, file)}`);
    const files = page.getByRole('region', { name: 'Linked cases' });
    await files.getByText(/^Also select “Suspended” .* or an unsafe location/).waitFor();
    await files.getByLabel('What is its status?').selectOption('suspended');
    const send = async () => {
      await files.getByLabel('Why can the stop be lifted?').fill('Who was a danger there has left the country.');
      await files.getByRole('button', { name: 'Allow the return to proceed' }).click();
    };
    await page.route('**/earlier-files/review', (route) => route.fulfill({ json: { furtherFiles: true } }), { times: 1 });
    await send();
    await files.getByText(/^Recorded. More linked cases remain/).waitFor();
    await send();
    await files.waitFor({ state: 'detached' });
  });

  test('needs two senior officers to waive a safeguard', async () => {
    const { system } = consoles;
    const base = baselineCase(system, { facts: { debtOutstanding: 'yes' } }) as { evidence: { kind: string }[] };
    const earlier = base.evidence.filter(({ kind }) => kind === 'EV-13').map((each) => ({ ...each, validFrom: dayFrom(system, -10) }));
    const caseRef = await registerCase(system, { ...base, evidence: [...base.evidence, ...earlier] });
    await waitForState(system, caseRef, 'blocked');
    const [first, second] = await Promise.all(
      (['sara.senior', 'selim.senior'] as const).map(async (user) => {
        const page = await consoles.at(user, `/returns/${caseRef}/review`);
        await openSafeguard(page, /^Debt/);
        return page;
      }),
    );
    await first!.getByRole('button', { name: 'Propose a waiver' }).click();
    const records = first!.getByRole('group', { name: /^The two supporting counselling records/ }).getByRole('checkbox');
    for (const index of [0, 1]) await records.nth(index).check();
    await first!.getByLabel('Reference of the person’s written request').fill(`letter 12 ${HOSTILE}`);
    await first!.getByLabel('How was the legal representative consulted?').fill(`By phone on Monday. ${HOSTILE}`);
    await first!.getByLabel('Reasons for the waiver').fill(`The debt was paid off by a fund. ${HOSTILE}`);
    expect(await accessibilityViolations(first!)).toEqual([]);
    await first!.getByRole('button', { name: 'Add the first signature' }).click();
    await first!.getByText(textOf('case:lift.waits')).waitFor();
    // The second senior officer has the case open, and sees the proposed waiver there.
    await second!
      .getByText(/The debt was paid off by a fund/)
      .first()
      .waitFor();
    await second!.getByLabel('Reasons for the waiver').fill('I read the request and the file for myself and agree.');
    expect(await accessibilityViolations(second!)).toEqual([]);
    await second!.getByRole('button', { name: 'Add the second signature' }).click();
    await safeguardLine(second!, /^Debt/).waitFor({ state: 'detached' });
    await waitForState(system, caseRef, 'awaiting-support');
  });

  test('links a family and shows every stop before ending them', async () => {
    const { system } = consoles;
    const mother = await registerCase(system, baselineCase(system));
    const child = await registerCase(system, baselineCase(system));
    await system.send('omar.officer', 'post', `/api/returns/${child}/stop`, { reasons: 'The child is ill.' });
    const monitor = await consoles.at('mona.monitor', `/returns/${child}`);
    await monitor.getByRole('button', { name: textOf('case:stop.do') }).click();
    await monitor.getByLabel(textOf('case:stop.why')).fill('A court has ordered it.');
    await monitor.getByRole('button', { name: textOf('case:stop.do') }).click();
    await monitor.getByText(textOf('case:stop.done')).waitFor();
    const page = await consoles.at('sara.senior', `/returns/${mother}`);
    await chooseAction(page, 'family');
    await page.getByLabel('Reference or file number of that return').fill(caseNumberOf(child));
    await page.getByLabel('Describe what happened and why').fill('Mother and daughter, as their papers show.');
    await page.getByRole('button', { name: 'Record this event' }).click();
    await page.getByRole('link', { name: caseNumberOf(child) }).click();
    const stopped = page.getByRole('region', { name: 'This return is stopped' });
    await stopped.getByRole('button', { name: 'Lift the stop' }).click();
    const answers = stopped.getByLabel('Why can the stop be lifted?');
    for (const index of [0, 1]) await answers.nth(index).fill('The child is well again, and the order was lifted.');
    await stopped.getByText('A court has ordered it.').waitFor();
    // The saved reasons still apply only to those two stops, even after a visit to another screen.
    await show(page, '/alerts');
    await system.send('omar.officer', 'post', `/api/returns/${child}/stop`, { reasons: 'Her uncle has called.' });
    await show(page, `/returns/${child}`);
    await stopped.getByRole('button', { name: 'Lift the stop' }).click();
    await stopped.getByRole('alert').getByText('Her uncle has called.').waitFor();
    await answers.nth(2).fill('It was not her uncle, but her lawyer.');
    await stopped.getByRole('button', { name: 'Lift the stop' }).click();
    await stopped.getByText(textOf('refusals:do.revision-changed')).waitFor();
    await stopped.getByRole('button', { name: textOf('case:changed.read') }).click();
    await stopped.getByRole('button', { name: 'Lift the stop' }).click();
    await waitForState(system, child, 'awaiting-support');
    // Their requests would push the next test's request off the first screen of the partner's phone.
    const ended = { by: 'authority', reasons: 'No longer planned by anybody.' };
    for (const caseRef of [mother, child]) await system.send('olga.officer', 'post', `/api/returns/${caseRef}/withdrawal`, ended, 1);
  });

  test('names a parent and removes them from the family group', async () => {
    const { system } = consoles;
    const childOf = (ageBand: string) =>
      registerCase(system, {
        ...baselineCase(system, { facts: { childSituation: 'with-parent' } }),
        persons: [{ role: 'principal', ageBand }],
      });
    const [mother, sister, child] = await Promise.all([registerCase(system, baselineCase(system)), childOf('0-11'), childOf('12-15')]);
    for (const other of [mother, sister])
      await system.send('olga.officer', 'post', `/api/returns/${child}/family`, {
        with: other,
        reasons: 'One family, as their papers show.',
      });
    await Promise.all([waitForState(system, mother, 'awaiting-support'), waitForState(system, sister, 'blocked')]);
    const page = await consoles.at('sara.senior', `/returns/${child}`);
    await chooseAction(page, 'name-parent');
    const parent = page.getByLabel(textOf('case:other.parent'));
    await parent.selectOption(mother);
    expect(await parent.locator('option').allTextContents()).toEqual([
      '',
      `Age: 21-29 · Gender: Female · Awaiting support · ${caseNumberOf(mother)}`,
    ]);
    await page.getByLabel(textOf('case:other.guardian')).fill('By telephone, today.');
    // A change to the family must be read even though no reasons have been typed yet, because the guardian's statement concerned the
    // family before the change.
    const brother = await childOf('0-11');
    await postOrThrow(consoles.system, 'olga.officer', `/api/returns/${child}/family`, {
      with: brother,
      reasons: 'One family, as their papers show.',
    });
    const unread = page.getByRole('alert').filter({ hasText: 'Added to the family group' });
    await unread.getByRole('link', { name: caseNumberOf(brother) }).waitFor();
    expect(await unread.getByRole('link').count()).toBe(1);
    await unread.getByRole('button', { name: textOf('case:changed.read') }).click();
    await page.getByLabel('Describe what happened and why').fill('She is the mother, as the birth certificate shows.');
    await page.getByRole('button', { name: 'Record this event' }).click();
    await parent.waitFor({ state: 'detached' });
    await openTab(page, 'history');
    await page
      .getByText(`Parent’s return: ${caseNumberOf(mother)}`)
      .first()
      .waitFor();
    await openTab(page, 'overview');
    await chooseAction(page, 'untie');
    await page.getByLabel(textOf('case:other.untie-whom')).selectOption(mother);
    await page.getByLabel(textOf('case:other.guardian')).fill('In person, today.');
    await page.getByLabel('Describe what happened and why').fill('The birth certificate is forged, and the child fears her.');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Record this event' }).click();
    await page.getByRole('link', { name: caseNumberOf(mother) }).waitFor({ state: 'detached' });
    expect((await system.get('olga.officer', `/api/returns/${mother}`)).body.party).toBeNull();
    // Their requests would push the next test's request off the first screen of the partner's phone.
    const ended = { by: 'authority', reasons: 'No longer planned by anybody.' };
    for (const caseRef of [mother, sister, brother, child])
      await system.send('olga.officer', 'post', `/api/returns/${caseRef}/withdrawal`, ended, 1);
  });

  test('shows adverse evidence without asking for it again', async () => {
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system));
    const evidence = [{ kind: 'EV-02', issuerRole: 'counsellor', outcome: 'adverse', basis: 'shown', validFrom: dayFrom(system, 0) }];
    await system.send('olga.officer', 'post', `/api/returns/${caseRef}/evidence`, { evidence }, 1);
    await waitForState(system, caseRef, 'blocked');
    const page = await consoles.at('olga.officer');
    await show(page, `/returns/${caseRef}`);
    await nextStep(page).waitFor();
    await openTab(page, 'review');
    const adverse = page.getByRole('region', { name: textOf('case-page:adverse.title') });
    await openSafeguard(adverse, /^Individual risk assessment/);
    await page.getByText('Safety plan: adverse').waitFor();
    await page.getByText(textOf('case:safeguard.finding')).waitFor();
  });

  // This test runs last, because afterwards every evidence record that names no partner is in doubt.
  test('shows which evidence came from a suspended partner', async () => {
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system));
    const sql = `SELECT partner_id AS id, name, version FROM partner WHERE organisation = 'ngo-lighthouse'`;
    const { id, name, version } = (await system.rows<{ id: string; name: string; version: number }>('reintegration-partner', sql))[0]!;
    const officer = await consoles.at('olga.officer', `/returns/${caseRef}/documents`);
    await officer.getByLabel('Record a document').selectOption('EV-04');
    const form = officer.locator('form').filter({ hasText: 'Who issued it?' });
    await form.getByLabel('What is the document’s finding?').selectOption('favourable');
    await form.getByLabel('Who issued it?').selectOption('partner');
    await form.getByLabel('Partner in the directory').selectOption({ label: name });
    await form.getByLabel('Date on the document').fill(dayFrom(system, 0));
    await form.getByLabel(textOf('case:evidence.document')).fill('Folder 12');
    await form.getByRole('button', { name: 'Save the document' }).click();
    await form.waitFor({ state: 'detached' });
    await system.send('otto.operator', 'patch', `/api/partners/${id}`, { status: 'suspended' }, version);
    await until(async () => (await caseOf(system, caseRef)).body.halts.includes('papers-in-doubt'));

    const page = await consoles.at('sara.senior', `/returns/${caseRef}/documents`);
    await page.getByRole('button', { name: 'Show issuers' }).click();
    await page
      .getByRole('listitem')
      .filter({ hasText: `${name} (suspended` })
      .waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
  });
});
