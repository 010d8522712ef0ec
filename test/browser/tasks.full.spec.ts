import type { Page } from 'playwright-core';
import type { DemoUserName } from '@safeguard/identity';
import { until } from '@safeguard/testing';
import { baselineCase, caseOf, confirmed, dayFrom, flightToTirana, inState, registered, requestFor, somebody } from '../e2e/cases.js';
import { barriers, ConsoleInBrowser, cutShort, show, sticksOut, unlabelled } from './browser.js';
import { Caseworker, NO_DANGER, registerReturn } from './caseworker.js';
import { dateTyped, keyboardOf, saying } from './hands.js';

const PATIENCE_MS = 400_000;
const PDF = Buffer.from(`%PDF-1.4\n1 0 obj<</Type/Catalog>>endobj\ntrailer<</Root 1 0 R>>\n%${'scanned '.repeat(30)}\n%%EOF`);

let consoles: ConsoleInBrowser;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start();
}, PATIENCE_MS);
afterAll(() => consoles.stop());
afterEach(() => expect(consoles.complained()).toEqual([]));
beforeEach(() => consoles.lookAway());

const newCase = (): Promise<string> =>
  registered(consoles.mesh, {
    facts: { gender: 'masculine', destinationCountry: 'GE', destinationRegion: 'GE-TB', returnBasis: 'assisted-voluntary' },
    persons: [{ role: 'principal', identity: somebody('1991-04-30') }],
    travelWindow: { earliest: dayFrom(consoles.mesh, 21), latest: dayFrom(consoles.mesh, 22) },
  });
const save = (page: Page): Promise<void> => page.getByRole('button', { name: saying('tasks:form.save') }).click();
const viewOf = async (caseRef: string) => (await caseOf(consoles.mesh, caseRef)).body;

test('nothing is preselected, and a document needs a reference or a file', async () => {
  const caseRef = await newCase();
  const worker = new Caseworker(consoles.mesh, await consoles.at('olga.officer', `/returns/${caseRef}/tasks/health`));
  const { page } = worker;
  await worker.noneOfThese();
  expect(await page.locator('main input:checked').count()).toBe(1);
  await worker.answer({ travelFitness: 'fit' });
  await worker.type('case:evidence.date', dayFrom(consoles.mesh, 0));
  await save(page);
  expect(await page.getByLabel(saying('tasks:document.reference')).and(page.locator(':invalid')).count()).toBe(1);
  await page.getByLabel(saying('tasks:document.file')).setInputFiles({ name: 'report.pdf', mimeType: 'application/pdf', buffer: PDF });
  await save(page);
  await page.waitForURL(/\/tasks\/travel$/);
  const { evidence, revision } = await viewOf(caseRef);
  expect([revision, evidence]).toMatchObject([2, [{ kind: 'EV-16', verified: true }, { kind: 'EV-17', verified: true }]]); // prettier-ignore
});

test('a threat is saved without its document, and the other risks stay unanswered', async () => {
  const caseRef = await newCase();
  const page = await consoles.at('olga.officer', `/returns/${caseRef}/tasks/risk`);
  await page.getByLabel(saying('facts:threatsReceived')).check();
  await page.getByLabel(saying('tasks:document.later')).check();
  await save(page);
  await page.getByText(saying('tasks:progress.adverse')).first().waitFor();
  const { facts, evidence } = await viewOf(caseRef);
  expect([facts.threatsReceived, facts.retrafficked, evidence]).toEqual(['yes', undefined, []]);
});

test('the counselling task works by keyboard, and only a colleague’s change interrupts it', async () => {
  const { mesh } = consoles;
  const caseRef = await newCase();
  const page = await consoles.at('olga.officer', `/returns/${caseRef}/tasks/counselling`);
  await page.getByText(saying('tasks:note.before-consent')).waitFor();
  const hands = keyboardOf(page);
  for (let question = 0; question < 4; question += 1) await hands.press(saying('facts:value.yes'));
  await page.keyboard.press('ArrowDown');
  await hands.write(saying('case:evidence.date'), dateTyped(dayFrom(mesh, 0)));
  await hands.write(saying('tasks:document.reference'), 'File 12');
  await mesh.send('omar.officer', 'patch', `/api/returns/${caseRef}`, { facts: { yearsAway: 3 } }, 1);
  // The button is disabled while the history loads, and the risk review of the change may reload it under the pointer.
  const reviewed = page.getByRole('button', { name: saying('case:changed.read') });
  await until(async () => {
    await reviewed.click();
    return (await reviewed.count()) === 0;
  });
  const notices = await page.evaluateHandle(`(() => {
    const seen = [];
    new MutationObserver(() => seen.push(...[...document.querySelectorAll('main [role=alert]')].map((each) => each.innerText)))
      .observe(document.body, { childList: true, subtree: true });
    return seen;
  })()`);
  await page.getByLabel(saying('tasks:document.reference')).press('Enter');
  await page.waitForURL(/\/tasks\/risk$/);
  expect(await notices.jsonValue()).toEqual([]);
  expect((await viewOf(caseRef)).facts).toMatchObject({ canDecide: 'yes', coercionSigns: 'no' });
});

test('the physician completes the health task behind a link', async () => {
  const { mesh } = consoles;
  const caseRef = await newCase();
  const worker = new Caseworker(mesh, await consoles.at('olga.officer', `/returns/${caseRef}/tasks/health`));
  const { page } = worker;
  await page.getByRole('button', { name: saying('tasks:ask.physician') }).click();
  await worker.type('case:ask.email', 'ada@practice.example');
  await worker.type('case:ask.due', dayFrom(mesh, 5));
  expect(await barriers(page)).toEqual([]);
  await page.getByRole('button', { name: saying('case:ask.send') }).click();
  await page.getByText(saying('tasks:status.requested')).first().waitFor();
  const [link = ''] = /\/api\/evidence-links\/[\w.~-]+/.exec(await mesh.mail.textTo('ada@practice.example')) ?? [];
  const physician = await consoles.visit(link, { width: 360 });
  for (const answer of ['[name="answer.health"][value=no]', '[value=fit]', '[name=independent]', '[name=truth]'])
    await physician.check(answer);
  const signature = { date: dayFrom(mesh, 0), name: 'Ada Example', body: 'Harbour practice', register: 'MED 12' };
  for (const [name, text] of Object.entries(signature)) await physician.fill(`input[name=${name}]`, text);
  expect([...(await barriers(physician)), ...(await sticksOut(physician))]).toEqual([]);
  await physician.locator('form[method=post] button').click();
  await page.getByText(saying('tasks:status.done')).waitFor();
});

test(
  'the list, the forms and the registration are accessible in Arabic on a phone',
  async () => {
    const caseRef = await newCase();
    const page = await consoles.at('olga.officer', '/returns/new', { language: 'ar', width: 360 });
    await page.getByLabel(saying('tasks:register.with-others', 'ar')).check();
    const findings = async () => [
      ...(await barriers(page)),
      ...(await sticksOut(page)),
      ...(await cutShort(page)),
      ...(await unlabelled(page)),
    ];
    expect(await findings()).toEqual([]);
    for (const task of ['', ...Object.keys(NO_DANGER).map((id) => `/${id}`)]) {
      await show(page, `/returns/${caseRef}/tasks${task}`);
      await page.getByRole('progressbar').first().waitFor({ state: 'attached' });
      expect([task, await findings()]).toEqual([task, []]);
    }
    expect(await page.locator('html').getAttribute('dir')).toBe('rtl');
  },
  PATIENCE_MS,
);

test('a threat adds a safety plan, a case conference and a senior review', async () => {
  const { mesh } = consoles;
  const caseRef = await registered(mesh, baselineCase(mesh, { facts: { threatsReceived: 'yes' } }));
  await inState(mesh, caseRef, 'blocked');
  const supporting = (part: string) => async (worker: Caseworker) => {
    await worker.click(worker.page.getByLabel(saying('case:evidence.favourable')));
    await (part === 'senior-note' ? worker.type('tasks:document.own-date', dayFrom(mesh, 0)) : worker.document(part));
  };
  const officer = new Caseworker(mesh, await consoles.at('olga.officer', `/returns/${caseRef}/tasks/safety-plan`));
  await officer.workThrough({ 'safety-plan': supporting('safety-plan'), conference: supporting('conference-minutes') });
  expect(officer.forms).toEqual(['safety-plan', 'conference']);
  await show(officer.page, `/returns/${caseRef}/tasks/senior-review`);
  await officer.page.getByText(saying('tasks:form.senior-only')).waitFor();
  const senior = new Caseworker(mesh, await consoles.at('selim.senior', `/returns/${caseRef}/tasks/senior-review`));
  await senior.workThrough({ 'senior-review': supporting('senior-note') });
  expect((await inState(mesh, caseRef, 'awaiting-support')).progress.assessment).toBe('complete');
});

// Last: it moves the clock.
test(
  'a mother and her child go from registration to confirmed arrival',
  async () => {
    const { mesh } = consoles;
    const officer = new Caseworker(mesh, await consoles.at('omar.officer', '/returns'));
    const { page } = officer;
    const mother = { given: 'Nino', family: 'Inventadze', birthDate: '1994-02-11', gender: 'feminine' };
    const caseRef = await registerReturn(officer, mother, { ...mother, given: 'Ana', birthDate: dayFrom(mesh, -6 * 366) });
    await show(page, `/returns/${caseRef}/tasks/identity`);
    await officer.workThrough({
      ...NO_DANGER,
      async health(worker) {
        const subjects = page.getByRole('radiogroup', { name: saying('facts:ask.travelFitness') });
        for (const name of ['Nino', 'Ana']) await subjects.locator('..').filter({ hasText: name }).waitFor();
        await worker.answer({ pregnancy: 'no' });
        await NO_DANGER.health(worker);
      },
      async child(worker) {
        await page.getByText(/Ana/).waitFor();
        expect(await page.getByRole('radiogroup').locator('..').allInnerTexts()).toEqual([expect.stringContaining('Ana')]);
        await worker.answer({ bestInterestsOutcome: 'for-return' });
        await worker.document('best-interests');
      },
      async travel(worker) {
        await worker.answer({ loneParent: 'yes' });
        await NO_DANGER.travel(worker);
      },
    });
    expect(officer.forms).toContain('child');
    expect((await inState(mesh, caseRef, 'awaiting-support')).progress).toEqual({ done: 9, total: 9, assessment: 'complete' });

    const { revision } = await viewOf(caseRef);
    const current = 'SELECT FROM support_request WHERE case_ref = $1 AND revision = $2';
    await until(async () => (await mesh.rows('reintegration-partner', current, [caseRef, revision])).length > 0);
    await confirmed(mesh, caseRef);
    await inState(mesh, caseRef, 'ready-for-decision');
    const sign = async (user: DemoUserName, choice: string): Promise<void> => {
      const signer = new Caseworker(mesh, await consoles.at(user, `/returns/${caseRef}/check`));
      await signer.page.getByLabel(saying(`case:decision.${choice}`)).check();
      for (const field of await signer.page.getByRole('main').locator('textarea[required]').all())
        await field.fill('Both want to go home, and the partner supports mother and child.');
      await Promise.all([
        signer.page.waitForResponse((answer) => answer.request().method() === 'POST'),
        signer.submit(choice, 'case:decision.send'),
      ]);
    };
    await sign('omar.officer', 'approve');
    await sign('sara.senior', 'second');
    const { persons } = await inState(mesh, caseRef, 'approved');

    // The screens for notification, itinerary and checks have their own tests.
    const act = async (what: string, body: object): Promise<void> => {
      const answer = await mesh.send('omar.officer', 'post', `/api/returns/${caseRef}/${what}`, body, revision);
      if (answer.status >= 300) throw new Error(`${what}: ${JSON.stringify(answer.body)}`);
    };
    await act('notified', { told: ['person', 'guardian'], language: 'ka', understood: true, copyHandedOver: true });
    const leg = { ...flightToTirana(dayFrom(mesh, 22), 10), to: 'TBS', toCountry: 'GE', toRegion: 'GE-TB' };
    const legs = [{ ...leg, arrivesLocal: `${dayFrom(mesh, 22)}T16:00`, arrivesZone: 'Asia/Tbilisi' }];
    const { body: journey } = await mesh.send('omar.officer', 'post', '/api/journeys', { legs, returns: [caseRef] });
    await consoles.leaveAll();
    await mesh.advance({ minutes: (Date.parse(journey.departsAt) - mesh.clock.now().getTime()) / 60_000 });
    const { lastLooks } = (await mesh.get('omar.officer', `/api/returns/${caseRef}/departure`)).body;
    for (const { kind, personRef } of lastLooks) await act('rechecks', { kind, outcome: 'holds', ...(personRef && { personRef }) });
    expect((await mesh.get('omar.officer', `/api/returns/${caseRef}/departure`)).body.obstacles).toEqual([]);
    const atGate = await consoles.at('omar.officer', `/returns/${caseRef}/decision`);
    await atGate.getByRole('button', { name: saying('journey:depart') }).click();
    await atGate.getByRole('button', { name: saying('journey:depart.confirm') }).click();
    await inState(mesh, caseRef, 'departed');

    await until(async () => (await mesh.rows('reintegration-partner', 'SELECT FROM arrival WHERE case_ref = $1', [caseRef])).length > 0);
    await consoles.leaveAll();
    await mesh.advance({ hours: 4 });
    const partner = await consoles.at('carla.coordinator', `/requests/${(await requestFor(mesh, caseRef)).id}`, { width: 360 });
    await partner.clock.setFixedTime(mesh.clock.now());
    await partner.getByRole('button', { name: saying('partner:arrival.safe') }).click();
    expect(await inState(mesh, caseRef, 'arrived')).toMatchObject({ persons, progress: { assessment: 'complete' } });
  },
  PATIENCE_MS,
);
