import { caseNumberOf } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, waitForState, registerCase, uniqueIdentity } from '../../e2e/cases.js';
import type { TestSystem } from '../../e2e/test-system.js';
import { show } from '../browser.js';
import { nextStep, openSafeguard, openTab, safeguardLine } from '../case-tabs.js';
import { Caseworker } from '../caseworker.js';
import { keyboardOf, textOf } from '../interactions.js';
import { checkStep } from '../page-checks.js';
import { pick, sendReferral } from '../referrer.js';
import type { Scene } from './support.js';

const PROHIBITED = 'This return is prohibited: real risk of serious harm';
const TO_NIGERIA = { destinationCountry: 'NG', destinationRegion: 'NG-ED', nationalities: ['NG'], languages: ['en'] };

/** A mother and her child, registered for a forced return to Nigeria. Nothing is assessed yet. */
export async function motherAndChild(system: TestSystem, identificationStatus = 'confirmed', returnBasis = 'forced'): Promise<string> {
  const caseRef = await registerCase(system, {
    facts: { ...TO_NIGERIA, returnBasis, gender: 'feminine', identificationStatus },
    persons: [
      { role: 'principal', ageBand: '21-29', identity: uniqueIdentity() },
      { role: 'accompanying', relation: 'child', ageBand: '0-11', identity: uniqueIdentity('2021-03-04') },
    ],
    travelWindow: { earliest: dayFrom(system, 21), latest: dayFrom(system, 23) },
  });
  await waitForState(system, caseRef, 'blocked');
  return caseRef;
}

/** Fills in the risk assessment with threats, a debt and a real risk of serious harm, and continues to the outcome page. */
export async function recordsRealRisk(consoles: Scene['consoles'], caseRef: string, isChecked = false): Promise<Caseworker> {
  const officer = new Caseworker(consoles.system, await consoles.at('olga.officer', `/returns/${caseRef}/tasks/risk`));
  const { page } = officer;
  for (const fact of ['threatsReceived', 'debtOutstanding']) await officer.click(page.getByLabel(textOf(`facts:${fact}`)));
  await officer.click(page.getByLabel(textOf('tasks:checklist.no-others')));
  await officer.noneOfThese();
  await officer.answer({ networkAtDestination: 'no', witnessProtection: 'not-needed', stateProtection: 'no' });
  await officer.document('risk-assessment');
  if (isChecked) {
    await officer.submit('risk', 'tasks:form.save');
    await page
      .locator('.error-summary:focus')
      .getByRole('link', { name: /^Is there a real risk/ })
      .waitFor();
    await checkStep(page, 'bar-task-errors');
  }
  await officer.answer({ realRiskOfHarm: 'yes' });
  await officer.submit('risk', 'tasks:form.save');
  await page.getByRole('heading', { level: 1, name: textOf('outcome:title.prohibited') }).waitFor();
  return officer;
}

export function barredReturnJourneys(scene: () => Scene): void {
  test('a real risk of serious harm prohibits the return, and the main button refuses it and refers for protection', async () => {
    const { consoles } = scene();
    const { system } = consoles;
    const caseRef = await motherAndChild(system);
    const { page } = await recordsRealRisk(consoles, caseRef, true);
    const bar = page.getByRole('region', { name: 'Real risk of serious harm' });
    await bar.getByText(/Convention against Torture/).waitFor();
    await bar.getByText(/^Real risk of serious harm: Yes/).waitFor();
    await checkStep(page, 'bar-outcome');

    await show(page, `/returns/${caseRef}/review`);
    const reported = page.getByRole('region', { name: textOf('case-page:reported.title') });
    for (const name of [/^Debt bondage/, /^Risk of reprisals/]) await safeguardLine(reported, name).waitFor();
    await openSafeguard(page, /^Non-refoulement/);
    await page
      .getByText(/refuse the return and refer the person for protection/i)
      .first()
      .waitFor();
    await page.getByRole('heading', { name: textOf('risk-review:conclusion.real-risk') }).waitFor();
    await checkStep(page, 'bar-review');

    await openTab(page, 'history');
    await page.getByText(textOf('case-page:answers-updated')).first().click();
    await page.getByText(textOf('facts:ask.familyInvolved')).waitFor();
    expect(await page.getByText('Family involved in the trafficking', { exact: true }).count()).toBe(0);
    await checkStep(page, 'bar-history');

    await openTab(page, 'overview');
    await page.getByRole('alert').getByText(PROHIBITED).waitFor();
    await page.getByText(textOf('case-page:open.assessment-adverse')).waitFor();
    await page.getByText(textOf('case-page:safety.because.real-risk')).waitFor();
    expect(await page.getByText(textOf('case-page:todo.title')).count()).toBe(0);
    await page.getByRole('button', { name: textOf('case:other.title') }).click();
    await checkStep(page, 'bar-overview');

    const phone = await consoles.at('omar.officer', `/returns/${caseRef}`, { language: 'ar', width: 360 });
    await nextStep(phone).getByText(textOf('case-page:go.refuse', 'ar')).waitFor();
    await checkStep(phone, 'bar-overview-ar');
    await nextStep(phone).click();
    await phone.getByRole('button', { name: textOf('case-page:go.refuse', 'ar') }).waitFor();
    await checkStep(phone, 'bar-outcome-ar');

    const hands = keyboardOf(page);
    await hands.press(textOf('case-page:go.refuse'));
    await hands.write(textOf('case:decision.reasons'), 'The assessment found a real risk of serious harm to her and her child.');
    await hands.press(textOf('case-page:go.refuse'));
    await page.getByText(textOf('outcome:progress.referred')).waitFor();
    await checkStep(page, 'bar-refused');
    // The person is already identified.
    expect(await page.getByRole('link', { name: textOf('case-page:referral.refer') }).count()).toBe(0);
    expect((await caseOf(system, caseRef)).body.state).toBe('refused');
    await until(async () => (await system.get('sara.senior', `/api/alerts?code=AL-65&caseRef=${caseRef}`)).body.items.length > 0);
  });

  test('a senior officer gets from the first page to this year’s refusals and their grounds', async () => {
    const { consoles } = scene();
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system, { facts: { threatsReceived: 'yes' } }));
    const refusal = { outcome: 'refuse', reasons: 'The threats make a return unsafe.', referForProtection: true };
    expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, refusal, 1)).status).toBeLessThan(300);
    const page = await consoles.signIn('selim.senior');
    const row = page.getByRole('link', { name: caseNumberOf(caseRef) });
    const checkBothWidths = async (step: string) => {
      await checkStep(page, step);
      await page.setViewportSize({ width: 360, height: 800 });
      await checkStep(page, `${step}-360`);
      await page.setViewportSize({ width: 1_200, height: 800 });
    };
    const waiting = page.getByRole('link', { name: /^Refused, .* [1-9]\d*$/ });
    await waiting.waitFor();
    await checkBothWidths('overview');
    await waiting.click();
    await row.waitFor();
    await page.goBack();

    await page.getByRole('link', { name: textOf('dashboard:overview.report') }).click();
    // The browser's year can differ from the services' year.
    await page.getByLabel(textOf('statistics:plans.from')).fill('2000-01-01');
    await page.getByLabel(textOf('statistics:plans.to')).fill('2099-12-31');
    await page.getByRole('link', { name: /^Refused: [1-9]/ }).waitFor();
    await checkBothWidths('decisions');
    await page.getByRole('link', { name: /^[^:]*threat[^:]*: [1-9]/i }).click();
    await row.waitFor();
    await checkStep(page, 'decisions-cases');
    await page.context().close();
  });

  test('after the refusal, an unidentified person is also referred for identification, and the return stays refused', async () => {
    const { consoles } = scene();
    const { system } = consoles;
    const caseRef = await motherAndChild(system, 'not-started');
    const officer = await recordsRealRisk(consoles, caseRef);
    const { page } = officer;
    await officer.type('case:decision.reasons', 'The assessment found a real risk of serious harm.');
    await officer.submit('refusal', 'case-page:go.refuse');
    await officer.click(page.getByRole('link', { name: textOf('case-page:referral.refer') }));
    await pick(officer, 'referral-form:age-group', 'adult');
    await pick(officer, 'referral-form:consent', 'given');
    await sendReferral(officer);
    await officer.click(page.getByRole('link', { name: textOf('matches:back') }));
    await page.getByText('The person was referred for protection.').waitFor();
    expect((await caseOf(system, caseRef)).body).toMatchObject({ state: 'refused', halts: ['referral'] });
  });

  test('a pending asylum claim says what is awaited, and offers no refusal as the next step', async () => {
    const { consoles } = scene();
    const caseRef = await registerCase(consoles.system, baselineCase(consoles.system, { facts: { asylumStatus: 'pending' } }));
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await page.getByRole('alert').getByText('This return is on hold pending the outcome of the asylum procedure').waitFor();
    await checkStep(page, 'bar-pending-overview');
    await page.getByRole('link', { name: textOf('case-page:go.outcome') }).click();
    await page
      .getByRole('region', { name: 'Awaited: the outcome of the asylum procedure' })
      .getByText(/Refugee/)
      .first()
      .waitFor();
    expect(await page.getByText(textOf('case-page:go.refuse')).count()).toBe(0);
    await checkStep(page, 'bar-pending-outcome');
  });

  test('if the region of recruitment is unknown, the main button opens the last task', async () => {
    const { consoles } = scene();
    const facts = { traffickingPlaces: [{ country: 'AL', stage: 'recruitment' }] };
    const caseRef = await registerCase(consoles.system, baselineCase(consoles.system, { facts, without: ['EV-06'] }));
    expect((await waitForState(consoles.system, caseRef, 'blocked')).turn).toMatchObject({ whose: 'analyst', codes: ['SG-09', 'SG-34'] });
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await nextStep(page).getByText('Next task: Region of return').waitFor();
    await checkStep(page, 'last-task');
  });
}
