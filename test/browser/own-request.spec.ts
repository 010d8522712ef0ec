import { readFileSync } from 'node:fs';
import { CasesLoader } from '../../apps/demonstration/src/cases.loader.js';
import { INVENTED_CASES } from '../../apps/demonstration/src/invented-cases.js';
import { PublicApi } from '../../apps/demonstration/src/public-api.client.js';
import { alertsToAcknowledge, caseOf, dayFrom, waitForState } from '../e2e/cases.js';
import { ConsoleInBrowser } from './browser.js';
import { nextStep, openTab } from './case-tabs.js';
import type { Caseworker } from './caseworker.js';
import { textOf } from './interactions.js';
import { OwnRequestJourney, tick } from './own-request-steps.js';

const PHYSICIAN = 'ada@practice.example';
const HOUSING = ['SV-03', 'SV-04'];

// These journeys move the clock, so they cannot share the system of the role journeys.
let consoles: ConsoleInBrowser;
let journey: OwnRequestJourney;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start({ NOTIFICATION_PUBLIC_URL: 'https://safeguard.example.org' });
});
afterAll(() => consoles.stop());
afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
// Each journey starts in the morning, whenever the test runs.
beforeEach(() => {
  journey = new OwnRequestJourney(consoles);
  return journey.advanceTo(1, '08:00');
});

async function registeredOrganisation(name: string): Promise<string> {
  const email = `desk@${name.toLowerCase()}.example`;
  const { status } = await consoles.system.send('sara.senior', 'post', '/api/counselling-organisations', { name, email, language: 'en' });
  expect(status).toBe(201);
  return email;
}

const view = async () => (await caseOf(consoles.system, journey.caseRef)).body;
const issuers = async (): Promise<string[]> => [...new Set<string>((await view()).evidence.map(({ issuerRole }) => issuerRole))].sort();
const tasks = async () => (await consoles.system.get('olga.officer', `/api/returns/${journey.caseRef}/tasks`)).body.items;

test('an EU citizen leaves on the third day, after at most 25 actions by the officer and 60 by everybody until the approval', async () => {
  const counselling = await registeredOrganisation('Compass');
  const thirdDay = dayFrom(consoles.system, 2);
  const officer = await journey.signIn('olga.officer', '/returns');
  const person = { given: 'Ilinca', family: 'Inventescu', birthDate: '1998-08-17', gender: 'feminine' };
  await journey.register(officer, person, { country: 'Romania', language: 'Romanian', region: 'RO-IS' }, counselling);
  expect(await journey.interview(counselling)).toHaveLength(1);
  const services = await journey.confirmSupport('carla.coordinator');
  expect(services.filter((code) => HOUSING.includes(code))).toEqual([]);
  await journey.openCase(officer);
  await journey.approve(officer, 'case:decision.officer-alone');
  expect(officer.actions).toBeLessThanOrEqual(25);
  expect(journey.actions).toBeLessThanOrEqual(60);

  await journey.book(officer, 'Iasi');
  await journey.depart();
  expect([dayFrom(consoles.system, 0), (await view()).procedure]).toEqual([thirdDay, 'own-request']);
  expect(await issuers()).toEqual(['counsellor', 'officer', 'person']);
  expect(await alertsToAcknowledge(consoles.system, journey.caseRef)).toEqual([]);
});

async function reportRisks(counsellor: Caseworker): Promise<void> {
  const risks = { debtOutstanding: 'yes', traffickersAtDestination: 'unknown', traffickersCanLocate: 'unknown' };
  for (const [name, value] of Object.entries({ ...risks, seriousIllness: 'yes', treatmentOngoing: 'yes', 'CN-13': 'yes' }))
    await tick(counsellor, name, value);
  for (const risk of Object.keys(risks))
    await counsellor.enter(counsellor.page.locator(`[name="measure.${risk}"]`), 'He changes his number, and the partner calls him weekly.');
}

async function askPartnerAndPhysician(officer: Caseworker): Promise<void> {
  const { page, system } = officer;
  await journey.openCase(officer);
  await officer.click(nextStep(page).and(page.locator('[href$="/local-answer"]')));
  await page.getByRole('region', { name: textOf('case-enquiries:preview') }).waitFor();
  await officer.submit('enquiry', 'case-enquiries:send');
  await page.getByText(textOf('case-enquiries:done.sent')).waitFor();
  await officer.click(page.locator('a[href$="/tasks"]').first());
  await officer.click(page.locator('main a[href$="/tasks/health"]').first());
  await officer.click(page.getByRole('button', { name: textOf('tasks:ask.physician') }));
  await officer.type('case:ask.email', PHYSICIAN);
  await officer.type('case:ask.due', dayFrom(system, 1));
  await officer.submit('physician', 'case:ask.send');
  await page.getByText(textOf('tasks:status.requested')).first().waitFor();
}

async function examine(): Promise<void> {
  const physician = await journey.openLink(PHYSICIAN);
  const { page, system } = physician;
  const findings = ['[value=seriousIllness]', '[value=treatmentOngoing]', '[name="answer.health"][value=no]', '[value=fit]'];
  for (const answer of [...findings, '[name="answer.treatmentAccessible"][value=yes]', '[name=independent]', '[name=truth]'])
    await physician.click(page.locator(answer));
  const signature = { date: dayFrom(system, 0), name: 'Ada Example', body: 'Harbour practice', register: 'MED 12' };
  for (const [name, text] of Object.entries(signature)) await physician.enter(page.locator(`input[name=${name}]`), text);
  await physician.click(page.locator('form[method=post] button'));
  await page.locator('form[method=post]').waitFor({ state: 'detached' });
}

async function answerOnProtection(): Promise<void> {
  const partner = await journey.signIn('celia.coordinator', '/requests');
  const { page } = partner;
  await partner.click(page.locator('a[href^="/enquiries/"]').first());
  await partner.click(page.getByLabel('The State would protect such a person in practice'));
  const answer = page.getByRole('textbox', { name: textOf('partner-enquiry:answer') });
  await partner.enter(answer, 'The anti-trafficking agency in Lagos protected three of our clients last year.');
  for (const basis of ['own-work', 'certain']) await partner.click(page.locator(`[value=${basis}]`));
  await partner.submit('answer', 'partner-enquiry:send');
  await page.getByText(textOf('partner-enquiry:sent')).waitFor();
  await page.context().close();
}

test('a debt, an illness and traffickers of unknown whereabouts add only a physician, the partner’s answer and a senior officer’s signature', async () => {
  const counselling = await registeredOrganisation('Lantern');
  const officer = await journey.signIn('olga.officer', '/returns');
  const person = { given: 'Chinedu', family: 'Madeupolu', birthDate: '1989-02-03', gender: 'masculine' };
  await journey.register(officer, person, { country: 'Nigeria', language: 'English', region: 'NG-LA' }, counselling);
  await journey.interview(counselling, reportRisks);
  await waitForState(consoles.system, journey.caseRef, 'blocked');
  const open = (await tasks()).filter(({ status }) => status !== 'done').map(({ id }) => id);
  expect(open).toEqual(['local-answer', 'health']);

  await askPartnerAndPhysician(officer);
  await examine();
  await answerOnProtection();
  expect(await journey.confirmSupport('celia.coordinator')).toEqual(expect.arrayContaining([...HOUSING, 'SV-06', 'SV-18']));
  const senior = await journey.signIn('sara.senior', '/returns');
  await senior.click(senior.page.locator(`main a[href="/returns/${journey.caseRef}"]`).first());
  await journey.approve(senior, 'case:decision.senior-alone');

  await journey.book(officer, 'Lagos');
  await journey.depart();
  expect((await view()).procedure).toBe('own-request');
  expect(await issuers()).toEqual(['counsellor', 'officer', 'partner', 'person', 'physician']);
});

/** Approves the demonstration's case that is ready for its signature, through the API. */
function approvedCase(): Promise<string> {
  const { system } = consoles;
  const { baseline } = JSON.parse(readFileSync('deploy/local/demo-cases.json', 'utf8'));
  const loader = new CasesLoader(new PublicApi(system.address, system.signInIssuer), baseline, () => system.clock.now());
  return loader.loadOne({ ...INVENTED_CASES.find(({ interview }) => interview === 'filed')!, goal: 'approved' }, 'THREAT-1');
}

test('a threat after the approval suspends it and opens the full procedure, which asks nothing twice', async () => {
  journey.caseRef = await approvedCase();
  const before = await view();
  const counsellor = await journey.signIn('konrad.counsellor', `/returns/${journey.caseRef}`);
  const form = counsellor.page;
  await counsellor.click(form.getByRole('link', { name: textOf('interview:again') }));
  await tick(counsellor, 'threatsReceived', 'yes');
  await counsellor.enter(form.locator('[name="measure.threatsReceived"]'), 'He stays in the shelter, and reports the call to the police.');
  await tick(counsellor, 'truth', 'yes');
  await counsellor.click(form.getByRole('button', { name: 'Sign and send' }));
  await form.getByText('These answers rule out the short procedure.').waitFor();

  const after = await waitForState(consoles.system, journey.caseRef, 'suspended');
  expect(after).toMatchObject({ procedure: 'full', procedureReasons: expect.arrayContaining(['threatsReceived']) });
  const officer = await journey.signIn('olga.officer', `/returns/${journey.caseRef}`);
  const { page } = officer;
  await page.getByText('Everything that was already entered is kept.').first().waitFor();
  await openTab(page, 'tasks');

  // The specialists' documents are still needed, but every earlier answer is on file and is filled in.
  const items = await tasks();
  const done = items.filter(({ status }) => status === 'done').map(({ id }) => id);
  expect(done).toEqual(expect.arrayContaining(['counselling', 'travel']));
  expect(items[0].id).toBe('risk');
  await page.getByText(textOf('tasks:note.renew-consent')).waitFor();
  const asked: string[] = items.flatMap(({ parts }) => parts.flatMap(({ questions }) => questions.flatMap(({ facts }) => facts)));
  expect(asked.filter((fact) => fact in before.facts && !(fact in after.facts))).toEqual([]);
  await officer.click(page.locator('main a[href$="/tasks/risk"]').last());
  await page.getByRole('checkbox', { name: textOf('facts:threatsReceived'), checked: true }).waitFor();
  const unanswered = page.getByRole('radiogroup').filter({ hasNot: page.locator(':checked') });
  // The interview asks about State protection only if there is a local risk.
  await unanswered.and(page.getByRole('radiogroup', { name: textOf('facts:ask.stateProtection') })).waitFor();
  expect(await unanswered.count()).toBe(1);
});
