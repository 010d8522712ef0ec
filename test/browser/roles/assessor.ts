import type { Locator, Page } from 'playwright-core';
import { until } from '@safeguard/testing';
import { caseOf, dayFrom } from '../../e2e/cases.js';
import type { TestSystem } from '../../e2e/test-system.js';
import { accessibilityViolations, inputStored, show, storedDataOf } from '../browser.js';
import { Caseworker, registerReturn } from '../caseworker.js';
import { textOf } from '../interactions.js';
import type { Scene } from './support.js';

const ON_DEBT = 'Traffickers demand the unpaid debt from relatives, and debt bondage often continues after a return.';
const ON_POLICE = 'The police run a hotline in Tbilisi, but rarely investigate threats against returned victims.';
const HISTORY = 'An agency promised work in a hotel, and took the passport on arrival.';
const FEARS = 'The recruiter will demand the debt.';
const WISHES = 'To live with a sister, and to send the daughter to school.';
const MEASURE = 'Mother and daughter keep their address from the recruiter.';

async function addReport(system: TestSystem, publishedOn: string, replaces?: string): Promise<string> {
  const report = {
    country: 'GE',
    publisher: 'Invented Institute',
    title: 'Trafficking in Georgia',
    publishedOn,
    ...(replaces && { replaces }),
  };
  const html = `<!doctype html><html><body><h1>Edition of ${publishedOn}</h1><h2>Debt</h2><p>${ON_DEBT}</p><h2>Policing</h2><p>${ON_POLICE}</p></body></html>`;
  const { status, body } = await system.upload(
    'ana.analyst',
    `/api/country-reports?${String(new URLSearchParams(report))}`,
    'text/html',
    html,
  );
  expect(status).toBe(201);
  return body.reportId;
}

const fieldOf = (page: Page, field: string): Locator => page.getByLabel(textOf(`assessment:field.${field}`));
const button = (scope: Page | Locator, key: string): Locator => scope.getByRole('button', { name: textOf(key) });
const hasStatus = (page: Page, status: string): Promise<void> => page.getByText(textOf(`assessment:status.${status}`)).waitFor();

export function assessmentJourney(scene: () => Scene): void {
  test('a mother with a debt gets a signed assessment and a safety plan, and no text is lost with the connection or the session', async () => {
    const { consoles } = scene();
    const { system } = consoles;
    const reportId = await addReport(system, dayFrom(system, -1_000));
    const officer = new Caseworker(system, await consoles.at('olga.officer', '/returns'));
    const mother = { given: 'Tamar', family: 'Inventeli', birthDate: '1993-06-14', gender: 'feminine' };
    const caseRef = await registerReturn(officer, mother, { ...mother, given: 'Mariam', birthDate: dayFrom(system, -7 * 366) });
    const at = `/api/returns/${caseRef}`;
    const draftOfAccount = async () =>
      (await system.get('aron.assessor', `${at}/assessment`)).body.draft.parts.find(({ partId }) => partId === 'account');

    await show(officer.page, `/returns/${caseRef}/tasks/risk`);
    await button(officer.page, 'assessment:task.invite').click();
    await officer.type('representatives:organisation', 'victim-support');
    await officer.type('representatives:email', 'assessor@support.example');
    await button(officer.page, 'representatives:send').click();
    await officer.page.getByText(textOf('representatives:sent')).waitFor();
    // The invitation's link has its own test, so an assessor who already has an account writes here.
    await system.send('olga.officer', 'post', `${at}/access`, { userId: `${system.signInIssuer}|asha.assessor`, role: 'assessor' });

    const assessor = new Caseworker(system, await consoles.at('asha.assessor'));
    const { page } = assessor;
    await page.locator(`main a[href="/returns/${caseRef}"]`).first().click();
    await fieldOf(page, 'interviewedOn').fill(dayFrom(system, 0));
    await fieldOf(page, 'language').fill('Georgian');
    await fieldOf(page, 'history').fill(HISTORY);
    const next = (): Promise<void> => button(page, 'assessment:continue').click();
    const menu = page.getByRole('navigation', { name: textOf('assessment:steps') });
    await next();
    await page.getByLabel(textOf('facts:debtOutstanding')).first().check();
    await menu.locator('[value="risk-debtOutstanding"]').waitFor();
    expect((await caseOf(system, caseRef)).body.facts.debtOutstanding).toBe('yes');
    await hasStatus(page, 'saved');

    // While the connection is lost, a colleague writes in the same field.
    await menu.locator('[value=account]').click();
    await page.context().setOffline(true);
    await fieldOf(page, 'fears').fill(FEARS);
    await hasStatus(page, 'waiting');
    const { version, text } = await draftOfAccount();
    const theirs = { version, text: { ...text, interpreter: 'None', fears: 'Losing the daughter.' }, citations: [] };
    expect((await system.send('aron.assessor', 'put', `${at}/assessment/parts/account`, theirs)).status).toBe(200);
    await page.context().setOffline(false);
    await page.getByRole('alert').getByText('Losing the daughter.').waitFor();
    expect((await draftOfAccount()).text).toEqual(theirs.text);
    await button(page, 'assessment:conflict.both').click();
    await hasStatus(page, 'saved');

    // The session ends, and the page is closed before the assessor signs in again.
    await page.context().clearCookies();
    await fieldOf(page, 'wishes').fill(WISHES);
    await page.getByText(textOf('app:session.ended')).waitFor();
    await inputStored(page);
    expect(await storedDataOf(page)).not.toMatch(new RegExp(`sister|${caseRef}`));
    await page.goto(`${system.address}/auth/sign-in?return_to=/returns`);
    const account = page.locator('[value="asha.assessor"]');
    if (!(await account.isVisible())) await page.locator('summary').click();
    await account.click();
    await until(async () => (await draftOfAccount()).text.wishes === WISHES);
    await page.locator(`main a[href="/returns/${caseRef}"]`).first().click();

    // The editor resumes at the first step that is not complete.
    await assessor.click(page.getByLabel(textOf('tasks:checklist.no-others')));
    await assessor.noneOfThese();
    await assessor.answer({ networkAtDestination: 'yes', witnessProtection: 'not-needed', stateProtection: 'yes' });
    await next();
    await fieldOf(page, 'reported').fill('The person says that 4,000 euros are still claimed.');
    await page.getByLabel(textOf('assessment:choice.accepted')).check();
    await fieldOf(page, 'reasons').fill('The account is detailed, and matches the messages on the phone.');
    await fieldOf(page, 'onReturn').fill('The recruiter may press the family for the money.');
    const cite = (quotation: string): Promise<void> =>
      page
        .getByRole('listitem')
        .filter({ hasText: quotation })
        .getByRole('button', { name: /^Cite:/ })
        .first()
        .click();
    await cite(ON_DEBT);
    await page
      .getByRole('list', { name: textOf('assessment:citations') })
      .getByText(textOf('information:old'))
      .waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await next();
    const sources = page.getByRole('region', { name: textOf('assessment:sources') });
    await sources.getByRole('searchbox').fill('Do the police investigate threats?');
    await sources.getByRole('searchbox').press('Enter');
    await sources.getByText(textOf('information:found')).waitFor();
    await cite(ON_POLICE);
    await fieldOf(page, 'protection-reasons').fill('The hotline works in the capital, where the family will live.');
    await next();
    await page.getByRole('heading', { name: textOf('assessment:part.child') }).waitFor();
    await fieldOf(page, 'risks').fill('The recruiter does not know of the daughter.');
    await fieldOf(page, 'cutting').fill('The community does not practise it.');
    await next();
    await page.getByLabel(textOf('assessment:choice.no')).check();
    await next();
    await page.getByLabel(textOf('assessment:sign.declaration')).check();
    await button(page, 'assessment:sign').click();
    await page.getByText(textOf('assessment:sign.incomplete')).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await button(page, 'assessment:field.conclusion-reasons').click();
    await page.keyboard.insertText('With a safety plan, the debt alone is no real risk.');
    await next();
    await button(page, 'assessment:sign').click();
    await page.getByText(textOf('assessment:sign.done')).waitFor();
    const { signed } = (await system.get('olga.officer', `${at}/assessment`)).body;
    expect(signed.parts[0].text).toMatchObject({
      history: HISTORY,
      interpreter: 'None',
      fears: `Losing the daughter.\n\n${FEARS}`,
      wishes: WISHES,
    });
    expect(signed.parts.flatMap(({ citations }) => citations.map(({ quotation }) => quotation))).toEqual([ON_DEBT, ON_POLICE]);

    await show(officer.page, `/returns/${caseRef}/tasks/safety-plan`);
    await officer.type('safety-plan:measure', MEASURE);
    await inputStored(officer.page);
    await officer.page.reload();
    expect(await officer.page.getByLabel(textOf('safety-plan:measure')).inputValue()).toBe(MEASURE);
    for (const choice of ['terms:who.person', 'safety-plan:due.arrival', 'facts:value.yes', 'safety-plan:outcome.favourable'])
      await officer.page
        .getByRole('radio', { name: textOf(choice) })
        .first()
        .check();
    await button(officer.page, 'safety-plan:save').click();
    await officer.page.waitForURL((url) => !url.pathname.endsWith('safety-plan'));

    await addReport(system, dayFrom(system, -1), reportId);
    await show(officer.page, `/returns/${caseRef}`);
    await officer.page.getByText(HISTORY).waitFor();
    await officer.page.getByText(textOf('case-page:basis.folded')).waitFor();
    await show(officer.page, `/returns/${caseRef}/review`);
    await officer.page
      .getByRole('region', { name: textOf('facts:individual') })
      .getByText(textOf('rules:RF-08'))
      .waitFor();
    const findings = officer.page.getByRole('region', { name: textOf('risk-review:findings') });
    await findings.locator('summary').first().click();
    for (const shown of [ON_DEBT, MEASURE]) await findings.getByText(shown).waitFor();
    await officer.page.locator('[aria-labelledby=conclusion]').getByText(textOf('assessment:outdated')).waitFor();
    expect(await accessibilityViolations(officer.page)).toEqual([]);
    await show(officer.page, `/returns/${caseRef}/check`);
    const conclusion = officer.page.getByRole('region', { name: textOf('assessment:conclusion') });
    await conclusion.getByText('the debt alone is no real risk').waitFor();
    await officer.page.getByText(MEASURE).waitFor();

    const monitor = await consoles.at('mona.monitor', `/returns/${caseRef}/review`);
    await monitor.locator('summary').getByText(textOf('facts:debtOutstanding')).click();
    await monitor.getByText('Invented Institute').first().waitFor();
    expect(await monitor.getByRole('main').textContent()).not.toMatch(/(The|from the) recruiter|unpaid debt/);
    for (const tab of ['documents', 'review']) await show(page, `/returns/${caseRef}/${tab}`);
    await page
      .getByRole('region', { name: textOf('facts:individual') })
      .getByText(textOf('rules:RF-08'))
      .waitFor();
  });
}
