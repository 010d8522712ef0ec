import type { Page } from 'playwright-core';
import { until } from '@safeguard/testing';
import { caseOf, dayFrom, flightToTirana, waitForState, createReadyForcedCase } from '../e2e/cases.js';
import { ConsoleInBrowser, storedDataOf, show } from './browser.js';
import { checkAtGate, printGateSheet } from './gate-steps.js';
import { textOf } from './interactions.js';
import { checkStep } from './page-checks.js';
import { postOrThrow } from './officer-steps.js';
import { askForUrgentHelp, oldPhone, printCard } from './person-card.js';

const PHONE = { width: 360 };
const NOTE = 'Still in handcuffs after the stop.';
const ADVICE = 'Remove restraints as soon as a return is stopped.';

// This scenario advances the clock by weeks, so it cannot share the system of the role journeys.
let consoles: ConsoleInBrowser;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start();
});
afterAll(() => consoles.stop());
afterEach(() => expect(consoles.takePageErrors()).toEqual([]));

const press = (page: Page, key: string) => page.getByRole('button', { name: textOf(key) }).click();
const field = (page: Page, key: string) => page.getByLabel(textOf(key));
const section = (page: Page, key: string) => page.getByRole('region', { name: textOf(key) });

async function approvedAndBooked(day: string): Promise<string> {
  const { system } = consoles;
  const caseRef = await createReadyForcedCase(system);
  const path = `/api/returns/${caseRef}`;
  await postOrThrow(system, 'olga.officer', `${path}/decision`, { outcome: 'approve', reasons: 'Every safeguard is satisfied.' }, 1);
  await waitForState(system, caseRef, 'approved');
  await postOrThrow(
    system,
    'olga.officer',
    `${path}/notified`,
    { told: ['person'], language: 'sq', understood: true, copyHandedOver: true },
    1,
  );
  await postOrThrow(system, 'olga.officer', '/api/journeys', { legs: [flightToTirana(day, 10)], returns: [caseRef] });
  return caseRef;
}

/** Opens a mission after checking the case summary and the booking alert. Returns the mission's path. */
async function planMission(caseRef: string): Promise<string> {
  const page = await consoles.at('mona.monitor', `/returns/${caseRef}`);
  const summary = section(page, 'oversight:summary');
  await summary.getByText('VIE').waitFor();
  expect(await summary.innerText()).toMatch(/Forced return[^]*21-29[^]*Female[^]*Approved/);
  await checkStep(page, 'case-summary');
  await show(page, '/alerts');
  await page.getByRole('button', { name: textOf('alerts:show.activity') }).click();
  await page.getByText(textOf('alert-titles:alert.AL-61')).first().waitFor();
  await page
    .getByRole('navigation')
    .getByRole('link', { name: textOf('missions:menu') })
    .click();
  await section(page, 'missions:coming').getByText('Forced').last().waitFor();
  await checkStep(page, 'coming-journeys');
  await press(page, 'missions:open');
  await page.waitForURL(/missions\/./);
  await page.getByText(/Departure from .VIE. with .XX 123/).waitFor();
  await page.getByText(/10:00 .?\(Europe\/Vienna\)/).waitFor();
  return new URL(page.url()).pathname;
}

async function reachMorningOfTravel(caseRef: string, day: string): Promise<void> {
  const { system } = consoles;
  await consoles.closeAllPages();
  await system.advance({ minutes: (Date.parse(`${day}T06:00:00Z`) - system.clock.now().getTime()) / 60_000 });
  const { revision } = await waitForState(system, caseRef, 'approved');
  for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
    await postOrThrow(system, 'olga.officer', `/api/returns/${caseRef}/rechecks`, { kind, outcome: 'holds' }, revision);
}

async function observeOffline(page: Page, day: string): Promise<void> {
  await field(page, 'monitoring:observations.phase').selectOption('waiting');
  await field(page, 'monitoring:observations.topic').selectOption('restraint');
  await field(page, 'monitoring:observations.restraintKind').selectOption('handcuffs');
  await field(page, 'monitoring:observations.restraintFrom').fill(`${day}T05:10`);
  await field(page, 'monitoring:observations.restraintUntil').fill(`${day}T05:55`);
  await field(page, 'monitoring:finding.serious').check();
  await field(page, 'monitoring:observations.note').fill(NOTE);
  await press(page, 'missions:observe.save');
  await page.getByText(textOf('missions:unsent')).waitFor();
  // The device's clock is in UTC, and the times were typed as at the airport.
  await page.getByText(/05:10 .?\(Europe\/Vienna\).*05:55 .?\(Europe\/Vienna\)/).waitFor();
  await page.getByRole('button', { name: textOf('case:stop.do') }).waitFor();
  expect(await storedDataOf(page)).not.toContain('handcuffs');
  await checkStep(page, 'observation-unsent');
}

/** Lifts each stop with its own reasons, which the monitor and the reconfirming officer then read. */
async function liftStops(caseRef: string): Promise<void> {
  const path = `/returns/${caseRef}`;
  await postOrThrow(consoles.system, 'mona.monitor', `/api${path}/stop`, { reasons: 'She asks for asylum.' });
  const monitor = await consoles.at('mona.monitor', path);
  await section(monitor, 'case:stop.end-title').getByText('She asks for asylum.').waitFor();
  const page = await consoles.at('sara.senior', path);
  await section(page, 'monitoring:observations').getByText(NOTE).waitFor();
  await press(page, 'case:stop.end');
  await field(page, 'case:stop.end-why').first().fill('We spoke to her with an interpreter.');
  await field(page, 'case:stop.end-why').last().fill('Her lawyer confirms that she makes no claim.');
  await checkStep(page, 'lifting-stops');
  await press(page, 'case:stop.end');
  await section(monitor, 'case:stop.lifted-title').getByText('makes no claim').waitFor();
  await show(page, `${path}/check`);
  await section(page, 'monitoring:observations').getByText(NOTE).waitFor();
  expect(await section(page, 'case:stop.lifted-title').innerText()).toMatch(/card[^]*interpreter[^]*asks for asylum[^]*makes no claim/);
  await checkStep(page, 'reconfirming-after-stops');
}

async function issueReport(page: Page): Promise<void> {
  await press(page, 'missions:recommend');
  await field(page, 'monitoring:recommendations.text').fill(ADVICE);
  await press(page, 'missions:recommend');
  await section(page, 'missions:report.draft').getByText(ADVICE).waitFor();
  await field(page, 'missions:summary').fill('The return was stopped at the gate.');
  await field(page, 'missions:issue').check();
  await press(page, 'app:form.save');
  await page.getByText(textOf('missions:issued')).waitFor();
}

async function answerRecommendation(): Promise<void> {
  const page = await consoles.at('sara.senior', '/overview');
  await page.getByText(textOf('dashboard:overview.recommendations')).click();
  await page.getByRole('link', { name: textOf('missions:report') }).click();
  const report = section(page, 'missions:report');
  await report.getByText(NOTE).waitFor();
  expect(await report.innerText()).toMatch(
    /Handover\s+Not observed[^]*45 min[^]*Gate check: go[^]*Gate check: stop[^]*Someone with the person’s card[^]*stopped at the gate/,
  );
  await press(page, 'missions:answer');
  await field(page, 'monitoring:recommendation.accepted').check();
  await field(page, 'monitoring:recommendations.reasons').fill('The restraint was no longer needed.');
  await field(page, 'monitoring:recommendations.action').fill('Change the escorts’ instructions.');
  await field(page, 'monitoring:recommendations.action-due').fill(dayFrom(consoles.system, 60));
  await press(page, 'app:form.save');
  await page.getByRole('button', { name: textOf('missions:answer.again') }).waitFor();
  await checkStep(page, 'report');
}

test('a monitored removal is stopped at the gate, reported and answered', async () => {
  const { system } = consoles;
  const day = dayFrom(system, 22);
  const caseRef = await approvedAndBooked(day);
  const mission = await planMission(caseRef);
  await reachMorningOfTravel(caseRef, day);

  const monitor = await consoles.at('mona.monitor', '/nowhere', PHONE);
  await monitor.clock.setSystemTime(system.clock.now());
  await show(monitor, mission);
  await field(monitor, 'monitoring:observations.phase').waitFor();
  await monitor.context().setOffline(true);

  const card = await printCard(consoles, caseRef);
  const gate = await printGateSheet(consoles, caseRef);
  const escort = await consoles.visit(gate, PHONE);
  expect(await checkAtGate(escort, gate)).toBe('GO');
  expect(await askForUrgentHelp(await oldPhone(consoles), card)).toContain('Received');
  expect(await checkAtGate(escort, gate)).toBe('STOP');
  expect((await caseOf(system, caseRef)).body.state).toBe('suspended');

  await observeOffline(monitor, day);
  expect((await system.get('sara.senior', `/api${mission}`)).status).toBe(404);
  await monitor.context().setOffline(false);
  await section(monitor, 'missions:report.draft').getByText(NOTE).waitFor();
  await monitor.getByText(textOf('missions:unsent')).waitFor({ state: 'detached' });
  await until(async () => JSON.stringify((await system.get('sara.senior', '/api/alerts')).body).includes('AL-62'));

  await issueReport(monitor);
  await answerRecommendation();
  await show(monitor, '/recommendations');
  await monitor.getByText('Change the escorts’ instructions.').waitFor();
  await checkStep(monitor, 'recommendations');
  await liftStops(caseRef);
});
