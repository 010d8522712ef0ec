import { until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, inState, registered, somebody } from '../../e2e/cases.js';
import type { Mesh } from '../../e2e/mesh.js';
import { show } from '../browser.js';
import { nextStep, openTab } from '../case-tabs.js';
import { Caseworker } from '../caseworker.js';
import { keyboardOf, saying } from '../hands.js';
import { checkStep } from '../looking.js';
import { pick, sendReferral } from '../referrer.js';
import type { Scene } from './support.js';

const PROHIBITED = 'This return is prohibited: real risk of serious harm';
const TO_NIGERIA = { destinationCountry: 'NG', destinationRegion: 'NG-ED', nationalities: ['NG'], languages: ['en'] };

/** A mother and her child, registered for a forced return to Nigeria. Nothing is assessed yet. */
export async function motherAndChild(mesh: Mesh, identificationStatus = 'confirmed'): Promise<string> {
  const caseRef = await registered(mesh, {
    facts: { ...TO_NIGERIA, returnBasis: 'forced', gender: 'feminine', identificationStatus },
    persons: [
      { role: 'principal', ageBand: '21-29', identity: somebody() },
      { role: 'accompanying', relation: 'child', ageBand: '0-11', identity: somebody('2021-03-04') },
    ],
    travelWindow: { earliest: dayFrom(mesh, 21), latest: dayFrom(mesh, 23) },
  });
  await inState(mesh, caseRef, 'blocked');
  return caseRef;
}

/** Fills in the risk assessment with threats, a debt and a real risk of serious harm, and follows to the outcome page. */
export async function recordsRealRisk(consoles: Scene['consoles'], caseRef: string, isChecked = false): Promise<Caseworker> {
  const officer = new Caseworker(consoles.mesh, await consoles.at('olga.officer', `/returns/${caseRef}/tasks/risk`));
  const { page } = officer;
  for (const fact of ['threatsReceived', 'debtOutstanding']) await officer.click(page.getByLabel(saying(`facts:${fact}`)));
  await officer.click(page.getByLabel(saying('tasks:checklist.no-others')));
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
  await page.getByRole('heading', { level: 1, name: saying('outcome:title.prohibited') }).waitFor();
  return officer;
}

export function barredReturnJourneys(scene: () => Scene): void {
  test('a real risk of serious harm prohibits the return, and the main button refuses it and refers for protection', async () => {
    const { consoles } = scene();
    const { mesh } = consoles;
    const caseRef = await motherAndChild(mesh);
    const { page } = await recordsRealRisk(consoles, caseRef, true);
    const bar = page.getByRole('region', { name: 'Real risk of serious harm' });
    await bar.getByText(/Convention against Torture/).waitFor();
    await bar.getByText(/^Real risk of serious harm: Yes/).waitFor();
    await checkStep(page, 'bar-outcome');

    await show(page, `/returns/${caseRef}/review`);
    const reported = page.getByRole('region', { name: saying('case-page:reported.title') });
    for (const name of [/^Debt bondage/, /^Risk of reprisals/]) await reported.getByRole('button', { name }).waitFor();
    await page.getByRole('button', { name: /^Non-refoulement/ }).click();
    await page
      .getByText(/refuse the return and refer the person for protection/i)
      .first()
      .waitFor();
    const [row, title] = [reported.getByRole('button').first(), reported.getByText('Debt bondage').first()];
    expect((await title.boundingBox())!.x - (await row.boundingBox())!.x).toBeGreaterThan(8);
    await checkStep(page, 'bar-review');

    await openTab(page, 'history');
    await page.getByText(saying('case-page:answers-updated')).first().click();
    await page.getByText(saying('facts:ask.familyInvolved')).waitFor();
    expect(await page.getByText('Family involved in the trafficking', { exact: true }).count()).toBe(0);
    await checkStep(page, 'bar-history');

    await openTab(page, 'overview');
    await page.getByRole('alert').getByText(PROHIBITED).waitFor();
    await page.getByText(saying('case-page:open.assessment-adverse')).waitFor();
    expect(await page.getByText(saying('case-page:missing.title')).count()).toBe(0);
    await page.getByRole('button', { name: saying('case:other.title') }).click();
    await checkStep(page, 'bar-overview');

    const phone = await consoles.at('omar.officer', `/returns/${caseRef}`, { language: 'ar', width: 360 });
    await nextStep(phone).getByText(saying('case-page:go.refuse', 'ar')).waitFor();
    await checkStep(phone, 'bar-overview-ar');
    await nextStep(phone).click();
    await phone.getByRole('button', { name: saying('case-page:go.refuse', 'ar') }).waitFor();
    await checkStep(phone, 'bar-outcome-ar');

    const hands = keyboardOf(page);
    await hands.press(saying('case-page:go.refuse'));
    await hands.write(saying('case:decision.reasons'), 'The assessment found a real risk of serious harm to her and her child.');
    await hands.press(saying('case-page:go.refuse'));
    await page.getByText(saying('outcome:refused.referred')).waitFor();
    await checkStep(page, 'bar-refused');
    // She is identified already.
    expect(await page.getByRole('link', { name: saying('case-page:referral.refer') }).count()).toBe(0);
    expect((await caseOf(mesh, caseRef)).body.state).toBe('refused');
    await until(async () => (await mesh.get('sara.senior', `/api/alerts?code=AL-65&caseRef=${caseRef}`)).body.items.length > 0);
  }, 180_000);

  test('after the refusal, a person who is not identified is also referred for identification, and the refusal stands', async () => {
    const { consoles } = scene();
    const { mesh } = consoles;
    const caseRef = await motherAndChild(mesh, 'not-started');
    const officer = await recordsRealRisk(consoles, caseRef);
    const { page } = officer;
    await officer.type('case:decision.reasons', 'The assessment found a real risk of serious harm.');
    await officer.submit('refusal', 'case-page:go.refuse');
    await officer.click(page.getByRole('link', { name: saying('case-page:referral.refer') }));
    await pick(officer, 'referral-form:age-group', 'adult');
    await pick(officer, 'referral-form:consent', 'given');
    await sendReferral(officer);
    await officer.click(page.getByRole('link', { name: saying('matches:back') }));
    await page.getByText('The person was referred for protection.').waitFor();
    expect((await caseOf(mesh, caseRef)).body).toMatchObject({ state: 'refused', halts: ['referral'] });
  }, 120_000);

  test('a pending asylum claim says what is awaited, and offers no refusal as the next step', async () => {
    const { consoles } = scene();
    const caseRef = await registered(consoles.mesh, baselineCase(consoles.mesh, { facts: { asylumStatus: 'pending' } }));
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await page.getByRole('alert').getByText('This return must wait for the outcome of the asylum procedure').waitFor();
    await checkStep(page, 'bar-pending-overview');
    await page.getByRole('link', { name: saying('case-page:go.outcome') }).click();
    await page
      .getByRole('region', { name: 'Awaited: the outcome of the asylum procedure' })
      .getByText(/Refugee/)
      .first()
      .waitFor();
    expect(await page.getByText(saying('case-page:go.refuse')).count()).toBe(0);
    await checkStep(page, 'bar-pending-outcome');
  });

  test('with the region of recruitment unknown, the main button opens the last task', async () => {
    const { consoles } = scene();
    const facts = { traffickingPlaces: [{ country: 'AL', stage: 'recruitment' }] };
    const caseRef = await registered(consoles.mesh, baselineCase(consoles.mesh, { facts, without: ['EV-06'] }));
    expect((await inState(consoles.mesh, caseRef, 'blocked')).turn).toMatchObject({ whose: 'analyst', codes: ['SG-09', 'SG-34'] });
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await nextStep(page).getByText('Next task: Region of return').waitFor();
    await checkStep(page, 'last-task');
  });
}
