import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { SIGNED, until } from '@safeguard/testing';
import type { Locator, Page } from 'playwright-core';
import pg from 'pg';
import { baselineCase, caseOf, dayFrom, firstVisitDue, inState, ready, registered, requestFor, takenAway } from '../e2e/cases.js';
import { answerWith, cameAlive, neverSpoilt } from './answers.js';
import { barriers, ConsoleInBrowser, cutShort, inFullRun, keptBy, show, sticksOut, tracesOf } from './browser.js';
import { examples, failingWebhook, rarities } from './examples.js';
import { firstLoadOf, loadedBeside } from './first-load.js';
import type { Examples } from './examples.js';
import { clicksOn, inLongList, saying } from './hands.js';
import { dialogs, findsNothing, fitsOnPhone, focusIsSeen, LOOKS, magnify, screensIn, STATES } from './looking.js';
import { letTimePass } from './past.js';
import { addressOf, ALIKE, SCREENS } from './screens.js';

const PHONE = { width: 360 };
/** Every fourth screen of officer, coordinator and monitor in one look; with TEST_FULL=1 all of them in both, in every state, and as everybody sees them who does. */
const IS_FULL = process.env['TEST_FULL'] === '1';
const isSeen = (screen: number, look: number): boolean => IS_FULL || screen % 8 === 4 * look;

/** Name and date of birth of whoever these tests register. */
const OF_A_PERSON = /Invented|2001-05-06/;
const COPY = Buffer.concat([Buffer.from('%PDF-1.7\n'), Buffer.alloc(4_000, 32)]);
const LAST_YEAR = new Date().getUTCFullYear() - 1;
const TABLE = `country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source
GE,,ucdp-deaths,5000,invented,invented,${LAST_YEAR},${LAST_YEAR}-12-31,none: invented,invented
`;

/** One click opens the form, another one does it. */
async function doneWithTwoClicks(page: Page, act: string, asked: string, why: string): Promise<void> {
  const button = page.getByRole('button', { name: act, exact: true });
  await button.waitFor();
  const clicks = await clicksOn(page);
  await button.click();
  await page.getByLabel(asked).fill(why);
  await button.click();
  await page.getByLabel(asked).waitFor({ state: 'detached' });
  expect(await clicks()).toBe(2);
}
/** Words in Latin letters that an Arabic page does not mark as somebody else's. */
const untranslated = (page: Page): Promise<string[]> =>
  page.evaluate(`(() => {
    const main = document.querySelector('main').cloneNode(true);
    for (const marked of main.querySelectorAll('[lang=en]')) marked.remove();
    return main.textContent.match(/[a-z]+ [a-z]+/gi) ?? [];
  })()`);
const stops = (page: Page): Promise<void> =>
  doneWithTwoClicks(page, 'Stop the return', 'Why must this return be stopped?', 'She is being followed.');
const endsThePlan = (page: Page): Promise<void> =>
  doneWithTwoClicks(page, 'End the plan', 'What did the person say?', 'She does not want to go any more.');

/** Reached by telephone, and all is well. */
async function reports(page: Page): Promise<void> {
  await page.getByRole('radiogroup', { name: 'How did you reach the person?' }).getByLabel('By telephone').check();
  await page.getByLabel('Safe', { exact: true }).check();
  await page
    .getByRole('radiogroup', { name: /^Signs/ })
    .getByLabel('None')
    .check();
  expect(await barriers(page)).toEqual([]);
  await page.getByRole('button', { name: 'Send the report' }).click();
  await page.getByText('Thank you. It has been recorded.').waitFor();
}

/** Records a document of their own that speaks for the return, and goes on to the answers. */
async function writesDocument(found: Locator, document: string, today: string): Promise<void> {
  await found.getByLabel('Record a document').selectOption({ label: document });
  await found.getByLabel('What does the document say?').selectOption('favourable');
  await found.getByLabel('I wrote it myself').check();
  await found.getByLabel('Date on the document').fill(today);
  await found.getByRole('button', { name: 'Save the document' }).click();
  await found.getByLabel('Date on the document').waitFor({ state: 'detached' });
  await found.getByRole('button', { name: 'Answer what is yours to say' }).click();
}

describe('everybody around an officer, in the console', () => {
  let consoles: ConsoleInBrowser;
  let caseRef = '';
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
    caseRef = await registered(consoles.mesh, baselineCase(consoles.mesh));
    await inState(consoles.mesh, caseRef, 'awaiting-support');
    await letTimePass(consoles.mesh);
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.complained()).toEqual([]));
  beforeEach(() => consoles.lookAway());

  const letIn = async (to: string, ...users: readonly (readonly [user: string, role: string])[]): Promise<void> => {
    for (const [user, role] of users) {
      const invited = { userId: `${consoles.mesh.signInIssuer}|${user}`, role };
      expect((await consoles.mesh.send('olga.officer', 'post', `/api/returns/${to}/access`, invited)).status).toBe(201);
    }
  };

  test('a partner asks something first, an officer answers, and the partner promises support on a phone, and says who takes care', async () => {
    const page = await consoles.at('carla.coordinator', '/', PHONE);
    await page.getByRole('listitem').getByRole('link').first().waitFor();
    expect(await loadedBeside(page, await firstLoadOf('partner-coordinator', 'en'))).toEqual([]);
    const { installabilityErrors } = await (await page.context().newCDPSession(page)).send('Page.getInstallabilityErrors');
    // Nothing can be installed from a window that forgets everything, as each of ours is.
    expect(installabilityErrors.map(({ errorId }) => errorId).filter((id) => id !== 'in-incognito')).toEqual([]);
    await page.getByRole('listitem').getByRole('link').first().click();
    await page.getByRole('button', { name: 'Yes, we can do all of this' }).waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByLabel('A question first').selectOption('interpreter');
    await page.getByRole('button', { name: 'Send', exact: true }).last().click();
    await page.getByText('no answer yet').waitFor();
    const officer = await consoles.at('olga.officer', `/returns/${caseRef}`);
    const yes = officer.getByRole('button', { name: 'Is an interpreter paid for? Yes' });
    await yes.waitFor();
    expect(await barriers(officer)).toEqual([]);
    await yes.click();
    await yes.waitFor({ state: 'detached' });
    // Whoever takes care of people there does not answer for the partner.
    const caseworker = await consoles.at('casper.caseworker', new URL(page.url()).pathname, PHONE);
    await caseworker.getByText('Your coordinator answers this request.').waitFor();
    expect(await caseworker.getByRole('button', { name: /^(Yes, we can|Send)/ }).count()).toBe(0);
    await page.getByRole('button', { name: /^Name somebody/ }).click();
    await page.getByRole('textbox', { name: 'Caseworker' }).fill('Cora Worker');
    await page.getByLabel('Psycho-social counselling').uncheck();
    await page.getByRole('button', { name: 'Yes, we can do what is ticked' }).waitFor();
    await page.getByLabel('Psycho-social counselling').check();
    await page.getByLabel('the person arrives by day').check();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Yes, we can do all of this' }).click();
    await page.getByText('Promised').waitFor();
    // What they promised, and below it what is needed.
    expect(await page.getByText(/Psycho-social counselling/).count()).toBe(2);
    await caseworker.reload();
    for (const said of ['Promised', 'Caseworker: Cora Worker', 'On condition that the person arrives by day']) {
      await page.getByText(said).waitFor();
      await caseworker.getByText(said).waitFor();
    }
    expect(await caseworker.getByLabel('We cannot keep it any more').count()).toBe(0);
    await inState(consoles.mesh, caseRef, 'ready-for-decision');
    const support = officer.getByRole('region', { name: 'Support at the destination' });
    await support.getByText('Psycho-social counselling: confirmed').waitFor();
    await support.getByRole('button', { name: 'Who was asked, and who was not?' }).click();
    await support
      .getByText(/: promised to help/)
      .first()
      .waitFor();
    await support.getByRole('note').getByText('the person arrives by day').waitFor();
  });

  inFullRun('a coordinator refuses, proposes other dates, promises, keeps the promise when the dates move, and takes it back', async () => {
    const { mesh } = consoles;
    const [refused, kept] = [await registered(mesh, baselineCase(mesh)), await registered(mesh, baselineCase(mesh))];
    const [{ id: toRefuse }, { id: toKeep }] = [await requestFor(mesh, refused), await requestFor(mesh, kept)];
    const page = await consoles.at('carla.coordinator', `/requests/${toRefuse}`, PHONE);
    /** Only what was chosen can be sent. */
    const says = async (what: string, why: string): Promise<void> => {
      await page.getByLabel(what).selectOption(why);
      await page.locator('button:enabled', { hasText: /^Send$/ }).click();
    };
    await says('No, we cannot', 'No free places');
    const isRecorded = (): Promise<void> => page.getByText('Thank you. It has been recorded.').waitFor();
    await isRecorded();

    await show(page, `/requests/${toKeep}`);
    await page.getByLabel('Arrival from').fill(dayFrom(mesh, 40));
    await page.getByLabel('Arrival until').fill(dayFrom(mesh, 45));
    await page.getByRole('button', { name: 'Propose other dates' }).click();
    await page.getByText('no answer yet').waitFor();
    await page.getByRole('button', { name: 'Yes, we can do all of this' }).click();
    await page.getByText('Promised').waitFor();
    await inState(mesh, kept, 'ready-for-decision');
    const isKept = (state: string): Promise<unknown> =>
      until(async () => {
        const ofCase = 'SELECT state FROM confirmation WHERE case_ref = $1';
        return (await mesh.rows<{ state: string }>('reintegration-partner', ofCase, [kept]))[0]?.state === state;
      });
    const travelWindow = { earliest: dayFrom(mesh, 10), latest: dayFrom(mesh, 12) };
    expect((await mesh.send('olga.officer', 'patch', `/api/returns/${kept}`, { travelWindow }, 1)).status).toBeLessThan(300);
    await isKept('moved');
    // It is among what waits for an answer again.
    const { id: moved } = await requestFor(mesh, kept);
    await show(page, '/requests');
    await page.locator(`a[href="/requests/${moved}"]`).click();
    await page.getByText(/^The planned dates have changed/).waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Yes, it still stands' }).click();
    await page.getByText('Promised').waitFor();
    await isKept('standing');
    await says('We cannot keep it any more', 'Not safe with us');
    await isRecorded();
    expect(await page.getByText('Promised').count()).toBe(0);
    await isKept('withdrawn');

    // After a yes to a part the list names that part, and not all that is needed.
    const { id: inPart } = await requestFor(mesh, await registered(mesh, baselineCase(mesh)));
    const part = {
      services: ['SV-01'],
      coversFrom: dayFrom(mesh, 21),
      coversTo: dayFrom(mesh, 23),
      caseworker: 'On duty',
      alternate: 'Alternate',
    };
    expect((await mesh.send('carla.coordinator', 'post', `/api/support-requests/${inPart}/confirmation`, part)).status).toBe(201);
    await show(page, '/requests');
    await page.getByRole('radiogroup').getByText(saying('partner:show.all')).click();
    const row = page.locator(`a[href="/requests/${inPart}"]`);
    await inLongList(row.getByText('Promised'), 'waitFor');
    expect(await row.locator('p').last().innerText()).toMatch(saying('terms:SV-01'));
    expect(await row.locator('p').last().innerText()).not.toContain(' · ');
  });

  inFullRun('a removal is recorded with its hour and called off, and the partner has met her all the same', async () => {
    const { mesh } = consoles;
    const client = await ready(mesh);
    const { id } = await requestFor(mesh, client);
    const left = new Date(mesh.clock.now().getTime() - 7_200_000).toISOString().slice(0, 16);
    const desk = await consoles.at('olga.officer', `/returns/${client}`);
    await desk.getByLabel('What happened?').selectOption('outside');
    const hour = desk.getByLabel('When did the person leave?');
    const longAgo = desk.getByRole('checkbox', { name: 'The date is right' });
    await hour.fill('2024-01-02T10:00');
    await longAgo.check();
    await hour.fill('2025-01-02T10:00');
    await desk.getByLabel('Time zone of departure').last().selectOption('Africa/Abidjan');
    await desk.getByLabel('Say what happened, and why').fill('The police put her on a plane.');
    await desk.getByRole('button', { name: 'Record it' }).click();
    expect(await longAgo.and(desk.locator(':invalid:focus')).count()).toBe(1);
    await hour.fill(left);
    await desk.getByRole('button', { name: 'Record it' }).click();
    const awaited = 'SELECT departed_at AS at FROM arrival WHERE case_ref = $1 AND state = $2';
    const arrival = (state: string) =>
      until(async () => (await mesh.rows<{ at: Date }>('reintegration-partner', awaited, [client, state]))[0]);
    expect((await arrival('expected')).at.toISOString()).toContain(left);
    await mesh.send('olga.officer', 'post', `/api/returns/${client}/departure-aborted`, { reasons: 'She was taken off it again.' });
    await arrival('called-off');
    const page = await consoles.at('casper.caseworker', `/requests/${id}`, PHONE);
    await page.getByText('The journey was called off.').waitFor();
    expect(await page.getByRole('button', { name: 'Met earlier?' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Arrived and safe' }).click();
    await page.getByText('Thank you. It has been recorded.').waitFor();
    await until(async () => (await mesh.get('olga.officer', `/api/alerts?caseRef=${client}&code=AL-16`)).body.items.length === 1);
    await inState(mesh, client, 'blocked');
    // The record is put right, and the halt outlasts the arrival.
    await takenAway(mesh, client);
    await arrival('expected');
    await mesh.send('casper.caseworker', 'post', `/api/returns/${client}/arrival`, {
      condition: 'safe',
      at: mesh.clock.now().toISOString(),
    });
    await inState(mesh, client, 'arrived');
    const senior = await consoles.at('sara.senior', `/returns/${client}`);
    const danger = senior.getByRole('alert').getByText('points to danger');
    await danger.waitFor();
    await senior.getByRole('button', { name: 'Let it go on' }).click();
    await senior.getByLabel('Why may it go on?').fill('She had flown after all, and is at the shelter.');
    await senior.getByRole('button', { name: 'Let it go on' }).click();
    await danger.waitFor({ state: 'detached' });
  });

  inFullRun('a caseworker says that nobody came, then that the person is there after all, and how they are', async () => {
    const { mesh } = consoles;
    const client = await ready(mesh);
    await takenAway(mesh, client);
    const { id } = await requestFor(mesh, client);
    const page = await consoles.at('casper.caseworker', `/requests/${id}`, PHONE);
    const says = async (what: string): Promise<void> => {
      await page.getByRole('button', { name: what }).click();
      await page.getByText('Thank you. It has been recorded.').waitFor();
    };
    await says('Nobody came');
    await until(async () => {
      const alerts = await mesh.get('mona.monitor', `/api/alerts?caseRef=${client}`);
      return (alerts.body.items as { code: string }[]).some(({ code }) => code === 'AL-17');
    });
    // The same buttons are there still: whom nobody met may come after all. Said while an earlier word is on its way, both arrive.
    let goOn = (): void => undefined;
    const isHeld = new Promise<void>((resolve) => (goOn = resolve));
    const isOnItsWay = page.waitForRequest('**/arrival');
    let said = 0;
    await page.route('**/arrival', (route) => ((said += 1) === 1 ? isHeld.then(() => route.continue()) : route.continue()));
    await page.getByRole('button', { name: 'Nobody came' }).click();
    await isOnItsWay;
    await show(page, '/requests');
    await show(page, `/requests/${id}`);
    await page.getByRole('button', { name: 'Arrived and safe' }).click();
    goOn();
    await inState(mesh, client, 'arrived');
    await page.getByText('Thank you. It has been recorded.').waitFor();
    // That evening she is threatened: it is too late for a stop, and no visit is due yet.
    await page.reload();
    await page.getByText('Is the person in danger?').first().waitFor();
    expect(await page.getByRole('heading', { name: /Stop the return/ }).count()).toBe(0);
    await firstVisitDue(mesh, client);
    await show(page, '/follow-ups');
    await page
      .getByRole('link', { name: new RegExp(client.slice(-8)) })
      .first()
      .click();
    // Where the person is found stands there too for whoever opens the page anew, however many others are to be asked first.
    const isFirst = (url: URL): boolean => url.pathname === '/api/follow-ups' && !url.searchParams.has('cursor');
    await page.route(isFirst, (route) => route.fulfill({ json: { items: [], nextCursor: 'more' } }));
    await page.route('**/api/follow-ups?cursor=more', async (route) => {
      const response = await route.fetch({ url: new URL('/api/follow-ups', route.request().url()).href });
      await route.fulfill({ response });
    });
    await page.reload();
    const whom = page.getByRole('link', { name: /^Whom is it about\? See request SR-\d{6}$/ });
    expect(await whom.getAttribute('href')).toBe(`/requests/${id}`);
    await page.unrouteAll();
    await reports(page);
    await show(page, `/requests/${id}`);
    await page.getByText(`Case ${client.slice(-8)}`).waitFor();

    await mesh.send('casper.caseworker', 'post', `/api/returns/${client}/concern`, { safety: 'harmed' });
    const monitor = await consoles.at('mona.monitor', `/returns/${client}`);
    await monitor.getByText('A partner reported danger').first().waitFor();
    await monitor
      .getByText(/^Harmed · .*[Hh]arbour/)
      .first()
      .waitFor();
  });

  inFullRun('a coordinator says with one tap that a bed is taken by somebody else', async () => {
    const page = await consoles.at('carla.coordinator', '/places', PHONE);
    const fewer = page.getByRole('button', { name: /^One fewer free on/ }).first();
    await fewer.waitFor();
    expect(await barriers(page)).toEqual([]);
    await fewer.click();
    const counted = `SELECT FROM capacity_month WHERE true = ANY (told)`;
    await until(async () => ((await consoles.mesh.rows('reintegration-partner', counted)).length === 1 ? true : undefined));
  });

  test('a monitor objects, and a senior officer takes the alert on with one click', async () => {
    const senior = await consoles.at('sara.senior', '/returns');
    const monitor = await consoles.at('mona.monitor', `/returns/${caseRef}`);
    await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
    await monitor.getByLabel('On what grounds?').fill('The family has been threatened again since the review.');
    expect(await barriers(monitor)).toEqual([]);
    await monitor.getByRole('button', { name: 'Lodge the objection' }).click();
    await monitor.getByText('Your objection is on record.').waitFor();
    expect((await caseOf(consoles.mesh, caseRef)).body.reasons).toContain('G-07');

    // She does something else, and is told there.
    await senior.getByRole('status').getByText('Objection lodged').waitFor();
    expect(await barriers(senior)).toEqual([]);
    await senior.getByRole('link', { name: 'Show the alerts' }).click();
    const taken = senior.getByRole('button', { name: 'I take care of it: Objection lodged' });
    await taken.waitFor();
    expect(await barriers(senior)).toEqual([]);
    await taken.click();
    await taken.waitFor({ state: 'detached' });

    await show(senior, `/returns/${caseRef}`);
    await senior.getByRole('button', { name: 'Answer the objection' }).click();
    await senior.getByLabel('The objection is not right').check();
    await senior.getByLabel('Your reasons').fill('We spoke with her and with the family, and nobody was threatened.');
    expect(await barriers(senior)).toEqual([]);
    await senior.getByRole('button', { name: 'Answer the objection' }).click();
    await inState(consoles.mesh, caseRef, 'ready-for-decision');
  });

  test('a monitor has a review judged again, and opens the name in an emergency', async () => {
    const page = await consoles.at('mona.monitor', `/returns/${caseRef}`);
    await page.getByRole('button', { name: 'Show the risk reviews' }).click();
    await page.getByRole('button', { name: 'Judge it again' }).click();
    await page.getByText('The result is exactly the same: nobody changed this review.').waitFor();
    await page.getByRole('button', { name: 'Show every safeguard with its reasons' }).click();
    await page.getByText('SG-01 No return to serious harm: satisfied').waitFor();
    await page.getByText(/^Do not apply to this person: .*Stigma|^Do not apply to this person: \S/).waitFor();
    // She has not agreed that monitors know her.
    expect(await page.getByRole('button', { name: 'Show who the person is' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Open the name in an emergency' }).click();
    await page.getByLabel('What is happening, and why can it not wait?').fill('She called from the airport and is being followed.');
    expect(await barriers(page)).toEqual([]);
    // The test need not wait for an hour.
    await page.evaluate(`globalThis.afterAnHour = [];
      const later = globalThis.setTimeout;
      globalThis.setTimeout = (run, ms, ...rest) => (ms === 3_600_000 ? afterAnHour.push(run) : later(run, ms, ...rest))`);
    await page.getByRole('button', { name: 'Open the name in an emergency' }).click();
    await page.getByText('Name: Invented').waitFor();
    await page.evaluate('afterAnHour.forEach((run) => run())');
    await page.getByText('Name: Invented').waitFor({ state: 'detached' });
  });

  inFullRun('a liaison answers for a partner that has no account, and says who of them said it', async () => {
    const toVillage = { facts: { destinationCountry: 'GE', destinationRegion: 'GE-TB', languages: ['ka', 'en'] } } as const;
    const other = await registered(consoles.mesh, baselineCase(consoles.mesh, toVillage));
    await inState(consoles.mesh, other, 'awaiting-support');
    const page = await consoles.at('leo.liaison', '/requests');
    await page.getByRole('listitem').getByRole('link').first().click();
    await page.getByLabel('Who of them said it?').fill('The head of the house');
    await page.getByLabel('Number you called').fill('+995 32 0000000');
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Yes, we can do all of this' }).click();
    await page.getByText('This promise counts when a second person has called the partner back.').waitFor();

    // That the other return was registered is the latest news, and not the gravest.
    const monitor = await consoles.at('mona.monitor', '/alerts');
    await monitor.setViewportSize({ width: 1_200, height: 8_000 }); // however many graver ones earlier tests have left
    await monitor.getByText('Return registered').first().waitFor();
    const severities = await monitor.getByRole('list', { name: 'Alerts' }).locator('.mantine-Badge-label').allInnerTexts();
    const gravestFirst = ['Critical', 'High', 'Warning', 'Information'].flatMap((one) => severities.filter((each) => each === one));
    expect(severities).toEqual(gravestFirst);
    await monitor.getByLabel('Severity, at least').selectOption('high');
    await until(async () => {
      const shown = await monitor.getByRole('list', { name: 'Alerts' }).locator('.mantine-Badge-label').allInnerTexts();
      return shown.length > 0 && shown.length < severities.length && shown.every((each) => ['Critical', 'High'].includes(each));
    });
    await monitor.getByLabel('Severity, at least').selectOption('info');

    // Only what is near the window is in the page; on paper nobody scrolls.
    const rows = monitor.getByRole('list', { name: 'Alerts' }).getByRole('listitem');
    await monitor.setViewportSize({ width: 1_200, height: 100 });
    await until(async () => (await rows.count()) < severities.length);
    await monitor.evaluate("dispatchEvent(new Event('beforeprint'))");
    await until(async () => (await rows.count()) >= severities.length);
    await monitor.evaluate("dispatchEvent(new Event('afterprint'))");
  });

  inFullRun('a second liaison calls the partner back, and the promise counts; the first says who arrived, and how they are', async () => {
    const { mesh } = consoles;
    const toVillage = { facts: { destinationCountry: 'GE', destinationRegion: 'GE-TB', languages: ['ka', 'en'] } } as const;
    const client = await registered(mesh, baselineCase(mesh, toVillage));
    await inState(mesh, client, 'awaiting-support');
    const { id } = await requestFor(mesh, client, 'leo.liaison');
    const telephoned = async (page: Page): Promise<void> => {
      await page.getByLabel('Who of them said it?').fill('The head of the house');
      await page.getByLabel('Number you called').fill('+995 32 0000000');
    };
    const first = await consoles.at('leo.liaison', `/requests/${id}`);
    await telephoned(first);
    await first.getByRole('button', { name: 'Yes, we can do all of this' }).click();
    await first.getByText('Waits for a second call', { exact: true }).waitFor();
    const second = await consoles.at('lena.liaison', `/requests/${id}`);
    await second.getByRole('button', { name: 'I called back: it is right' }).click();
    await second.getByText('Promised').waitFor();
    await inState(mesh, client, 'ready-for-decision');

    await takenAway(mesh, client);
    await first.reload();
    await telephoned(first);
    await first.getByRole('button', { name: 'Arrived and safe' }).click();
    await first.getByText('Thank you. It has been recorded.').waitFor();
    await firstVisitDue(mesh, client);
    await show(first, '/follow-ups');
    await first
      .getByRole('link', { name: new RegExp(client.slice(-8)) })
      .first()
      .click();
    await first.getByRole('group', { name: /^You answer for a partner: ./ }).waitFor();
    await telephoned(first);
    await reports(first);
  });

  inFullRun('an analyst finds a country with the keyboard, enters an event that touches returns, and ends it', async () => {
    const page = await consoles.at('ana.analyst');
    await page.getByRole('heading', { name: 'Countries', level: 1 }).waitFor();
    // What the map says in colours, the table beside it says in words.
    await page.getByLabel(saying('world:find.country')).fill('alban');
    const row = page.getByRole('row').filter({ has: page.getByRole('rowheader', { name: 'Albania' }) });
    const { level } = (await consoles.mesh.get('ana.analyst', '/api/countries/AL')).body as { level: string };
    await row.getByText(saying(`terms:level.${level}`)).waitFor();
    await page.locator('[data-country="AL"]').focus();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { level: 2, name: 'What the level is made of' }).waitFor();
    await page.locator('nav [aria-current="true"]', { hasText: 'Countries' }).waitFor();
    // Of each figure how old it is, whose it is and under which licence; and when the level was another.
    await page.getByRole('button', { name: /^Conflict and violence/ }).click();
    const figure = page
      .getByRole('row')
      .filter({ hasText: /Months: \d+/ })
      .first();
    await figure
      .getByText(/CC BY|public domain|none/)
      .first()
      .waitFor();
    await page.getByRole('region', { name: 'Earlier levels' }).getByRole('button').first().click();
    await until(async () => (await page.getByLabel('As it stood on').inputValue()) !== '');
    await page.getByLabel('As it stood on').fill('2020-01-01');
    await page.getByText('As of Jan 1, 2020').waitFor();
    await page.getByRole('button', { name: 'Record a note' }).click();
    await page.getByLabel('What does it say?').selectOption('adverse');
    await page.getByText(/^This holds back every return to the place/).waitFor();
    await page.getByLabel('What does it say?').selectOption('favourable');
    await page.getByLabel('Date of the note').fill(new Date().toISOString().slice(0, 10));
    await page.getByLabel('What is known').fill('Roads are open, and the shelter in Tirana takes people in.');
    await page.getByLabel('Who says so?').fill('Invented for this test');
    await page.getByRole('button', { name: 'Record a note' }).click();
    await page.getByText(/^Does not count yet.*Its number/).waitFor();
    await page.getByRole('button', { name: /^I agree: The whole country/ }).click();
    await page.getByText(saying('refusals:second-analyst')).waitFor();
    await page.getByLabel('As it stood on').fill('');
    const warning = {
      region: 'AL-02',
      outcome: 'adverse',
      dated: dayFrom(consoles.mesh, 0),
      summary: 'Invented for this test.',
      source: 'Invented',
    };
    const warned = await consoles.mesh.send('ana.analyst', 'post', '/api/countries/AL/region-notes', warning);
    await consoles.mesh.send('anton.analyst', 'post', `/api/countries/AL/region-notes/${String(warned.body.noteId)}/retraction`, {
      reason: 'It is about another port.',
    });
    const calm = { country: 'AL', flag: 'crisisEvent', value: 'no', source: 'All was calm', from: dayFrom(consoles.mesh, -90) };
    const entered = await consoles.mesh.send('ana.analyst', 'post', '/api/country-events', calm);
    expect(entered.status).toBe(201);
    await page.reload();
    await page.getByText(/^Durrës: warned of on/).waitFor();
    // A no, however old, is nothing that may be happening.
    expect(await page.getByText(calm.source).count()).toBe(0);
    await consoles.mesh.send('ana.analyst', 'post', `/api/country-events/${String(entered.body.eventId)}/end`, {
      reason: 'It was invented for this test.',
    });
    await page.getByText(/^One analyst wants to end this\..*another port/).waitFor();
    await page.getByRole('button', { name: /^Take it back: Durrës/ }).click();
    await page.getByLabel('Why was it a mistake?').fill('It was meant for another region.');
    await page.getByRole('button', { name: 'Take it back', exact: true }).click();
    await page.getByText(/^Durrës: warned of on/).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Judge a region' }).click();
    const judgement = page.getByRole('form', { name: 'Your judgement on a region' });
    await judgement.getByLabel('Region').selectOption('AL-11');
    await judgement.getByLabel('Who says so?').fill('Invented for this test');
    await judgement.getByLabel('From').fill(new Date().toISOString().slice(0, 10));
    expect(await barriers(page)).toEqual([]);
    await judgement.getByRole('button', { name: 'Judge a region' }).click();
    await page.getByRole('button', { name: 'End it: Tiranë: Conflict and violence' }).click();
    await page.getByLabel('Why is it over?').fill('It was invented for a test.');
    await page.getByRole('button', { name: 'End it', exact: true }).click();
    await page.getByRole('button', { name: /^End it: Tiranë/ }).waitFor({ state: 'detached' });

    await show(page, '/events');
    // The note and the judgement wait on the country's page: only this leads a second analyst there.
    const awaiting = page.getByText(saying('analyst:events.awaiting')).locator('..');
    expect(await awaiting.getByRole('link', { name: 'Albania' }).getAttribute('href')).toMatch(/\/countries\/AL$/);
    await page.getByRole('button', { name: 'Enter an event' }).click();
    await page.getByLabel('Country').selectOption('AL');
    await page.getByLabel('Who says so?').fill('An invented warning for this test');
    await page.getByLabel('From').fill(new Date().toISOString().slice(0, 10));
    await page.getByRole('button', { name: 'Preview impact' }).click();
    await page.getByText('Approvals that would be suspended').waitFor();
    await page.getByRole('button', { name: 'Enter an event' }).click();
    await page.getByText(/^Recorded. Open returns to this country: ≤\s[1-9]/).waitFor();
    await page.getByRole('button', { name: 'End it: Albania' }).click();
    await page.getByLabel('Why is it over?').fill('The warning was taken back.');
    await page.getByRole('button', { name: 'End it' }).click();
    await page.getByText(/^One analyst wants to end this\..*The warning was taken back/).waitFor();
    const { body: open } = await consoles.mesh.get('anton.analyst', '/api/country-events?country=AL');
    const reason = 'The warning was taken back.';
    await page.getByRole('button', { name: 'Keep it in force: Albania' }).click();
    await page.getByText(/^One analyst wants to end this/).waitFor({ state: 'detached' });
    for (const analyst of ['anton.analyst', 'ana.analyst'] as const)
      await consoles.mesh.send(analyst, 'post', `/api/country-events/${String(open.items[0].eventId)}/end`, { reason });
    await consoles.mesh.send('anton.analyst', 'post', '/api/country-events', { ...calm, flag: 'regionAffected' });
    await page.reload();
    await page.getByRole('button', { name: /^I agree: Albania/ }).click();
    await page.getByText(/^Does not count yet/).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'End it: Albania' }).click();
    await page.getByLabel('Why is it over?').fill('It was invented for a test.');
    await page.getByRole('button', { name: 'End it' }).click();
    await page.getByText('No event is on record.').waitFor();
    // Why it ended is read by others, whatever stands there.
    await answerWith(page, 'hostile');
    await page.getByText('All', { exact: true }).click();
    await page.getByText(/The warning was taken back\. .*onerror/).waitFor();
    expect(await cameAlive(page)).toEqual([]);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });

  inFullRun('events and calls for documents go on past their first page', async () => {
    const { mesh } = consoles;
    const past = { country: 'FJ', flag: 'crisisEvent', value: 'yes', from: dayFrom(mesh, -90), until: dayFrom(mesh, -80) };
    await mesh.send('ana.analyst', 'post', '/api/country-events', { ...past, source: 'An invented cyclone' });
    const { body: events } = await mesh.get('ana.analyst', '/api/country-events?country=FJ');
    const analyst = await consoles.at('ana.analyst', '/events');
    await analyst.route('**/api/country-events?*', (route, request) =>
      route.fulfill({ json: request.url().includes('cursor=more') ? events : { ...events, items: [], next: 'more' } }),
    );
    await analyst.reload();
    await analyst.getByRole('button', { name: 'Show more' }).click();
    await analyst.getByRole('button', { name: 'End it: Fiji' }).waitFor();
    await analyst.unrouteAll({ behavior: 'ignoreErrors' });

    const calls = Array.from({ length: 101 }, () => ({ callId: randomUUID(), caseRef: randomUUID(), dueAt: new Date(), overdue: false }));
    const monitor = await consoles.at('mona.monitor', '/samples');
    await monitor.route('**/api/document-calls*', (route, request) =>
      route.fulfill({ json: { items: request.url().endsWith(`after=${calls[99]!.callId}`) ? calls.slice(100) : calls.slice(0, 100) } }),
    );
    await monitor.reload();
    await monitor.getByRole('link', { name: calls[100]!.caseRef.slice(-8) }).waitFor();
    await monitor.unrouteAll({ behavior: 'ignoreErrors' });
  });

  inFullRun('an event whose days miss today is no success', async () => {
    const page = await consoles.at('ana.analyst', '/events');
    await page.getByRole('button', { name: 'Enter an event' }).click();
    await page.getByLabel('Country').selectOption('CL');
    await page.getByLabel('Who says so?').fill('Invented, with a slip in its date');
    await page.getByLabel('From').fill(`${LAST_YEAR + 2}-12-01`);
    await page.getByRole('button', { name: 'Enter an event' }).click();
    await page.getByText(/^On record, but not in force today: its first day is December 1,/).waitFor();
  });

  inFullRun('nor is a crisis, or a raised region, with last year in its date', async () => {
    const page = await consoles.at('ana.analyst', '/events');
    const enter = async (name: string) => {
      await page.getByLabel('Who says so?').fill('Invented, with a slip in its year');
      await page.getByLabel('From').fill(dayFrom(consoles.mesh, -365));
      await page.getByRole('button', { name }).click();
    };
    await page.getByRole('button', { name: 'Enter an event' }).click();
    await page.getByLabel('Country').selectOption('CL');
    await enter('Enter an event');
    await page.getByText(/^On record as a crisis that began on/).waitFor();
    await show(page, '/countries/CL');
    await page.getByRole('button', { name: 'Judge a region' }).click();
    const judgement = page.getByRole('form', { name: 'Your judgement on a region' });
    await judgement.getByLabel('Region').selectOption('CL-AP');
    await judgement.getByLabel('Last day').fill(dayFrom(consoles.mesh, -300));
    await enter('Judge a region');
    await page.getByText(/^On record, but not in force today: its last day was/).waitFor();
  });

  inFullRun('what is fetched behind an open form does not pass for read', async () => {
    const { mesh } = consoles;
    const crisis = { country: 'UY', flag: 'crisisEvent', value: 'yes', from: dayFrom(mesh, 0) };
    const enter = (source: string) => mesh.send('anton.analyst', 'post', '/api/country-events', { ...crisis, source });
    await enter('An invented flood');
    const page = await consoles.at('ana.analyst', '/events');
    await page.reload(); // it may be open already, and no word comes of events
    await page.getByText('An invented flood').waitFor();
    const send = page.getByRole('button', { name: 'Enter an event' });
    const reassure = async (source: string) => {
      await send.click();
      await page.getByLabel('Country').selectOption('UY');
      await page.getByLabel(saying('analyst:event.flag')).selectOption('regionAffected');
      await page.getByLabel(saying('analyst:event.value')).selectOption('no');
      await page.getByLabel('Who says so?').fill(source);
      await page.getByLabel('From').fill(crisis.from);
    };
    await reassure('The water is far away');
    await enter('An invented conflict');
    await page.getByText('All', { exact: true }).click();
    await page.getByText('An invented conflict').waitFor();
    await send.click();
    await page.getByText(saying('refusals:revision-changed')).waitFor();
    expect(await page.getByRole('link', { name: saying('analyst:event.read-notes') }).getAttribute('href')).toBe('/countries/UY');
    await send.click();
    await page.getByRole('note').getByText('An invented conflict').waitFor();

    // A form that was left empty holds on to nothing.
    await send.click();
    await page.getByRole('button', { name: 'Cancel' }).click();
    await enter('An invented storm');
    await page.getByRole('radiogroup').getByText(saying('analyst:show.open')).click();
    await page.getByText('An invented storm').waitFor();
    await reassure('The storm is far away');
    await send.click();
    await page.getByRole('note').getByText('An invented storm').waitFor();
  });

  inFullRun('an analyst sees what a file would change before it does, and what a rule would do if it said otherwise', async () => {
    const { mesh } = consoles;
    await inState(
      mesh,
      await registered(mesh, baselineCase(mesh, { facts: { destinationCountry: 'GE', destinationRegion: 'GE-TB' }, without: ['EV-12'] })),
      'blocked',
    );
    const page = await consoles.at('ana.analyst', '/imports');
    await page.getByLabel('Publisher').selectOption('analyst-table');
    const reads = async (table: string): Promise<void> => {
      await page.locator('input[type=file]').setInputFiles({ name: 'table.csv', mimeType: 'text/csv', buffer: Buffer.from(table) });
      await page.getByRole('button', { name: 'Read the file' }).click();
    };
    await reads(TABLE.replace('ucdp-deaths', 'unheard-of'));
    await page.getByText(/^Row 2, indicator What stands here is not possible\. Correct it in the file\. .*unheard-of/).waitFor();
    await reads(TABLE);
    await page.getByRole('heading', { name: /^Values that change: 1/ }).waitFor();
    await page
      .getByRole('region', { name: /^Open returns it would touch: ≤\s[1-9]/ })
      .getByText(/^Georgia: ≤\s[1-9]/)
      .waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Apply all of it' }).click();
    await page.getByText(/^Applied. Countries that changed/).waitFor();

    await show(page, '/imports');
    await page.getByLabel('Publisher').selectOption('reliefweb');
    await page.getByLabel('Edition').fill('list');
    await page.getByLabel('Day the file was fetched').fill('2024-08-20');
    await reads('id,name,status,glide,primary_country-iso3,date-event\n1,Beryl - Jul 2024,ongoing,,vct,\n2,Cyclone at sea,alert,,,\n');
    await page.getByText('Left out: without a country (1)').waitFor();
    await page.getByRole('note').getByText('Cyclone at sea').waitFor();
    await page.getByText(/It names only the main country/).waitFor();

    await show(page, '/rulebook');
    const rules = page.getByRole('main').getByRole('listitem').getByRole('link');
    await rules.first().waitFor();
    const all = await rules.count();
    await page.getByLabel('Find words in the rules').fill('identification');
    await until(async () => (await rules.count()) > 0 && (await rules.count()) < all);
    await show(page, '/rulebook/SG-22');
    await page.getByRole('region', { name: 'The law behind it' }).getByRole('listitem').first().waitFor();
    await page.getByLabel('Effect').selectOption('advisory');
    await page.getByRole('button', { name: 'See what it would do' }).click();
    await page.getByText(/^Open returns: ≤\s[1-9]/).waitFor();
    await show(page, '/rulebook/try');
    await page.getByLabel('Country').selectOption('AL');
    await page.getByRole('button', { name: 'See how it is judged' }).click();
    await page.getByText(/^Safeguards that would stand: [1-9]/).waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  inFullRun('an operator looks at what could not be delivered and sends it again, and vets a partner', async () => {
    await consoles.mesh.rows(
      'intake',
      `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at)
       SELECT gen_random_uuid(), type, 'intake.events', type, reason, 'Error: made up for this test', 1, '{}', '{}', now(), now()
         FROM (VALUES ('return.unknown', 'unreadable'), ('return.mended', 'retries-exhausted')) of (type, reason)`,
    );
    await failingWebhook(consoles.mesh);
    const page = await consoles.at('otto.operator');
    await page.getByText(/^To be handled: Waiting: \d+ · Taken by: [1-9]\d* intake\.events$/).waitFor();
    await page
      .getByText(/signed entries: [1-9]/)
      .first()
      .waitFor();
    for (const [part, said] of [
      ['Files in hand', 'Returns from other systems'],
      ['Do alerts reach people?', /^(Nothing was sent|Alerts by|Messages to|Requests to)/],
    ] as const)
      await page.getByRole('region', { name: part }).getByText(said).first().waitFor();
    await page.evaluate("localStorage.setItem('language', 'ar')");
    await page.reload();
    for (const [path, said] of [
      ['/system', '(HTTP 503)'],
      ['/dead-letters', 'التفاصيل التقنية:'],
    ] as const) {
      await show(page, path);
      await page.getByText(said).waitFor();
      expect(await untranslated(page)).toEqual([]);
    }
    await page.evaluate("localStorage.setItem('language', 'en')");
    await page.reload();
    await show(page, '/system');
    await page.getByText('Undelivered: 2').click();
    await page.getByRole('link', { name: 'return.mended' }).click();
    expect(await barriers(page)).toEqual([]);
    await page.getByLabel('Why will it work now?').fill('The cause was mended.');
    expect(await page.getByRole('button', { name: 'Give it up' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Send it again' }).click();
    await page.getByRole('status').getByText('Sent again').waitFor();
    await show(page, '/dead-letters');
    await page.getByRole('link', { name: 'return.unknown' }).click();
    await page.getByLabel('Why is nothing lost by it?').fill('It was made up for a test of this page.');
    await page.getByRole('button', { name: 'Give it up' }).click();
    await page.getByRole('status').getByText('Given up').waitFor();

    await consoles.mesh.rows(
      'notification',
      `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at)
       VALUES (gen_random_uuid(), 'other', 'notification.events', 'of.another', 'unreadable', 'Error: made up', 1, '{}', '{}', now(), now())`,
    );
    await show(page, '/system');
    await page.getByRole('listitem').filter({ hasText: 'notification.events' }).getByText('Undelivered: 1').click();
    await page.getByRole('link', { name: 'of.another' }).click();
    await page.getByLabel('Why is nothing lost by it?').fill('It was made up for a test of this page.');
    await page.getByRole('button', { name: 'Give it up' }).click();
    await page.getByRole('status').getByText('Given up').waitFor();

    await show(page, '/partners');
    await page.getByRole('button', { name: 'Add a partner' }).click();
    await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Invented House');
    await page.getByLabel('Short name in the system').fill('ngo-invented');
    await page.getByLabel('Country in which it helps').selectOption('AL');
    await page.getByLabel('Name of the place').fill('Day centre');
    await page.getByRole('button', { name: 'Add a partner' }).click();
    await page.getByText('Nobody has vetted it.').waitFor();
    expect(await barriers(page)).toEqual([]);
    const [today, later] = [new Date().toISOString().slice(0, 10), '2099-01-01'];
    for (const [label, day] of [
      ['Vetted until', later],
      ['Registered until', later],
      ['Code of conduct signed on', today],
      ['Data protection agreement until', later],
      ['Interests declared on', today],
    ] as const)
      await page.getByLabel(label).fill(day);
    await page.getByLabel('Registration number').fill('NGO 4711');
    await page.getByRole('button', { name: 'Vet this partner' }).click();
    await page.getByText(/^One operator has vetted it\./).waitFor();
    const second = await consoles.at('odile.operator', new URL(page.url()).pathname);
    expect(await second.getByLabel('Registration number').inputValue()).toBe('NGO 4711');
    await second.getByRole('button', { name: 'Vet this partner' }).click();
    await second.getByText('This partner may be asked for support.').waitFor();

    await page.reload();
    const suited = page.getByRole('form', { name: 'Whom it can take care of' });
    await suited.getByLabel('E-mail address for requests').fill('desk@invented.example');
    await suited.getByRole('button', { name: 'Save' }).click();
    await page.getByText('You asked for this.', { exact: false }).waitFor();
    expect(await barriers(page)).toEqual([]);
    await second.reload();
    await second.getByText('E-mail address for requests: desk@invented.example').waitFor();
    await second.getByRole('button', { name: 'I checked it: agree' }).click();
    await second.getByRole('button', { name: 'I checked it: agree' }).waitFor({ state: 'detached' });
    await until(async () => (await second.getByLabel('E-mail address for requests').inputValue()) === 'desk@invented.example');
  });

  inFullRun('an operator finds a screen by its name with the keyboard, invites a coordinator, and takes the invitation back', async () => {
    const page = await consoles.at('otto.operator');
    await page.keyboard.press('Control+K');
    await page.getByLabel('Where to?').fill('Peop');
    expect(await barriers(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { level: 1, name: 'People' }).waitFor();
    // Who hears the page is told where they are, and is back where they were when something closes.
    const focused = (what: string): Promise<unknown> => page.evaluate(`document.activeElement.${what}`);
    await until(async () => (await focused('tagName')) === 'H1');
    const own = page.getByRole('banner').getByRole('button').last();
    await own.press('Enter');
    await page.getByRole('dialog').getByLabel('Language').focus();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await focused("getAttribute('aria-haspopup')")).toBe('dialog');
    await page.getByLabel('Partner’s short name in the system').fill('ngo-new');
    await page.getByLabel('Where the link is sent').fill('nora@new.example');
    await page.getByRole('button', { name: 'Invite' }).click();
    await page.getByText('Nobody else is shown it.').waitFor();
    const second = await consoles.at('odile.operator', '/people');
    const release = async (email: string): Promise<void> => {
      await second.getByLabel('E-mail address that the partner gave you').fill(email);
      await second.getByRole('button', { name: 'Release it' }).click();
    };
    await release('head@new.example');
    await second.getByText('The link did not go to this address.').first().waitFor();
    expect(await barriers(second)).toEqual([]);
    await release('nora@new.example');
    await second.getByText('Not answered yet').waitFor();
    await page.getByRole('button', { name: 'Take it back' }).click();
    await page.getByText('Taken back').waitFor();
  });

  inFullRun(
    'a monitor draws a sample that nobody chose and asks for a document, and the authority sends a copy without a name',
    async () => {
      const monitor = await consoles.at('mona.monitor', '/samples');
      await monitor.getByRole('button', { name: /^Draw the sample/ }).click();
      await monitor.getByLabel('Numbers by chance').fill('4 1 6 2 2 5 3');
      expect(await barriers(monitor)).toEqual([]);
      await monitor.getByRole('button', { name: 'Draw the sample', exact: true }).click();
      await monitor.getByRole('button', { name: /^Ask for the document/ }).first().click(); // prettier-ignore
      await monitor.getByLabel('Why do you want to see it?').fill('It was drawn for the monthly sample.');
      await monitor.getByRole('button', { name: 'Ask for the document', exact: true }).click();
      await monitor.getByText(/^Asked for\. The authority has ten working days/).waitFor();
      expect(await barriers(monitor)).toEqual([]);

      const [call] = await consoles.mesh.rows<{ case_ref: string }>(
        'intake',
        'SELECT case_ref FROM document_call JOIN planned_return USING (return_id)',
      );
      const officer = await consoles.at('olga.officer', '/returns');
      const wanted = { name: 'A monitor wants to see a document' };
      await officer.getByRole('button', wanted).click();
      await officer
        .getByRole('region', wanted)
        .getByRole('link', { name: call!.case_ref.slice(-8) })
        .click();
      await officer
        .getByRole('region', wanted)
        .getByText(/ · .+ · .*20\d\d/)
        .waitFor();
      await officer.getByLabel('The copy').setInputFiles({ name: 'copy.pdf', mimeType: 'application/pdf', buffer: COPY });
      await officer.getByLabel('Nobody can be recognised in it').check();
      expect(await barriers(officer)).toEqual([]);
      await officer.getByRole('button', { name: 'Send the copy' }).click();
      await officer.getByText('A monitor wants to see a document').waitFor({ state: 'detached' });
      await show(monitor, `/returns/${call!.case_ref}`);
      await monitor.getByRole('link', { name: 'Open the copy' }).waitFor();
      await officer.getByRole('button', { name: 'Withdraw the copy' }).click();
      await officer.getByLabel('What is wrong with it?').fill('A name can still be read.');
      expect(await barriers(officer)).toEqual([]);
      await officer.getByRole('button', { name: 'Withdraw the copy' }).click();
      await officer.getByRole('button', { name: 'Send the copy' }).waitFor();
    },
  );

  inFullRun('a monitor stops every return to a country, and ends the stop', async () => {
    const { mesh } = consoles;
    const gone = await registered(mesh, baselineCase(mesh, { facts: { destinationCountry: 'MD', destinationRegion: 'MD-CU' } }));
    await mesh.send('olga.officer', 'post', `/api/returns/${gone}/departure-outside`, {
      by: 'person',
      knownThrough: 'person',
      account: 'Left alone.',
    });
    const page = await consoles.at('mona.monitor', '/suspensions');
    await page.getByRole('button', { name: 'Order a stop' }).click();
    await page.getByLabel('To where?').selectOption('MD');
    await page.getByLabel('Why? Write no names.').fill('Two people who returned there have been missing since Monday.');
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Order a stop' }).click();
    await page.getByText(/^The stop binds from now on/).waitFor();
    await page.getByText(/^Returns already on the way, which it does not stop: [1-9]/).waitFor();
    await page.getByRole('button', { name: /^End the stop/ }).click();
    await page.getByLabel('Why can returns go on?').fill('Both were found, and they are well.');
    await page.getByRole('button', { name: 'End the stop', exact: true }).click();
    await page.getByText(/^Ended /).waitFor();
  });

  inFullRun('an auditor verifies the record in the page, and one entry of it', async () => {
    const page = await consoles.at('ada.auditor');
    await page.getByRole('button', { name: 'Verify the record' }).click();
    await page.getByText('Nothing was changed').waitFor();
    await page
      .getByRole('button', { name: /^Prove it/ })
      .last()
      .click();
    await page.getByText('Proven').waitFor();
    expect(await barriers(page)).toEqual([]);
    // Somebody with all rights over the database rewrites an old entry, then puts it back.
    const outside = new pg.Client({ connectionString: consoles.mesh.database('intake').superUrl });
    await outside.connect();
    await outside.query('SET session_replication_role = replica');
    const rewrite = (from: string, to: string): Promise<unknown> =>
      outside.query('UPDATE audit_entry SET actor = replace(actor, $1, $2) WHERE audit_entry_id = 1', [from, to]);
    await rewrite('|', '|not-');
    await page.getByRole('button', { name: 'Verify the record' }).click();
    await page.getByText('Changed or taken out: entry 1.').waitFor();
    await rewrite('|not-', '|');
    await outside.end();
    await page.getByRole('button', { name: 'Verify the record' }).click();
    await page.getByText('Nothing was changed').waitFor();
    // A key that is not the log's: the same record is not believed.
    await page.getByRole('button', { name: 'Use what you were given earlier' }).click();
    await page.getByLabel('The log’s key').fill('PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW');
    await page.getByRole('button', { name: 'Verify the record' }).click();
    await page.getByText('A signature is not that of the log.').waitFor();
  });

  inFullRun('the data protection officer sees who opened an identity, and fetches all that is known of one person', async () => {
    await consoles.mesh.get('olga.officer', `/api/returns/${caseRef}/identity?purpose=support`);
    const page = await consoles.at('dina.dpo', '/accesses');
    await page.getByText('Identity read · for support').first().waitFor();
    await show(page, '/one-person');
    await page.getByLabel('Case reference').fill(caseRef);
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'To carry elsewhere' }).click()]);
    expect(file.suggestedFilename()).toBe(`${caseRef}.json`);
    const fetched = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Both, with all documents' }).click();
    expect((await fetched).suggestedFilename()).toBe(`${caseRef}.zip`);
    await page.getByLabel('Language of the part to read').selectOption('ar');
    const [toRead] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'To read and print' }).click()]);
    expect(readFileSync(await toRead.path(), 'utf8')).toContain('<html lang="ar" dir="rtl">');
    await page.getByRole('button', { name: 'Every disclosure had its basis' }).click();
    await page.getByText('It is on record.').waitFor();
    expect(page.url()).not.toContain(caseRef);
    expect(await barriers(page)).toEqual([]);

    // Of two people with a like name the officer is shown both, and says whether it is one.
    const alike = async (family: string): Promise<string> => {
      const identity = { names: [{ given: 'Maria Elena', family }], birthDate: '1999' };
      return registered(consoles.mesh, { ...baselineCase(consoles.mesh), persons: [{ role: 'principal', identity }] });
    };
    const [asked, other] = [await alike('Popescu'), await alike('Ionescu')];
    await page.getByLabel('Case reference').fill(asked);
    const isSame = page.getByLabel(`Same person: add case ${other.slice(-8)}`);
    await page.getByText('Name: Maria Elena Ionescu').waitFor();
    expect(await barriers(page)).toEqual([]);
    const files = async (): Promise<string[]> => {
      const [carried] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: 'To carry elsewhere' }).click(),
      ]);
      const { files: all } = JSON.parse(readFileSync(await carried.path(), 'utf8')) as { files: { caseRef: string }[] };
      return all.map((file) => file.caseRef);
    };
    expect(await files()).toEqual([asked]);
    await isSame.check();
    expect(await files()).toEqual([asked, other]);

    const ended = await registered(consoles.mesh, baselineCase(consoles.mesh, { facts: { remedyStatus: 'claim-pending' } }));
    const reasons = 'She wants to stay with her sister.';
    const send = (path: string, body: object) => consoles.mesh.send('olga.officer', 'post', `/api/returns/${ended}/${path}`, body, 1);
    await send('stop', { cause: 'person-missing', reasons });
    expect((await send('withdrawal', { by: 'person', reasons })).status).toBe(200);
    const senior = await consoles.at('sara.senior', `/returns/${ended}`);
    const found = senior.getByRole('button', { name: 'The person was found' });
    await found.click();
    await senior.getByLabel('What is known of the person?').fill(reasons);
    await found.click();
    await found.waitFor({ state: 'detached' });
    expect((await send('closing', { reason: 'withdrawn', explanation: reasons })).status).toBe(200);
    await show(page, '/retention');
    await page.getByRole('link', { name: `Case ${ended.slice(-8)}` }).click();
    for (const [nth, name] of ['Keep the file', 'Add a ground'].entries()) {
      const ground = `The prosecutor wrote about trial ${String(nth)}.`;
      await page.getByLabel('Which proceedings').fill(ground);
      await page.getByRole('button', { name }).click();
      await page.getByText(`· ${ground}`).waitFor();
      await until(async () => (await page.getByLabel('Which proceedings').inputValue()) === '');
    }
    await page.getByLabel('How did each end?').fill('Both judgments are final now.');
    await page.getByRole('button', { name: 'Take the hold off' }).click();
    await page.getByText('None stands.').waitFor();
    await page.getByLabel('Why now?').fill('She asked for it, and nothing speaks against it.');
    await page.getByRole('button', { name: 'Erase this person’s data' }).click();
    await page.getByLabel('a claim runs').check();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Erase this person’s data' }).click();
    await page.getByText('It is done within seconds.').waitFor();
    const confirm = page.getByRole('button', { name: /^Confirm the erasure/ });
    await until(async () => {
      await show(page, '/accesses');
      await show(page, '/retention');
      return (await confirm.count()) > 0 || undefined;
    }, 60_000);
    await confirm.first().click();
    await page.getByText(/^Confirmed by dina\.dpo/).waitFor();
  });

  inFullRun('an officer lets a guardian into one case, by a link that only the guardian is sent', async () => {
    const mistyped = { userId: 'https://login.example|konard', role: 'counsellor' };
    expect((await consoles.mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/access`, mistyped)).status).toBe(201);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    const nobodys = page.getByRole('listitem').filter({ hasText: /konard.*Has not come in yet/ });
    await nobodys.getByRole('button', { name: 'End the access' }).click();
    await nobodys.waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Let somebody in' }).click();
    const form = page.getByRole('form', { name: 'Let somebody in' });
    await form.getByLabel('Where do they work?').fill('elsewhere');
    await form.getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('button', { name: 'Let somebody in' }).click();
    expect(await form.getByLabel('Where do they work?').inputValue()).toBe('');
    await form.getByLabel('As', { exact: true }).selectOption('guardian');
    await form.getByLabel('Where do they work?').fill('guardians');
    await form.getByLabel('Their e-mail address at work').fill('gina@guardians.example');
    expect(await barriers(page)).toEqual([]);
    await form.getByRole('button', { name: 'Send the link' }).click();
    await page.getByText('Nobody else is shown it.').waitFor();
    expect(await consoles.mesh.mail.textTo('gina@guardians.example')).toContain('/invitation/');
  });

  inFullRun('a lawyer let into the case records a consent and takes it back, and opens the file of the client', async () => {
    const invited = { userId: `${consoles.mesh.signInIssuer}|rita.representative`, role: 'representative' };
    expect((await consoles.mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/access`, invited)).status).toBe(201);
    const page = await consoles.at('rita.representative', `/returns/${caseRef}`);
    const says = (word: string) => page.getByRole('button', { name: `${word}: The monitor may know who the person is` });
    await says('Agrees').click();
    await page.getByText('Say first in which language it was explained.').waitFor();
    await page.getByLabel('In which language was it explained?').selectOption('Vietnamese');
    await says('Agrees').click();
    await says('Agrees').waitFor({ state: 'detached' });
    await says('Does not agree').click();
    await says('Agrees').waitFor();
    const languages = await consoles.mesh.rows(
      'intake',
      `SELECT DISTINCT language FROM consent WHERE code = 'CN-06' AND language IS NOT NULL`,
    );
    expect(languages).toEqual([{ language: 'vi' }]);
    await page.route('**/consents', (route) => route.fulfill({ status: 201, json: { wordsLost: true } }));
    await says('Does not agree').click();
    await page.getByText(/^The no is recorded, but/).waitFor();
    await page.getByRole('button', { name: 'Show who the person is' }).click();
    await page.getByText('Name: Invented').waitFor();
    expect(await barriers(page)).toEqual([]);
    expect(await tracesOf(page)).not.toMatch(OF_A_PERSON);

    const other = await registered(consoles.mesh, baselineCase(consoles.mesh));
    await inState(consoles.mesh, other, 'awaiting-support');
    await letIn(other, ['rita.representative', 'representative']);
    await show(page, `/returns/${other}`);
    await page.getByText('Not yet: support at the destination is not confirmed.').waitFor();
    // Nobody promised what the person declined: not in the case, and not in the report for the court.
    const declined = { service: 'SV-16', choice: 'declined-after-counselling', document: 'Form 7 of the file' };
    expect((await consoles.mesh.send('olga.officer', 'post', `/api/returns/${other}/service-choices`, declined, 1)).status).toBe(200);
    for (const reader of [page, await consoles.at('olga.officer', `/returns/${other}/report`)])
      await reader
        .getByRole('listitem')
        .filter({ hasText: /^Legal aid at the destination: the person does not want it$/ })
        .waitFor();
    // What others do to the case she has open is told to her, and to nobody who was not let into it.
    await stops(await consoles.at('mona.monitor', `/returns/${other}`));
    await page.getByText('No: something stands in the way.').waitFor();
    await endsThePlan(page);
    const ended = page.getByText('The plan was ended before departure.').first();
    await ended.waitFor();

    // Nothing old passes for what is true now; and what she may see no longer goes from her screen.
    const returnsToTab = () => page.evaluate("document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))");
    const old = page.getByText('What stands here is from before, and may have changed since.');
    const isDown = { status: 503, json: { type: '/problems/service-unavailable', title: 'Unavailable', status: 503 } };
    await page.route(`**/api/returns/${other}`, (route) => route.fulfill(isDown));
    await returnsToTab();
    await old.first().waitFor();
    expect(await ended.isVisible()).toBe(true);
    expect(await barriers(page)).toEqual([]);
    await page.unrouteAll();
    await returnsToTab();
    await old.first().waitFor({ state: 'detached' });
    const access = `/api/returns/${other}/access/end`;
    expect((await consoles.mesh.send('sara.senior', 'post', access, invited)).status).toBeLessThan(300);
    await returnsToTab();
    await ended.waitFor({ state: 'detached' });
  });

  inFullRun('an identifier says what was decided, writes the decision, and what stood in the way is gone', async () => {
    const { mesh } = consoles;
    const client = await registered(
      mesh,
      baselineCase(mesh, { facts: { identificationStatus: 'reasonable-grounds', reflectionStatus: 'running' }, without: ['EV-07'] }),
    );
    await inState(mesh, client, 'blocked');
    const page = await consoles.at('ida.identifier', '/returns');
    const link = page.getByRole('link', { name: new RegExp(client.slice(-8)) });
    await link.waitFor();
    await page.getByText('These cases are invented. Try whatever you like.').waitFor();
    await link.click();
    const found = page.getByRole('region', { name: 'What you found' });
    await writesDocument(found, 'Identification decision', dayFrom(mesh, 0));
    await found.getByRole('combobox', { name: 'Identification as a victim of trafficking' }).selectOption('Confirmed');
    await found.getByRole('combobox', { name: 'Recovery and reflection period' }).selectOption('Over');
    expect(await barriers(page)).toEqual([]);
    await found.getByRole('button', { name: 'Save the answers' }).click();
    await inState(mesh, client, 'awaiting-support');
    await page.getByText('No: something stands in the way.').waitFor({ state: 'detached' });
  });

  inFullRun('a counsellor records the counselling and signs of pressure, and a guardian objects, on a phone in Arabic too', async () => {
    const { mesh } = consoles;
    const client = await registered(
      mesh,
      baselineCase(mesh, { facts: { boundByOath: 'unknown', threatsReceived: 'yes' }, without: ['EV-13'] }),
    );
    await letIn(client, ['konrad.counsellor', 'counsellor'], ['gabor.guardian', 'guardian']);
    const page = await consoles.at('konrad.counsellor', `/returns/${client}`);
    const found = page.getByRole('region', { name: 'What you found' });
    await writesDocument(found, 'Independent counselling', dayFrom(mesh, 0));
    await found.getByLabel('Signs of pressure').selectOption('yes');
    await found.getByRole('checkbox', { name: /^I say so too: .*[Tt]hreat/ }).check();
    await found.getByRole('checkbox', { name: /^It has happened again or got worse: .*[Tt]hreat/ }).check();
    // That nobody knows is theirs to say too.
    const oath = 'Bound by an oath or ritual';
    await found.getByLabel('Something else that you know').selectOption({ label: oath });
    await found.getByRole('checkbox', { name: 'Asked, and nobody knows' }).first().check();
    expect(await barriers(page)).toEqual([]);
    // What an officer says meanwhile is read first, also by whoever has looked something up elsewhere.
    const { revision } = (await caseOf(mesh, client)).body;
    await mesh.send('omar.officer', 'patch', `/api/returns/${client}`, { facts: { otherDebts: 'yes' } }, revision as number);
    await found.getByText('Somebody changed this case while you were writing').waitFor();
    await show(page, '/alerts');
    await show(page, `/returns/${client}`);
    await found.getByRole('button', { name: 'I have read it: go on' }).click();
    await found.getByRole('button', { name: 'Answer what is yours to say' }).click();
    await found.getByRole('button', { name: 'Save the answers' }).click();
    await found.getByRole('button', { name: 'Answer what is yours to say' }).waitFor();
    const { body } = await caseOf(mesh, client);
    expect(body.facts).toMatchObject({ coercionSigns: 'yes', assessmentStatus: 'outdated' });
    const unsaid = await mesh.send(
      'omar.officer',
      'patch',
      `/api/returns/${client}`,
      { facts: { threatsReceived: 'no' } },
      body.revision as number,
    );
    expect(unsaid.body.errors).toMatchObject([{ rule: 'warned-of' }]);
    expect(body.asked).toMatchObject([{ fact: 'boundByOath', whose: 'counsellor' }]);
    await found.getByRole('button', { name: 'Answer what is yours to say' }).click();
    await found.getByText(/^Asked on .*: nobody knows\.$/).waitFor();
    expect(await found.getByLabel(oath).inputValue()).toBe('unknown');
    expect(body.evidence).toContainEqual(expect.objectContaining({ kind: 'EV-13', basis: 'issued', issuerRole: 'counsellor' }));

    await page.getByLabel('What does the person want?').selectOption('Does not want it, after independent advice');
    await page.getByRole('button', { name: 'Record the choice' }).click();
    await page.getByText('The choice is on record.').waitFor();
    await stops(page);

    // Shortly before the journey the counsellor asks each of them once more, and hears it if they change their mind.
    const day = dayFrom(mesh, 1);
    const { persons, ...family } = baselineCase(mesh) as { persons: object[] };
    const leaving = await registered(mesh, {
      ...family,
      persons: [...persons, { role: 'accompanying', relation: 'child', ageBand: '0-11', bestInterestsOutcome: 'against-return' }],
      companionsKnown: true,
      travelWindow: { earliest: day, latest: day },
    });
    const contact = { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' };
    const times = { departsLocal: `${day}T10:00`, departsZone: 'UTC', arrivesLocal: `${day}T12:00`, arrivesZone: 'UTC' };
    const way = { from: 'Vienna', fromCountry: 'AT', to: 'Tirana', toCountry: 'AL', toRegion: 'AL-11' };
    const legs = [{ ...way, carrier: 'XX 123', ...times, contact }];
    expect((await mesh.send('olga.officer', 'post', '/api/journeys', { legs, returns: [leaving] })).status).toBe(201);
    await letIn(leaving, ['konrad.counsellor', 'counsellor'], ['gabor.guardian', 'guardian']);
    await show(page, `/returns/${leaving}`);
    const asked = page.getByRole('region', { name: 'Before the person leaves' });
    await asked.getByRole('button', { name: /^The person of this case: .* Yes$/ }).click();
    await asked.getByText('Last answer: Yes').waitFor();
    await asked.getByRole('button', { name: /^Child, .* No$/ }).click();
    await asked.getByText('Last answer: No').waitFor();
    expect(await barriers(page)).toEqual([]);
    expect(await asked.getByText('Last answer: Yes').count()).toBe(1);

    const phone = await consoles.at('gabor.guardian', `/returns/${client}`, { ...PHONE, language: 'ar' });
    expect(await barriers(phone)).toEqual([]);
    const guardian = await consoles.at('gabor.guardian', `/returns/${client}`);
    // Whoever stands by somebody reads why the return is held up.
    const freeChoice = guardian.getByRole('button', { name: /^Free choice/ });
    await guardian.emulateMedia({ media: 'print' });
    await freeChoice.waitFor();
    await guardian.emulateMedia({ media: null });
    await freeChoice.click();
    await guardian
      .getByRole('region', { name: /^Free choice/ })
      .getByText(/^Signs of pressure: Yes/)
      .waitFor();
    await guardian.getByRole('button', { name: 'Lodge the objection' }).click();
    await guardian.getByLabel('On what grounds?').fill('Nobody has asked the child where she wants to live.');
    await guardian.getByRole('button', { name: 'Lodge the objection' }).click();
    await guardian.getByText('Your objection is on record.').waitFor();

    // What was found about the child is none of the mother's.
    await show(guardian, `/returns/${leaving}`);
    await guardian.getByRole('button', { name: 'Answer what is yours to say' }).click();
    const finding = 'Best interests of the child: the finding';
    await guardian.getByText(`Child, 0-11 · ${finding}: Against return`).waitFor();
    expect(await guardian.getByLabel(finding).count()).toBe(0);

    // A case with a child is an alert to monitors: they arrive where it stands, and take it on with one click.
    const monitor = await consoles.at('mona.monitor', '/');
    const waiting = monitor.getByRole('button', { name: /^I take care of it/ });
    await waiting.first().waitFor();
    const clicks = await clicksOn(monitor);
    const taken = monitor.waitForResponse((answer) => answer.url().endsWith('/acknowledgement') && answer.ok());
    await Promise.all([taken, waiting.first().click()]);
    expect(await clicks()).toBe(1);

    // A new one comes in by itself, and rings only for whoever asked for that.
    await monitor.evaluate(`globalThis.rung = 0;
      globalThis.AudioContext = class extends AudioContext { constructor() { super(); globalThis.rung += 1; } }`);
    const rung = (): Promise<number> => monitor.evaluate<number>('globalThis.rung');
    const comes = async (): Promise<void> => {
      // One that a safeguard bars: what is only told stands below all that is grave, out of sight where that is much.
      const newest = await registered(mesh, baselineCase(mesh, { without: ['EV-12'] }));
      await monitor
        .getByRole('link', { name: new RegExp(newest.slice(-8)) })
        .first()
        .waitFor();
    };
    await comes();
    expect(await rung()).toBe(0);
    await monitor.evaluate("localStorage.setItem('alert-sound', 'on')");
    await comes();
    await until(async () => (await rung()) > 0);

    await endsThePlan(guardian);
    await inState(mesh, leaving, 'withdrawn');
  });

  inFullRun('an officer proves who she is beside the page and moves a journey, and the partner sees whom it meets', async () => {
    const { mesh } = consoles;
    const approved = await ready(mesh);
    const page = await consoles.at('olga.officer', `/returns/${approved}`);
    const reasons = 'Every safeguard is satisfied and support is confirmed.';
    await page.getByLabel('Reasons').fill(reasons);
    await page.route('**/auth/me', async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...((await response.json()) as object), freshSeconds: 0 } });
    });
    const look = "document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))";
    await page.evaluate(look);
    const proof = page.getByRole('link', { name: 'Confirm who I am' });
    await proof.waitFor();
    expect(await proof.getAttribute('target')).toBe('_blank');
    expect(await barriers(page)).toEqual([]);
    await page.unroute('**/auth/me');
    await page.evaluate(look);
    await proof.waitFor({ state: 'detached' });
    expect(await page.getByLabel('Reasons').inputValue()).toBe(reasons);
    await page.getByLabel('Approve the return').check();
    await page.getByRole('button', { name: 'Record the decision' }).click();
    await page.getByText('Yes: the return is approved.').waitFor();

    const [day, zone] = [dayFrom(mesh, 21), 'Europe/Tirane'];
    const contact = { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' };
    const times = { departsLocal: `${day}T10:00`, departsZone: zone, arrivesLocal: `${day}T12:00`, arrivesZone: zone };
    const way = { from: 'Vienna', fromCountry: 'AT', to: 'Tirana', toCountry: 'AL', toRegion: 'AL-11' };
    const legs = [{ ...way, carrier: 'XX 123', ...times, contact }];
    const { journeyId } = (await mesh.send('olga.officer', 'post', '/api/journeys', { legs, returns: [approved] })).body;
    await page.reload();
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByLabel('Flight or carrier').fill('YY 9');
    // Contacts are confirmed only where another partner took over, and never by a tick from before a colleague's change.
    const confirms = page.getByLabel(/^I have checked with the new partner/);
    expect(await confirms.count()).toBe(0);
    await page.route('**/departure', async (route) => {
      const response = await route.fetch();
      const obstacles = [{ guard: 'case', code: 'met-by-another' }];
      await route.fulfill({ response, json: { ...((await response.json()) as object), obstacles } });
    });
    const confirmed: unknown[] = [];
    await page.route(`**/api/journeys/${String(journeyId)}`, (route) => {
      confirmed.push(route.request().postDataJSON().confirmsContacts);
      return route.continue();
    });
    // A colleague rebooks while she reads the ticket elsewhere: she is told before hers takes its place.
    await mesh.send('omar.officer', 'patch', `/api/journeys/${String(journeyId)}`, { legs: [{ ...legs[0], carrier: 'ZZ 7' }] }, 1);
    await show(page, '/alerts');
    await show(page, `/returns/${approved}`);
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await confirms.check();
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByText('Nothing was saved. What you typed is still here.').waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByText(/YY 9/).waitFor();
    expect(confirmed).toEqual([true, false]);
    await page.unrouteAll({ behavior: 'wait' });
    await page.reload();

    await show(page, `/returns/${approved}/letter`);
    await page
      .getByText(/→ .Tirana.: you leave on .* and arrive on .* at 12:00\sPM/)
      .first()
      .waitFor();
    // Who waits there, and by when she can object: as a day, whenever she is told.
    await page.getByText('Duty desk of ngo-harbour meets you. Telephone: +1 555 0100').first().waitFor();
    await page.getByText(/ If everybody is told on .+ 20\d\d, the last day is .+ 20\d\d\.$/).waitFor();
    await page.getByLabel('What is the letter about?').selectOption('journey');
    for (const title of ['Your journey', 'Udhëtimi juaj']) await page.getByRole('heading', { name: title, level: 2 }).waitFor();
    // That letter gives no reasons: whoever was handed it was not told of the decision.
    expect(await page.getByRole('button', { name: 'Record it' }).count()).toBe(0);
    // It crosses the border with her.
    const paper = page.locator('article[lang=en]');
    expect(await paper.innerText()).toMatch(/Duty desk of ngo-harbour meets you.*go only with/s);
    expect(await paper.innerText()).not.toMatch(/help/);
    // Of two bookings nobody knows which she takes.
    const second = (await mesh.send('omar.officer', 'post', '/api/journeys', { legs, returns: [approved] })).body;
    await page.getByText('Several journeys are planned').waitFor();
    expect(await paper.innerText()).toMatch(/Your return was approved.*Before you travel you are told.*Do not take it across a border/s);
    await mesh.send('omar.officer', 'delete', `/api/journeys/${String(second.journeyId)}`, {}, 1);
    await page.getByLabel('What is the letter about?').selectOption('decision');
    await page.getByLabel('In which language was it explained?').selectOption('Vietnamese');
    await page.getByLabel('They understood it').check();
    await page.getByRole('button', { name: 'Record it' }).click();
    await page.getByText('The time to object has begun.').waitFor();
    await page.getByText(/^You can object\. The last day of your time to object is .+ 20\d\d: /).waitFor();
    expect(await mesh.rows('intake', 'SELECT language FROM notified')).toEqual([{ language: 'vi' }]);
    await show(page, `/returns/${approved}`);

    const { persons } = (await caseOf(mesh, approved)).body;
    const consent = { personRef: persons[0].personRef, code: 'CN-04', given: true, language: 'sq', ...SIGNED };
    expect((await mesh.send('olga.officer', 'post', `/api/returns/${approved}/consents`, consent)).status).toBe(201);
    const { id } = await requestFor(mesh, approved);
    const partner = await consoles.at('carla.coordinator', `/requests/${id}`, PHONE);
    await partner.getByRole('button', { name: 'Show whom we meet' }).click();
    await partner.getByText('Name: Invented').waitFor();
    await partner.getByText('Recruitment: Andorra').waitFor();
    await partner.getByText(/YY 9/).waitFor();
    expect(await barriers(partner)).toEqual([]);
    expect(await tracesOf(partner)).not.toMatch(OF_A_PERSON);

    // Those who stand by the person read them the letter, or say that it was explained.
    await letIn(approved, ['rita.representative', 'representative'], ['konrad.counsellor', 'counsellor']);
    const lawyer = await consoles.at('rita.representative', `/returns/${approved}`);
    await lawyer.getByRole('link', { name: 'Letter to the person' }).click();
    await lawyer.getByRole('heading', { name: 'Kthimi juaj u miratua' }).waitFor();
    const counsellor = await consoles.at('konrad.counsellor', `/returns/${approved}`);
    await counsellor.getByRole('button', { name: 'The person was told of the decision' }).click();
    await lawyer.getByRole('checkbox', { name: 'The lawyer' }).check();
    // She has a lawyer now: until that one is told too, no time runs.
    for (const [told, answer] of [
      [counsellor, 'papers:told.not-begun'],
      [lawyer, 'papers:told.done'],
    ] as const) {
      await told
        .getByRole('form', { name: 'The person was told' })
        .getByLabel('In which language was it explained?')
        .selectOption('Albanian');
      await told.getByLabel('They understood it').check();
      expect(await barriers(told)).toEqual([]);
      await told.getByRole('button', { name: 'Record it' }).click();
      await told.getByText(saying(answer)).waitFor();
    }

    // Whoever waits at its end says whether somebody will be there at the new hour.
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByLabel('Arrives (local time)').fill(`${day}T15:00`);
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await until(
      async () =>
        (await mesh.rows('reintegration-partner', 'SELECT FROM arrival_hour WHERE case_ref = $1 AND NOT is_first', [approved])).length > 0,
    );
    await show(partner, '/requests');
    await inLongList(partner.locator(`a[href="/requests/${id}"]`).getByText('Hour of arrival to accept'), 'waitFor');
    await show(partner, '/alerts');
    await partner
      .getByRole('link', { name: `Case ${approved.slice(-8)}` })
      .first()
      .click();
    await partner.getByText(/^The person is to arrive on .* 3:00\sPM Central European/).waitFor();
    await partner.getByRole('button', { name: 'No, not at that hour' }).click();
    await show(page, '/alerts');
    await page.getByText('The partner has refused the hour of arrival: plan another').waitFor();
    await show(page, `/returns/${approved}`);
    await partner.getByRole('button', { name: 'Yes, somebody will be there' }).click();
    await partner.getByText(/^You will be there/).waitFor();

    await page.getByRole('button', { name: 'Call the journey off' }).click();
    await page.getByLabel('Why? Write no names.').fill('The airline does not fly on that day.');
    await page.getByRole('button', { name: 'Call the journey off' }).click();
    await page.getByText(/YY 9/).waitFor({ state: 'detached' });

    // Whoever shares her journey would learn of a rebooking: she is taken off it, and he stays.
    const his = await registered(mesh, baselineCase(mesh));
    expect((await mesh.send('olga.officer', 'post', '/api/journeys', { legs, returns: [approved, his] })).status).toBe(201);
    await page.reload();
    const journey = page.getByRole('region', { name: 'Journey', exact: true });
    await journey.getByRole('link', { name: his.slice(-8) }).waitFor();
    const takeOff = journey.getByRole('button', { name: 'Take this return off the journey' });
    await takeOff.click();
    await journey.getByText(/^The others keep this journey/).waitFor();
    expect(await barriers(page)).toEqual([]);
    await takeOff.click();
    await journey.getByRole('button', { name: 'Plan the journey' }).waitFor();
    await show(page, `/returns/${his}`);
    await journey.getByText(/XX 123/).waitFor();
    expect(await takeOff.count()).toBe(0);

    const caseworker = await consoles.at('casper.caseworker', `/requests/${id}`, PHONE);
    await stops(caseworker);
    await caseworker.getByText('You stopped the return.').waitFor();
    await inState(mesh, approved, 'suspended');
    // He is not told when it goes on, and can always stop it again. Words that could not be kept are given back.
    await caseworker.route('**/stop', (route) => route.fulfill({ status: 201, json: { wordsLost: true } }));
    await stops(caseworker);
    await caseworker.getByText(/your reasons could not be saved.*She is being followed/).waitFor();

    // On hold no time to object begins, but that she had not understood is still recorded.
    await Promise.all([lawyer.reload(), counsellor.reload()]);
    await counsellor.getByRole('button', { name: 'The person was told of the decision' }).click();
    for (const told of [lawyer, counsellor]) {
      await told.getByLabel('They did not understand it').waitFor();
      expect(await told.getByLabel('They understood it').count()).toBe(0);
    }
  });

  inFullRun('what a partner began to write is gone from the device once they sign out', async () => {
    const page = await consoles.visit(`/auth/sign-in?return_to=/follow-ups/${randomUUID()}`, PHONE);
    // One file that cannot be fetched takes nothing else along.
    await page.route('**/assets/unsent-*.js', (route) => route.abort());
    await page.locator('[value="casper.caseworker"]').click();
    await page.getByRole('alert', { name: 'This page did not work' }).waitFor();
    await page.getByLabel('By telephone').check();
    await until(async () => (await keptBy(page)) !== '[]');
    // A colleague wrote on the same device, and nothing of theirs has arrived: it would go with everything else.
    await page.evaluate(`new Promise((resolve) => {
      const opening = indexedDB.open('return-safeguard');
      opening.onsuccess = () => {
        const sealed = { iv: new Uint8Array(12), sealed: new ArrayBuffer(32) };
        opening.result.transaction('kept', 'readwrite').objectStore('kept').put(sealed, 'unsent concern').onsuccess = resolve;
      };
    }).then(() => undefined)`);
    await page.getByRole('banner').getByRole('button').last().click();
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.getByText('Not sent yet: 1. If you sign out now, it is lost.').waitFor();
    await page.getByRole('button', { name: 'Sign out and lose it' }).click();
    await page.getByLabel('By telephone').waitFor({ state: 'detached' });
    await page.goto(consoles.mesh.address);
    await page.getByRole('link', { name: 'Sign in' }).waitFor();
    expect(await keptBy(page)).toBe('[]');
  });

  inFullRun('a monitor takes figures along, without those that could point to somebody', async () => {
    const page = await consoles.at('mona.monitor', '/statistics');
    const save = page.getByRole('button', { name: 'Download as CSV: What became of returns' });
    const [file] = await Promise.all([page.waitForEvent('download'), save.click()]);
    const rows = readFileSync(await file.path(), 'utf8')
      .trim()
      .split('\r\n');
    expect(rows.filter((row) => row.endsWith(',too few to tell'))).toHaveLength(1);
    expect(rows).toHaveLength(6);
    for (const name of [/^\D+ 211$/, /^Within 30 days 190$/, /^Within a week 31$/]) await page.getByRole('row', { name }).waitFor();
    const albania = page.getByRole('row', { name: /^Albania/ });
    await albania.getByText('71 of 84').waitFor();
    expect(await albania.locator('.mantine-Progress-root').count()).toBe(4);
    const after = page.getByRole('button', { name: 'Download as CSV: After the return' });
    const [destinations] = await Promise.all([page.waitForEvent('download'), after.click()]);
    expect(readFileSync(await destinations.path(), 'utf8')).toContain('Albania,71 of 84,52 of 60,75 of 90,9 of 90');
  });

  test('whoever is not signed in finds no barrier either, nor whoever goes where nothing is', async () => {
    const [light] = LOOKS;
    for (const look of IS_FULL ? LOOKS : [light]) {
      const page = await consoles.visit('/', look);
      await page.getByRole('heading', { level: 1 }).waitFor();
      await findsNothing(page, 'signed out', JSON.stringify(look));
      await page.context().close();
    }
    const page = await consoles.at('ada.auditor', '/nothing');
    await page.getByRole('heading', { level: 1, name: 'There is nothing here' }).waitFor();
    await findsNothing(page, 'nowhere', 'light');
  });

  let shown: Promise<Examples> | undefined;
  const makeExamples = async (): Promise<Examples> => ({
    ...(await examples(consoles.mesh, caseRef)),
    ...(IS_FULL ? await rarities(consoles.mesh) : {}),
  });

  inFullRun('what happened to many returns at once is one alert, and opens to all of them', async () => {
    const { alert } = await (shown ??= makeExamples());
    const page = await consoles.at('mona.monitor', '/alerts');
    await inLongList(page.locator(`a[href="/alerts/${String(alert)}"]`), 'click');
    await page.getByRole('main').getByRole('listitem').nth(1).waitFor();
  });

  // The longest words are French. Every screen once more takes a minute.
  if (IS_FULL)
    test.each(SCREENS)('%s reads every label to its end in French, at a desk and on a phone', async (user, screens) => {
      const known = await (shown ??= makeExamples());
      const page = await consoles.at(user, '/', { language: 'fr' });
      const found: string[] = [];
      for (const path of Object.values(screens)) {
        await show(page, addressOf(path, known));
        for (const width of [1_200, 320]) {
          await page.setViewportSize({ width, height: 800 });
          found.push(...[...(await cutShort(page)), ...(await sticksOut(page))].map((what) => `${path}, ${String(width)}: ${what}`));
        }
      }
      expect(found).toEqual([]);
      await page.context().close();
    });

  test.each(IS_FULL ? [...SCREENS, ...ALIKE] : SCREENS.slice(0, 3))(
    '%s finds no barrier, whatever others typed: light, or magnified in the dark in Arabic',
    async (user, screens) => {
      const known = await (shown ??= makeExamples());
      const page = await consoles.at(user);
      const addresses = Object.values(screens).map((path) => addressOf(path, known));
      for (const [turn, look] of (['light', 'magnified'] as const).entries()) {
        const seen = addresses.filter((_, index) => isSeen(index, turn));
        if (seen.length === 0) continue;
        if (look === 'magnified') {
          await magnify(page);
          await page.unrouteAll({ behavior: 'ignoreErrors' });
        } else await answerWith(page, 'hostile');
        await page.reload();
        for (const address of seen) {
          await show(page, address);
          await findsNothing(page, address, look);
          await (look === 'light' ? fitsOnPhone : focusIsSeen)(page, address);
        }
        if (!IS_FULL) continue;
        await dialogs(page, look);
        for (const state of STATES) await screensIn(page, state, addresses, look);
      }
      const state = IS_FULL ? undefined : (['error', 'empty'] as const)[SCREENS.findIndex(([each]) => each === user)];
      if (state !== undefined) await screensIn(page, state, addresses.slice(-1), 'magnified');
      await page.context().close();
    },
    IS_FULL ? 1_800_000 : undefined,
  );

  inFullRun('everything that somebody can write was tried on a screen that shows it, each time with every trick', async () => {
    const page = await consoles.at('ana.analyst', '/events');
    await answerWith(page, 'hostile');
    await page.getByText('All', { exact: true }).click();
    await page
      .getByText(/^Ended/)
      .first()
      .waitFor();
    await findsNothing(page, '/events', 'all');
    expect(neverSpoilt()).toEqual([]);
  });
});
