import type { Page } from 'playwright-core';
import { caseNumberOf, localTime } from '@safeguard/contracts';
import { baselineEvidence, baselineFacts, until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, giveContent, waitForState, createReadyCase, requestFor } from '../e2e/cases.js';
import { accessibilityViolations, ConsoleInBrowser, storedDataOf, show, tracesOf } from './browser.js';
import { catalogueOf } from './catalogue-files.js';
import { countClicks, dateKeystrokes, touchInputOf, inLongList, keyboardOf, textOf } from './interactions.js';
import { returnToWindow, postOrThrow, selectCase } from './officer-steps.js';
import { chooseAction, nextStep, openTab, shownStatus } from './case-tabs.js';
import { chooseListTool, selectionEnded } from './worklist-steps.js';

const TIMEOUT_MS = 300_000;
/** An injection payload for free-text fields. It must be displayed as text and never executed. */
const HOSTILE = '<img src=x onerror=alert(1)>';
const APPROVE = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
const PDF = Buffer.from(`%PDF-1.4\n1 0 obj<</Type/Catalog>>endobj\ntrailer<</Root 1 0 R>>\n%${'scanned '.repeat(30)}\n%%EOF`);

describe('from registration to follow-up', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  }, TIMEOUT_MS);
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.takePageErrors()).toEqual([]));
  beforeEach(() => consoles.navigateAway());

  /** Registers a case by keyboard and completes it through the API, so that only support is missing. */
  async function registerByKeyboard(page: Page, label: (key: string) => RegExp): Promise<string> {
    const input = keyboardOf(page);
    await input.press(label('officer:menu.register'));
    await page.getByLabel(label('officer:register.given')).waitFor();
    expect(await page.getByRole('main').locator('input, select, textarea').count()).toBeLessThanOrEqual(20);
    const [earliest, latest] = [20, 22].map((days) => dateKeystrokes(dayFrom(consoles.system, days)));
    const typed = { given: HOSTILE, family: 'Invented', birthDate: '2001-05-06' };
    for (const [field, text] of Object.entries(typed)) await input.write(label(`officer:register.${field}`), text);
    await input.write(label('officer:register.languages'), 'Albanian');
    await page.getByRole('option', { name: 'Albanian' }).last().waitFor();
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    // The focus enters the group at "Not known", and the down arrow key wraps around to "travels alone".
    await input.write(label('officer:unknown'), '');
    await page.keyboard.press('ArrowDown');
    await input.write(label('officer:register.destinationCountry'), 'Albania');
    await input.write(label('officer:register.earliest'), earliest ?? '');
    await input.write(label('officer:register.latest'), latest ?? '');
    await input.write(label('officer:register.returnBasis'), 'Assisted voluntary return');
    await input.press(label('officer:register.send'));
    await shownStatus(page, 'in-preparation').waitFor();
    const caseRef = new URL(page.url()).pathname.split('/').pop() ?? '';
    const facts = baselineFacts({ destinationCountry: 'AL', destinationRegion: 'AL-11' });
    const rest = { facts, evidence: baselineEvidence(dayFrom(consoles.system, 0)) };
    expect((await consoles.system.send('olga.officer', 'patch', `/api/returns/${caseRef}`, rest, 1)).status).toBe(200);
    return caseRef;
  }

  /** Finds another system's draft by its reference and completes it. */
  async function completeDraft(page: Page, label: (key: string) => RegExp): Promise<string> {
    const { body } = await consoles.system.send('olga.officer', 'post', '/api/returns', { ...baselineCase(consoles.system), draft: true });
    const caseRef = body.caseRef as string;
    const input = touchInputOf(page);
    // This takes two clicks: one in the search field and one on the result.
    await input.write(label('officer:worklist.find-person'), caseNumberOf(caseRef));
    await page.getByRole('link', { name: new RegExp(caseNumberOf(caseRef)) }).waitFor();
    await input.press(new RegExp(caseNumberOf(caseRef)));
    await page.getByLabel(label('officer:register.given')).waitFor();
    // Uses a different name, because a second case with the same name would be held as a duplicate.
    await input.write(label('officer:register.given'), '<svg onload=confirm`2`>');
    await input.press(label('officer:register.send'));
    return caseRef;
  }

  /** Takes a case through approval, notification and journey planning. */
  async function prepareReturn(isOnPhone: boolean): Promise<string> {
    const { system } = consoles;
    const language = isOnPhone ? 'ar' : 'en';
    const label = (key: string): RegExp => textOf(key, language);
    const page = await consoles.at('olga.officer', '/', { language, width: isOnPhone ? 360 : 1_200 });
    const input = isOnPhone ? touchInputOf(page) : keyboardOf(page);
    // Other tests check the same forms in English.
    const expectAccessible = async (): Promise<void> => {
      if (isOnPhone) expect(await accessibilityViolations(page)).toEqual([]);
    };
    const caseRef = await (isOnPhone ? completeDraft : registerByKeyboard)(page, label);
    await shownStatus(page, 'awaiting-support', language).waitFor();
    await giveContent(system, caseRef);
    if (isOnPhone) {
      // The age band must read 0-11, not 11-0, in right-to-left text.
      await chooseAction(page, 'companion');
      await page.locator('option', { hasText: '\u20660-11\u2069' }).waitFor({ state: 'attached' });
      await input.press(label('travellers:cancel'));
    }
    await expectAccessible();

    await confirmSupport(caseRef);
    await shownStatus(page, 'ready-for-decision', language).waitFor();
    const follow = async (step: string): Promise<void> => {
      await nextStep(page)
        .getByText(label(`case-page:go.${step}`))
        .waitFor();
      await input.press(label(`case-page:go.${step}`));
    };
    await follow('check');
    await page.getByLabel(label('case:decision.approve')).waitFor();
    await expectAccessible();
    await input.press(label('case:decision.approve'));
    const answers = new RegExp(`^${catalogueOf('case', language)['decision.answer'] ?? ''}`);
    for (let left = await page.getByLabel(answers).count(); left > 0; left -= 1)
      await input.write(answers, 'The partner looks for a home and for work with her, and has begun.');
    await input.write(label('case:decision.reasons'), `${APPROVE.reasons} ${HOSTILE}`);
    await input.press(label('case:decision.send'));
    await shownStatus(page, 'approved', language).waitFor();
    await expectAccessible();

    await follow('notify');
    await page.getByLabel(label('printouts:told.understood')).waitFor();
    await input.press(label('printouts:told.understood'));
    await input.write(label('printouts:told.interpreter'), HOSTILE);
    await input.press(label('printouts:told.save'));
    await page.getByRole('button', { name: label('journey:plan') }).waitFor();
    await input.press(label('journey:plan'));
    const day = dayFrom(system, 21);
    const typed = (hour: string): string => (isOnPhone ? `${day}T${hour}:00` : dateKeystrokes(day));
    for (const field of ['from', 'to', 'carrier'] as const) await input.write(label(`journey:${field}`), `${field} ${HOSTILE}`);
    for (const [field, hour] of [
      ['departsLocal', '10'],
      ['arrivesLocal', '14'],
    ] as const) {
      await input.write(label(`journey:${field}`), typed(hour));
      if (!isOnPhone) await page.keyboard.type(hour === '14' ? '0200P' : '1000A');
      if (field === 'departsLocal') await input.write(label('journey:fromCountry'), isOnPhone ? 'AT' : 'Austria');
    }
    await input.write(label('journey:name.optional'), `name ${HOSTILE}`);
    await expectAccessible();
    await input.press(label('journey:plan'));
    await page.getByText(label('journey:received-by')).or(page.getByText(/[→←]/)).first().waitFor();
    // The facts already allow sharing with the partner. This records the person's own consent to it.
    const [{ 'consent.give': agrees = '' }, { 'CN-02': toHandover = '' }] = [
      catalogueOf('oversight', language),
      catalogueOf('terms', language),
    ];
    const agreement = new RegExp(`^${agrees}: ${toHandover}$`);
    // For a person with a single language, that language is assumed.
    if (isOnPhone) await input.write(label('app:explained-in'), 'sq');
    await input.write(label('oversight:consent.document'), 'form 12');
    await input.press(agreement);
    await page.getByRole('button', { name: agreement }).waitFor({ state: 'detached' });
    expect(await tracesOf(page)).not.toMatch(/Invented|onerror|2001-05-06|1 555 0101/);
    return caseRef;
  }

  /** Confirms support as the partner, on a phone in Arabic, in two taps from the list. */
  async function confirmSupport(caseRef: string): Promise<void> {
    const { id } = await requestFor(consoles.system, caseRef);
    const phone = await consoles.at('carla.coordinator', '/', { language: 'ar', width: 360 });
    const clicks = await countClicks(phone);
    await inLongList(phone.locator(`a[href="/requests/${id}"]`), 'click');
    await phone.getByRole('button', { name: textOf('partner:request.yes', 'ar') }).click();
    await phone.getByText(textOf('partner:promised', 'ar')).waitFor();
    expect(await clicks()).toBe(2);
    expect(await accessibilityViolations(phone)).toEqual([]);
  }

  test(
    'takes a return from registration to follow-up by keyboard',
    async () => {
      const { system } = consoles;
      // Starts in the morning, because travel windows and flights count from today and the date must not change mid-test.
      await system.advance({ minutes: (Date.parse(`${dayFrom(system, 1)}T08:00:00Z`) - system.clock.now().getTime()) / 60_000 });
      await consoles.closeAllPages();
      const typed = await prepareReturn(false);
      const tapped = await prepareReturn(true);
      const several = await applyBulkActions();

      const minutes = (Date.parse(`${dayFrom(system, 21)}T10:00:00Z`) - system.clock.now().getTime()) / 60_000;
      await system.advance({ minutes });
      await consoles.closeAllPages(); // Sessions do not last for weeks.
      for (const [caseRef, language] of [
        [typed, 'en'],
        [tapped, 'ar'],
      ] as const) {
        const isOnPhone = language === 'ar';
        const page = await consoles.at('olga.officer', `/returns/${caseRef}`, { language, width: isOnPhone ? 360 : 1_200 });
        const input = isOnPhone ? touchInputOf(page) : keyboardOf(page);
        await nextStep(page).getByText(textOf('case-page:go.checks', language)).click();
        const yes = page
          .getByRole('form', { name: textOf('journey:before-leaving', language) })
          .getByLabel(textOf('journey:yes', language));
        await yes.first().waitFor();
        for (const each of await yes.all()) await (isOnPhone ? each.check() : input.press(textOf('journey:yes')));
        await input.press(textOf('journey:check.save', language));
        await page.getByText(textOf('journey:nothing-left', language)).waitFor();
        if (isOnPhone) expect(await accessibilityViolations(page)).toEqual([]);
        await input.press(textOf('journey:depart.confirm', language));
        await openTab(page, 'overview');
        await shownStatus(page, 'departed', language).waitFor();
      }
      await departTogether(several);
      await recordArrivalAndFollowUp(typed);
    },
    4 * TIMEOUT_MS,
  );

  /** Adds one document and one journey to several returns and stops them. Each approval is then read and reconfirmed separately. */
  async function applyBulkActions(): Promise<readonly string[]> {
    const { system } = consoles;
    const cases = [await createReadyCase(system), await createReadyCase(system)];
    const page = await consoles.at('sara.senior', '/returns');
    const choose = async (act: string): Promise<void> => {
      await chooseListTool(page, 'select');
      for (const caseRef of cases) await selectCase(page, caseRef);
      await page.getByRole('combobox', { name: 'Action for the selected cases' }).selectOption(act);
      expect(await accessibilityViolations(page)).toEqual([]);
    };
    const isDone = (): Promise<void> => selectionEnded(page);

    await choose('document');
    // There is no bulk decision, because each person's case is decided individually.
    const acts = page.getByRole('combobox', { name: 'Action for the selected cases' }).locator('option');
    await acts.first().waitFor({ state: 'attached' });
    expect(await acts.evaluateAll((all) => all.map((each) => each.getAttribute('value')))).toEqual([
      'assign',
      'document',
      'journey',
      'depart',
      'reconfirm',
    ]);
    await page.getByLabel('Document type').selectOption('EV-05');
    await page.getByLabel('Who issued it?').selectOption('lawyer');
    await page.getByLabel('What is the document’s finding?').selectOption('favourable');
    await page.getByLabel('Date on the document').fill(dayFrom(system, 0));
    await page.getByLabel('Document reference').fill(HOSTILE);
    await page.getByLabel('Copy of the document').setInputFiles({ name: 'opinion.pdf', mimeType: 'application/pdf', buffer: PDF });
    // Once one case has the document, the form is locked so that the other cases get the same document.
    await page.route(`**/${String(cases[1])}/evidence`, (route) => route.abort(), { times: 1 });
    await page.getByRole('button', { name: 'Attach the document' }).click();
    await page.getByText('The server could not be reached.').waitFor();
    await page.getByRole('status').getByRole('listitem').nth(1).waitFor();
    expect(await page.getByLabel('What is the document’s finding?').isDisabled()).toBe(true);
    await page.getByRole('button', { name: 'Attach the document' }).click();
    await isDone();

    for (const caseRef of cases) {
      await until(async () => (await system.get('olga.officer', `/api/returns/${caseRef}`)).body.revision === 2);
      await waitForState(system, caseRef, 'ready-for-decision');
      await postOrThrow(consoles.system, 'olga.officer', `/api/returns/${caseRef}/decision`, APPROVE, 2);
      await postOrThrow(
        consoles.system,
        'olga.officer',
        `/api/returns/${caseRef}/notified`,
        { told: ['person'], language: 'sq', understood: true, copyHandedOver: true },
        2,
      );
      await postOrThrow(consoles.system, 'olga.officer', `/api/returns/${caseRef}/stop`, {
        reasons: 'Nobody knows whether the airport is open.',
      });
      await postOrThrow(
        consoles.system,
        'selim.senior',
        `/api/returns/${caseRef}/stop/end`,
        { reasons: 'The airport is open, and was all the time.' },
        2,
      );
      await waitForState(system, caseRef, 'suspended');
    }
    await choose('reconfirm');
    const servicesInDoubt = (await caseOf(system, cases[0]!)).body.support.required as string[];
    await page.route('**/api/support-requests?*', (route) => route.fulfill({ json: { items: [], servicesInDoubt } }));
    for (const caseRef of cases) await page.getByRole('button', { name: `Open Case ${caseNumberOf(caseRef)}` }).click();
    await page.getByText('must reconfirm its support').first().waitFor();
    await page.unroute('**/api/support-requests?*');
    await returnToWindow(page);
    const answers = page.getByLabel('Why is the decision still valid?');
    await answers.nth(cases.length - 1).waitFor();
    await page
      .getByText('Nobody knows whether the airport is open.')
      .nth(cases.length - 1)
      .waitFor();
    await answers.first().fill('Begun.');
    const begun = `/api/returns/${String(await answers.first().getAttribute('name'))}`;
    await page.route('**/timeline?*', (route) => route.abort());
    await postOrThrow(consoles.system, 'olga.officer', `${begun}/stop`, { reasons: 'Her uncle has called.' });
    const read = page.getByRole('button', { name: textOf('case:changed.read') });
    // Changes that failed to load cannot be marked as read.
    await page.getByRole('button', { name: textOf('case:changed.read'), disabled: true }).waitFor();
    await page.unroute('**/timeline?*');
    await postOrThrow(consoles.system, 'selim.senior', `${begun}/stop/end`, { reasons: 'It was not her uncle, but her lawyer.' }, 2);
    await page.getByRole('alert').getByText('Her uncle has called.').waitFor();
    await page.getByText('It was not her uncle, but her lawyer.').first().waitFor();
    // Clearing the form does not mark the changes as read.
    await answers.nth(cases.length - 1).waitFor();
    await answers.first().fill('');
    await read.click();
    for (const answer of await answers.all()) await answer.fill(`Nothing changed for her: the airport was open. ${HOSTILE}`);
    expect(await accessibilityViolations(page)).toEqual([]);
    // The typed reasons survive a visit to another screen.
    await show(page, '/alerts');
    await show(page, '/returns');
    await choose('reconfirm');
    await answers.nth(cases.length - 1).waitFor();
    await page.getByRole('button', { name: 'Reconfirm approval' }).click();
    await isDone();
    for (const caseRef of cases) await waitForState(system, caseRef, 'approved');

    await choose('journey');
    const day = dayFrom(system, 21);
    const leg = { From: 'Vienna', To: 'Tirana', 'Flight or carrier': 'XX 123' };
    for (const [label, value] of Object.entries(leg)) await page.getByRole('textbox', { name: label, exact: true }).fill(value);
    await page.getByLabel('Country of departure').selectOption('AT');
    await page.getByLabel('Region of arrival').selectOption('AL-11');
    await page.getByLabel('Departure (local time)').fill(`${day}T10:00`);
    await page.getByLabel('Arrival (local time)').fill(`${day}T14:00`);
    await page.getByRole('button', { name: 'Plan the journey' }).click();
    await isDone();
    return cases;
  }

  /** Records a joint departure. One return is then diverted, and another is turned back. */
  async function departTogether(cases: readonly string[]): Promise<void> {
    const { system } = consoles;
    for (const caseRef of cases)
      for (const kind of ['consent', 'fitness', 'litigation', 'papers-and-plan'])
        await postOrThrow(consoles.system, 'olga.officer', `/api/returns/${caseRef}/rechecks`, { kind, outcome: 'holds' }, 2);
    const page = await consoles.at('olga.officer', '/returns');
    await chooseListTool(page, 'select');
    for (const caseRef of cases) await selectCase(page, caseRef);
    await page.getByRole('combobox', { name: 'Action for the selected cases' }).selectOption('depart');
    await page.getByLabel('They are leaving right now').check();
    await page.getByRole('button', { name: 'Record the departures' }).click();
    for (const caseRef of cases) await waitForState(system, caseRef, 'departed');

    const [diverted, turnedBack] = cases;
    await show(page, `/returns/${diverted!}`);
    await chooseAction(page, 'diverted');
    await page.getByLabel('New place of arrival').fill(HOSTILE);
    await page.getByLabel('New arrival time').fill(`${dayFrom(system, 0)}T23:00`);
    await page.getByLabel('Describe what happened and why').fill('The airport was closed because of fog.');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Record this event' }).click();
    // The time is read in the destination's time zone, wherever the officer is.
    const { at } = await until(async () => {
      const [diversion] = await system.rows<{ at: Date }>(
        'intake',
        "SELECT scheduled_arrival_at AS at FROM departure_event WHERE kind = 'diverted'",
      );
      return diversion;
    });
    await openTab(page, 'history');
    await page.getByText('The airport was closed because of fog.').first().waitFor();
    expect(localTime(at, 'Europe/Tirane')).toEqual({ day: dayFrom(system, 0), minute: 23 * 60 });
    await show(page, `/returns/${turnedBack!}`);
    await chooseAction(page, 'turned-back');
    await page.getByLabel('Describe what happened and why').fill('The airline would not take her on the second flight.');
    await page.getByRole('button', { name: 'Record this event' }).click();
    await page.getByText('Approval suspended').first().waitFor();
    await openTab(page, 'decision');
    await page.getByRole('link', { name: 'Decision letter' }).click();
    await page.getByRole('heading', { name: textOf('printouts:title.suspended') }).waitFor();
    await page.getByRole('listitem').getByText(textOf('reasons:turned-back')).first().waitFor();
  }

  /** The partner records the arrival, and a follow-up a month later, on a phone that is offline. */
  async function recordArrivalAndFollowUp(caseRef: string): Promise<void> {
    const { system } = consoles;
    const label = (key: string): RegExp => textOf(`partner:${key}`, 'ar');
    const term = (key: string): RegExp => textOf(`terms:${key}`, 'ar');
    const DISPLAY_MODE = { language: 'ar', width: 360 } as const;
    const { id } = await requestFor(system, caseRef);
    // A safe arrival cannot be recorded before the scheduled arrival time.
    const awaited = 'SELECT scheduled_arrival_at AS at FROM arrival WHERE case_ref = $1';
    const { at } = await until(async () => (await system.rows<{ at: Date }>('reintegration-partner', awaited, [caseRef]))[0]);
    await system.advance({ minutes: (at.getTime() - system.clock.now().getTime()) / 60_000 });
    await consoles.closeAllPages();
    const atAirport = await consoles.at('carla.coordinator', '/', DISPLAY_MODE);
    await atAirport.clock.setFixedTime(system.clock.now());
    await atAirport.getByRole('heading', { name: label('arriving') }).waitFor();
    await atAirport.locator(`a[href="/requests/${id}"]`).first().click();
    await atAirport.getByRole('button', { name: label('arrival.safe') }).waitFor();
    expect(await accessibilityViolations(atAirport)).toEqual([]);
    // A hidden second tab shows another screen. It sends the queued reports once the network returns.
    const otherTab = await atAirport.context().newPage();
    await otherTab.goto(new URL('/alerts', system.address).href);
    await otherTab.getByRole('heading', { level: 1 }).waitFor();
    await otherTab.evaluate(`Object.defineProperty(document, 'visibilityState', { value: 'hidden' });
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))`);
    await atAirport.context().setOffline(true);
    await atAirport.getByLabel(label('concern.what')).selectOption('threatened');
    await atAirport
      .getByRole('region', { name: label('concern') })
      .getByRole('button')
      .click();
    await atAirport.getByText(label('concern.waiting')).waitFor();
    await atAirport.getByRole('button', { name: label('arrival.safe') }).click();
    await atAirport.getByText(label('letters.kept')).waitFor();
    expect(await accessibilityViolations(atAirport)).toEqual([]);
    await otherTab.getByText(label('letters.explained')).waitFor();
    await atAirport.close();
    await otherTab.context().setOffline(false);
    const concerns = 'SELECT safety FROM concern WHERE case_ref = $1';
    await until(async () => (await system.rows('reintegration-partner', concerns, [caseRef])).length === 1);
    await waitForState(system, caseRef, 'arrived');

    await system.advance({ days: 31 });
    await consoles.closeAllPages();
    const phone = await consoles.at('carla.coordinator', '/requests', DISPLAY_MODE);
    await until(() => phone.evaluate("caches.open('console').then((files) => files.match('/')).then(Boolean)"));
    await phone.locator('a[href^="/follow-ups/"]').first().click();
    await phone.getByLabel(term('contact.call')).check();
    await until(async () => (await storedDataOf(phone)) !== '[]');
    await phone.reload();
    expect(await phone.getByLabel(term('contact.call')).isChecked()).toBe(true);
    await phone.getByLabel(term('safety.safe')).check();
    await phone.getByLabel(term('signs.none')).check();
    // The phone's clock was not advanced with the system's.
    await phone.getByLabel(label('report.hour')).fill(system.clock.now().toISOString().slice(0, 16));
    await phone.context().setOffline(true);
    await phone.getByRole('button', { name: label('report.send') }).click();
    await phone.getByText(label('letters.kept')).waitFor();
    // The stored report is unreadable on the device, and the console opens offline.
    const kept = await storedDataOf(phone);
    expect(kept).not.toMatch(/safe|call|none/);
    await phone.reload();
    // The browser either knows that it is offline or finds out from a failed request.
    await phone
      .getByText(textOf('app:offline.title', 'ar'))
      .or(phone.getByText(textOf('app:problem.offline', 'ar')))
      .first()
      .waitFor();
    await phone.getByText(textOf('app:unsent', 'ar')).waitFor();
    await phone.context().setOffline(false);
    await waitForState(system, caseRef, 'in-follow-up');
    await until(async () => (await storedDataOf(phone)) === '[]');
  }
});
