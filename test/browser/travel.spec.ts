import type { Page } from 'playwright-core';
import { inFullRun, until } from '@safeguard/testing';
import { consentToHandover, baselineCase, caseOf, dayFrom, waitForState, createReadyCase, registerCase, requestFor } from '../e2e/cases.js';
import { accessibilityViolations, ConsoleInBrowser, show } from './browser.js';
import { nextStep, openTab } from './case-tabs.js';
import { Caseworker } from './caseworker.js';
import { textOf } from './interactions.js';
import { postOrThrow } from './officer-steps.js';

const MONITOR = 'Office of the Monitor, +1 555 0110';
const APPROVE = { outcome: 'approve', reasons: 'He wants to go home, is in no danger, and support is confirmed.' };
const NOTIFIED = { told: ['person'], language: 'ka', understood: true, copyHandedOver: true };
const TO_TBILISI = { facts: { destinationCountry: 'GE', destinationRegion: 'GE-TB', gender: 'masculine', languages: ['ka'] } } as const;

// These journeys move the clock by weeks, so they cannot share the system of the role journeys.
let consoles: ConsoleInBrowser;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start({ INTAKE_MONITOR_CONTACT: MONITOR });
});
afterAll(() => consoles.stop());
afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
beforeEach(() => consoles.closeAllPages());

const button = (page: Page, key: string, language?: string) => page.getByRole('button', { name: textOf(key, language) });
const currentStep = (page: Page) => page.locator('.travel-timeline > [aria-current]');
const waitForStep = (page: Page, step: string, language?: string) =>
  currentStep(page)
    .getByRole('heading', { name: textOf(`journey:step.${step}`, language) })
    .waitFor();

async function expectAccessible(page: Page): Promise<void> {
  expect(await accessibilityViolations(page)).toEqual([]);
  expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
}

/** Advances the clock to `moment` and signs the user in on a device with the same time. */
async function signInAt(moment: string, user: 'olga.officer' | 'carla.coordinator', path: string): Promise<Caseworker> {
  const { system } = consoles;
  await consoles.closeAllPages();
  await system.advance({ minutes: (Date.parse(moment) - system.clock.now().getTime()) / 60_000 });
  const page = await consoles.at(user, '/nowhere');
  await page.clock.setSystemTime(system.clock.now());
  await show(page, path);
  return new Caseworker(system, page);
}

async function inVienna(path: string): Promise<Page> {
  const page = await consoles.at('olga.officer', '/nowhere');
  await (await page.context().newCDPSession(page)).send('Emulation.setTimezoneOverride', { timezoneId: 'Europe/Vienna' });
  await page.goto(new URL(path, consoles.system.address).href);
  return page;
}

/** Moves the travel dates, gets the partner's new confirmation and approves again. Returns the number of actions. */
async function moveDates(page: Page, caseRef: string, firstDay: string): Promise<number> {
  const { system } = consoles;
  const officer = new Caseworker(system, page);
  await officer.click(page.getByRole('link', { name: textOf('journey:go.dates') }));
  const form = page.getByRole('form', { name: textOf('journey:go.dates') });
  await form.getByLabel(textOf('officer:register.earliest')).fill(dayFrom(system, 1));
  await form.getByText(textOf('journey:dates.too-early')).waitFor();
  await form.getByLabel(textOf('officer:register.earliest')).fill(dayFrom(system, 40));
  await form.getByText(/^Must be renewed.*Fitness-to-travel certificate$/).waitFor();
  await officer.type('officer:register.earliest', firstDay);
  await form.getByLabel(textOf('journey:dates.plan')).waitFor();
  await expectAccessible(page);
  await officer.submit('dates', 'journey:dates.save');
  await page.waitForURL(/check$/);

  const { revision } = (await caseOf(system, caseRef)).body;
  const current = 'SELECT FROM support_request WHERE case_ref = $1 AND revision = $2';
  await until(async () => (await system.rows('reintegration-partner', current, [caseRef, revision])).length > 0);
  const partner = new Caseworker(system, await consoles.at('carla.coordinator', '/requests'));
  await partner.click(partner.page.locator(`a[href="/requests/${(await requestFor(system, caseRef)).id}"]`).first());
  await partner.click(button(partner.page, 'partner:keep.still'));

  await officer.click(page.getByLabel(textOf('case:decision.approve')));
  await officer.type('case:decision.reasons', APPROVE.reasons);
  await officer.submit('decision', 'case:decision.send');
  await waitForState(system, caseRef, 'approved');
  return officer.actions + partner.actions;
}

async function notifyAndBook(page: Page, day: string): Promise<number> {
  const officer = new Caseworker(consoles.system, page);
  await officer.click(nextStep(page).getByText(textOf('case-page:go.notify')));
  await page.getByRole('article').getByText(MONITOR).waitFor();
  await officer.click(page.getByLabel(textOf('printouts:told.understood')));
  await officer.submit('notification', 'printouts:told.save');

  await waitForStep(page, 'booked');
  await page.getByText(/^Approved on .* by Olga Officer$/).waitFor();
  for (const [field, text] of Object.entries({ from: 'Vienna', to: 'Tbilisi', carrier: 'XX 123' }))
    await officer.type(`journey:${field}`, text);
  await page.getByLabel(textOf('journey:departsLocal')).fill(`${dayFrom(consoles.system, 2)}T10:00`);
  await page.getByText(textOf('journey:outside')).waitFor();
  await officer.type('journey:departsLocal', `${day}T10:00`);
  await officer.type('journey:arrivesLocal', `${day}T16:30`);
  await expectAccessible(page);
  await officer.submit('itinerary', 'journey:plan');

  await page.getByRole('link', { name: textOf('journey:letter') }).click();
  await page.getByText('Harbour (demonstration) will meet you. Telephone: +1 555 0101').waitFor();
  expect(await page.getByRole('article').innerText()).not.toContain(MONITOR);
  return officer.actions;
}

async function checkAndDepart(caseRef: string, day: string): Promise<number> {
  const officer = await signInAt(`${day}T06:00:00Z`, 'olga.officer', `/returns/${caseRef}`);
  const { page } = officer;
  await officer.click(nextStep(page).getByText(textOf('case-page:go.checks')));
  const yes = page.getByRole('form', { name: textOf('journey:before-leaving') }).getByLabel(textOf('journey:yes'));
  await yes.first().waitFor();
  for (const each of await yes.all()) await officer.click(each);
  await officer.submit('checks', 'journey:check.save');
  await button(page, 'journey:depart.confirm').waitFor();
  expect([await yes.and(page.locator(':checked')).count(), (await caseOf(consoles.system, caseRef)).body.state]).toEqual([4, 'approved']);
  await expectAccessible(page);
  await officer.submit('departure', 'journey:depart.confirm');
  await waitForStep(page, 'arrived');
  return officer.actions;
}

async function meetAndFollowUp(caseRef: string, day: string): Promise<number> {
  const { system } = consoles;
  await until(async () => (await system.rows('reintegration-partner', 'SELECT FROM arrival WHERE case_ref = $1', [caseRef])).length > 0);
  const atAirport = await signInAt(`${day}T14:00:00Z`, 'carla.coordinator', '/requests');
  await atAirport.click(atAirport.page.locator(`a[href="/requests/${(await requestFor(system, caseRef)).id}"]`).first());
  await atAirport.click(button(atAirport.page, 'partner:arrival.safe'));
  await waitForState(system, caseRef, 'arrived');

  const partner = await signInAt(`${dayFrom(system, 30)}T15:00:00Z`, 'carla.coordinator', '/requests');
  const { page } = partner;
  await partner.click(page.locator('a[href^="/follow-ups/"]').first());
  for (const answer of ['contact.call', 'safety.safe', 'signs.none']) await partner.click(page.getByLabel(textOf(`terms:${answer}`)));
  await partner.type('partner:report.hour', `${dayFrom(system, 0)}T14:00`);
  await partner.submit('follow-up', 'partner:report.send');
  await page.getByText(textOf('partner:arrival.recorded')).waitFor();
  return atAirport.actions + partner.actions;
}

async function notified(): Promise<string> {
  const { system } = consoles;
  const caseRef = await createReadyCase(system, baselineCase(system, TO_TBILISI));
  await postOrThrow(system, 'olga.officer', `/api/returns/${caseRef}/decision`, APPROVE, 1);
  await postOrThrow(system, 'olga.officer', `/api/returns/${caseRef}/notified`, NOTIFIED, 1);
  return caseRef;
}

const flight = (contact: object) => ({
  ...{ from: 'Vienna', fromCountry: 'AT', to: 'Tbilisi', toCountry: 'GE', toRegion: 'GE-TB', carrier: 'XX 123', contact },
  ...{ departsLocal: `${dayFrom(consoles.system, 21)}T10:00`, departsZone: 'Europe/Vienna' },
  ...{ arrivesLocal: `${dayFrom(consoles.system, 21)}T16:30`, arrivesZone: 'Asia/Tbilisi' },
});

inFullRun('another receiver reaches the letter only with the lead partner’s acceptance', async () => {
  const { system } = consoles;
  const caseRef = await notified();
  const legs = [flight({ name: 'An uncle', organisation: 'None', phone: '+1 555 0177' })];
  await postOrThrow(system, 'olga.officer', '/api/journeys', { legs, returns: [caseRef] });
  const letter = await consoles.at('omar.officer', `/returns/${caseRef}/letter?about=journey`);
  await letter.getByText('Harbour (demonstration) will meet you. Telephone: +1 555 0101').waitFor();
  expect(await letter.getByRole('article').innerText()).not.toContain('uncle');

  const phone = await consoles.at('olga.officer', `/returns/${caseRef}/decision`, { language: 'ar', width: 360 });
  await phone.getByText(textOf('journey:receiver.awaited', 'ar')).waitFor();
  await button(phone, 'journey:change', 'ar').click();
  const reason = phone.getByLabel(textOf('journey:reason', 'ar'));
  await reason.waitFor();
  await button(phone, 'journey:change', 'ar').click();
  await reason.and(phone.locator('[aria-invalid=true]')).waitFor();
  await expectAccessible(phone);
  await reason.fill('The partner has no car that day.');
  await button(phone, 'journey:change', 'ar').click();
  await reason.waitFor({ state: 'detached' });
  await expectAccessible(phone);

  const partner = await consoles.at('carla.coordinator', '/requests', { width: 360 });
  const arrival = partner.locator(`a[href$="/requests/${(await requestFor(system, caseRef)).id}"]`).first();
  await partner.getByText(textOf('partner:meeting.answer-needed')).waitFor();
  await arrival.click();
  await button(partner, 'partner:meeting.open').click();
  await partner.getByText('The partner has no car that day.').waitFor();
  await button(partner, 'journey:receiver.accept').click();
  await partner.getByText(textOf('journey:receiver.accepted')).waitFor();
  await expectAccessible(partner);
  await letter.reload();
  await letter.getByText('An uncle of None will meet you.').waitFor();
  await letter.getByText(/^Harbour \(demonstration\) has confirmed your reception.*\+1 555 0101/).waitFor();
});

inFullRun('telephoning a partner without an account is the next action until the details are passed on', async () => {
  const { system } = consoles;
  const caseRef = await notified();
  await system.rows(
    'intake',
    'UPDATE support_confirmation c SET by_liaison = true FROM planned_return p WHERE p.return_id = c.return_id AND p.case_ref = $1',
    [caseRef],
  );
  const legs = [flight({ name: 'Duty desk', organisation: 'Harbour', phone: '+1 555 0101' })];
  await postOrThrow(system, 'olga.officer', '/api/journeys', { legs, returns: [caseRef] });
  const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
  await nextStep(page).getByText(textOf('journey:go.call')).click();
  const form = page.getByRole('form', { name: /^Telephone Harbour.*555 0101/ });
  await form.getByLabel(textOf('journey:call.not-reached')).check();
  await button(page, 'journey:call.save').click();
  await page.getByText(/^Partner telephoned.*Not reached$/).waitFor();
  await form.getByLabel(textOf('journey:call.passed-on')).check();
  await form.getByLabel(textOf('journey:call.spoke-to')).fill('Duty desk');
  await expectAccessible(page);
  await button(page, 'journey:call.save').click();
  await waitForStep(page, 'objection');
  expect(await form.count()).toBe(0);
});

inFullRun('flags dates that are too early, and offers no departure for a barred return', async () => {
  const { system } = consoles;
  const page = await consoles.at('olga.officer', '/returns/new');
  const tooEarly = page.getByText(textOf('journey:dates.too-early'));
  await page.getByLabel(textOf('officer:register.latest')).fill(dayFrom(system, 4));
  await page.getByText(textOf('journey:dates.only-not-waiting')).waitFor();
  await page.getByLabel(textOf('officer:register.returnBasis')).selectOption('forced');
  await tooEarly.waitFor();
  await expectAccessible(page);
  const hurried = await registerCase(system, {
    ...baselineCase(system),
    travelWindow: { earliest: dayFrom(system, 1), latest: dayFrom(system, 2) },
  });
  await consentToHandover(system, hurried);
  await waitForState(system, hurried, 'awaiting-support');
  for (const place of ['', '/check']) {
    await show(page, `/returns/${hurried}${place}`);
    await tooEarly.waitFor();
  }
  await expectAccessible(page);

  const barred = await registerCase(system, baselineCase(system, { facts: { realRiskOfHarm: 'yes' } }));
  await waitForState(system, barred, 'blocked');
  for (const user of ['olga.officer', 'mona.monitor'] as const) {
    const reader = await consoles.at(user, `/returns/${barred}/decision`);
    await reader.getByText(textOf('journey:barred')).waitFor();
    expect(await reader.getByText(textOf('journey:earliest')).count()).toBe(0);
    await expectAccessible(reader);
  }
});

// This test comes last, because the destinations' checks expire when it moves the clock.
test('an approved return moves by a week in 8 actions, and reaches its first follow-up in 25 more', async () => {
  const { system } = consoles;
  const travelWindow = { earliest: dayFrom(system, 14), latest: dayFrom(system, 15) };
  const caseRef = await createReadyCase(system, { ...baselineCase(system, TO_TBILISI), travelWindow });
  await postOrThrow(system, 'olga.officer', `/api/returns/${caseRef}/decision`, APPROVE, 1);
  const page = await inVienna(`/returns/${caseRef}`);
  const day = dayFrom(system, 21);
  expect(await moveDates(page, caseRef, day)).toBeLessThanOrEqual(8);
  const actions = [await notifyAndBook(page, day), await checkAndDepart(caseRef, day), await meetAndFollowUp(caseRef, day)];
  expect(actions.reduce((sum, each) => sum + each)).toBeLessThanOrEqual(25);

  // A month after the journey, its evidence and confirmations have expired.
  const reader = await consoles.at('olga.officer', `/returns/${caseRef}/decision`);
  const steps = reader.locator('.travel-timeline > li');
  await steps.last().getByText(textOf('terms:safety.safe')).waitFor();
  expect([await steps.count(), await steps.and(reader.locator('[data-done]')).count()]).toEqual([8, 8]);
  await expectAccessible(reader);
  expect((await caseOf(system, caseRef)).body).toMatchObject({ support: { uncovered: [] } });
  await openTab(reader, 'history');
  await reader.getByText(textOf('terms:safety.safe')).first().waitFor();
  const { entries } = (await system.get('olga.officer', `/api/returns/${caseRef}/timeline?limit=100`)).body;
  const kinds: string[] = entries.map(({ kind }: { kind: string }) => kind);
  expect(kinds.slice(kinds.indexOf('depart'))).not.toContain('approval-suspended');
});
