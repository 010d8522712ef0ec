import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import type { DemoUserName } from '@safeguard/identity';
import { SIGNED, until } from '@safeguard/testing';
import type { Page } from 'playwright-core';
import {
  baselineCase,
  caseOf,
  changedByTwo,
  confirmed,
  dayFrom,
  firstVisitDue,
  inState,
  ready,
  registered,
  requestFor,
  somebody,
  takenAway,
} from '../e2e/cases.js';
import type { Mesh } from '../e2e/mesh.js';
import { barriers, ConsoleInBrowser, show } from './browser.js';
import { choose, inLongList, saying } from './hands.js';

/** Somebody for whom support is promised, and who is already on the way. */
async function left(mesh: Mesh): Promise<string> {
  const caseRef = await ready(mesh);
  await takenAway(mesh, caseRef);
  return caseRef;
}

/** A flight at whose end `name` waits. */
function legsTo(mesh: Mesh, name: string) {
  const day = dayFrom(mesh, 21);
  return [
    {
      ...{ from: 'Vienna', fromCountry: 'AT', to: 'Tirana', toCountry: 'AL', toRegion: 'AL-11', carrier: 'XX 1' },
      ...{ departsLocal: `${day}T10:00`, departsZone: 'Europe/Vienna', arrivesLocal: `${day}T12:00`, arrivesZone: 'UTC' },
      contact: { name, organisation: 'ngo-harbour', phone: '+1 555 0100' },
    },
  ];
}

/** A colleague changes the case while something is typed on this page, whose reader then goes on. */
async function changedBeside(mesh: Mesh, page: Page, caseRef: string, body: object): Promise<void> {
  const { revision } = (await caseOf(mesh, caseRef)).body;
  const history = new EventEmitter();
  const isLetThrough = once(history, 'comes');
  await page.route('**/timeline?*', (route) => isLetThrough.then(() => route.continue()));
  expect((await mesh.send('sara.senior', 'patch', `/api/returns/${caseRef}`, body, revision as number)).status).toBe(200);
  // What is not shown yet cannot have been read.
  await page.getByRole('button', { name: 'I have read it: go on', disabled: true }).waitFor();
  history.emit('comes');
  await page.getByRole('button', { name: 'I have read it: go on' }).click();
}

/** A browser without a screen takes every tab for the one in front. */
const hide = (page: Page, isHidden = true) =>
  page.evaluate(`Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'))`);

describe('what decides who helps at the destination, in the console', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.complained()).toEqual([]));
  beforeEach(() => consoles.lookAway());

  test('an operator finds a partner fit for children and exposed people, and says for whom a single service is', async () => {
    const { mesh } = consoles;
    const page = await consoles.at('otto.operator', '/partners');
    await page.getByRole('button', { name: 'Add a partner' }).click();
    const adding = page.getByRole('form', { name: 'Add a partner' });
    await adding.getByRole('textbox', { name: 'Name', exact: true }).fill('Beacon');
    await adding.getByLabel('Short name in the system').fill('ngo-beacon');
    await adding.getByLabel('Country in which it helps').selectOption('AL');
    await choose(adding.getByRole('combobox', { name: 'Regions it serves from there' }), 'Tiranë', 'Tiran');
    await adding.getByLabel('Name of the place').fill('Centre');
    expect(await barriers(page)).toEqual([]);
    await adding.getByRole('button', { name: 'Add a partner' }).click();

    const suited = page.getByRole('form', { name: 'Whom it can take care of' });
    for (const found of ['Licensed', 'Has a policy', 'Staff who work', 'Lesbian, gay', 'Minorities']) {
      await suited.getByRole('checkbox', { name: new RegExp(`^${found}`) }).check();
    }
    expect(await barriers(page)).toEqual([]);
    await suited.getByRole('button', { name: 'Save' }).click();
    await suited.getByText('Saved.').waitFor();
    await page.getByRole('button', { name: 'Add a place' }).click();
    const place = page.getByRole('form', { name: 'Add a place' });
    await place.getByLabel('Country in which it helps').selectOption('NG');
    await place.getByLabel('Name of the place').fill('Office');
    await place.getByRole('button', { name: 'Add a place' }).click();
    await page.getByRole('listitem').getByText('Nigeria: Office').waitFor();

    const offers = page.getByRole('region', { name: 'What is offered' });
    await offers.getByLabel('Kind of help').selectOption('SV-03');
    await offers.getByLabel('Places on a usual day').fill('4');
    await offers.getByRole('button', { name: 'Offer this' }).click();
    await offers.getByRole('button', { name: /^For whom\?: Safe shelter/ }).click();
    await offers.getByRole('checkbox', { name: 'Feminine', exact: true }).check();
    await offers.getByRole('checkbox', { name: 'People who come with their family' }).check();
    expect(await barriers(page)).toEqual([]);
    await offers.getByRole('button', { name: 'Save' }).click();
    await offers.getByText('Only for: Feminine · Not for families').waitFor();

    const partnerPath = `/api${new URL(page.url()).pathname}`;
    const [partner, services] = await Promise.all([partnerPath, `${partnerPath}/services`].map((path) => mesh.get('otto.operator', path)));
    expect(partner!.body).toMatchObject({
      childLicensed: true,
      childPolicy: true,
      childStaffVetted: true,
      competences: ['lgbti', 'minority'],
      places: [{ regions: ['AL-11'] }, { regions: [] }],
    });
    expect(services!.body.items).toMatchObject([{ genders: ['feminine'], excludes: ['families'], mixed: false }]);
  });

  test('an officer records where the person was recruited and which way leads home, and takes back what the person no longer says', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh, { facts: { traffickingPlaces: 'unknown' } }));
    const factsNow = async () => (await mesh.get('olga.officer', `/api/returns/${caseRef}`)).body.facts as Record<string, unknown>;
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    // What is chosen and not added yet would be lost: where it is asked for, too.
    const questions = page.getByRole('region', { name: /^Questions that decide most/ });
    const nobodyKnows = questions.getByRole('checkbox', { name: 'Asked, and nobody knows' });
    await questions.getByLabel('Country', { exact: true }).selectOption('AD');
    await nobodyKnows.check();
    await questions.getByRole('button', { name: 'Save the answers' }).click();
    await questions.locator('select:focus:invalid').waitFor();
    await nobodyKnows.uncheck();
    await questions.getByRole('button', { name: 'Add the place' }).click();
    await questions.getByRole('button', { name: 'Save the answers' }).click();
    await questions.getByLabel('Country', { exact: true }).waitFor({ state: 'detached' });
    const open = () => page.getByRole('button', { name: 'Change days of travel or facts' }).click();
    const save = async () => {
      await page.getByRole('button', { name: 'Save the changes' }).click();
      await page.getByRole('button', { name: 'Save the changes' }).waitFor({ state: 'detached' });
    };
    await open();
    await choose(page.getByRole('combobox', { name: 'Countries on the way' }), 'Serbia', 'Serb');
    const places = page.getByRole('group', { name: 'Places of the trafficking' });
    await places.getByLabel('Country', { exact: true }).selectOption('AL');
    await places.getByLabel('Region').selectOption({ label: 'Tiranë' });
    // What is chosen and not added yet would be lost.
    await page.getByRole('button', { name: 'Save the changes' }).click();
    await places.locator('select:focus').waitFor();
    await places.getByRole('button', { name: 'Add the place' }).click();
    await places.getByText('Recruitment: Albania, Tiranë').waitFor();
    await page.getByLabel('Belongs to a minority in danger').selectOption({ label: 'The person says so' });
    await page.getByLabel('Something else that you know').selectOption('exploitationTypes');
    await choose(page.getByRole('combobox', { name: 'Kinds of exploitation' }), 'Work: building sites', 'building');
    const danger = page.getByRole('group', { name: 'Places where the person would be in danger' });
    await danger.getByLabel('Why?').fill('Nobody would read this.');
    await page.getByRole('button', { name: 'Save the changes' }).click();
    await danger.locator('input:focus:invalid').waitFor();
    await danger.getByLabel('Region').selectOption({ label: 'Durrës' });
    await danger.getByLabel('Why?').fill('Her brother-in-law has a bar there.');
    await danger.getByRole('button', { name: 'Add the place' }).click();
    expect(await barriers(page)).toEqual([]);
    await changedBeside(mesh, page, caseRef, {
      placesOfRisk: [{ place: 'AL-03', reason: 'The recruiter.' }],
      facts: { transitCountries: ['ME'] },
    });
    await save();
    expect((await mesh.get('olga.officer', `/api/returns/${caseRef}`)).body.excludedPlaces.toSorted()).toEqual(['AL-02', 'AL-03']);
    expect(await factsNow()).toMatchObject({
      exploitationTypes: ['F_Construction'],
      transitCountries: expect.arrayContaining(['ME', 'RS']) as unknown,
      traffickingPlaces: expect.arrayContaining([{ country: 'AL', region: 'AL-11', stage: 'recruitment' }]) as unknown,
      exposedGroup: 'yes',
    });

    await open();
    await places.getByRole('button', { name: 'Remove: Recruitment: Albania' }).click();
    await page.getByLabel('Belongs to a minority in danger').selectOption({ label: 'The person takes it back' });
    await save();
    await until(async () => (await factsNow())['exposedGroup'] === 'not-disclosed');
    expect((await factsNow())['traffickingPlaces']).toEqual([{ country: 'AD', stage: 'recruitment' }]);
  });

  test('a senior officer says which child travels along, and corrects a date of birth that was not known', async () => {
    const { mesh } = consoles;
    const persons = [{ role: 'principal', identity: { names: [{ given: 'Ada', family: 'Example' }] } }];
    const caseRef = await registered(mesh, { ...baselineCase(mesh), persons, companionsKnown: false });
    const caseNow = async () => (await mesh.get('olga.officer', `/api/returns/${caseRef}`)).body;
    expect((await caseNow()).facts.dependentChildren).toBeUndefined();
    // Only a senior officer makes a child of somebody who is on file as a brother.
    const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
    const along = page.getByRole('region', { name: 'Who travels along?' });
    await along.getByText('Nobody has said yet who travels along.').waitFor();
    await along.getByRole('button', { name: 'Add somebody who travels along' }).click();
    // Whose child it is decides whether it may travel on this return: nobody is one because nothing was chosen.
    expect(await along.getByLabel('Who is it?').inputValue()).toBe('');
    await along.getByLabel('Who is it?').selectOption('Brother or sister');
    await along.getByLabel('Given names').fill('Ben');
    expect(await barriers(page)).toEqual([]);
    await along.getByRole('button', { name: 'Add somebody who travels along' }).click();
    await page.getByText(saying('case:turn.child-along')).first().waitFor();
    await along.getByRole('button', { name: /^What matters for them: Brother or sister/ }).click();
    await along.getByLabel('Who is it?').selectOption('child');
    await along.getByLabel('Age', { exact: true }).selectOption('0-11');
    await along.getByRole('button', { name: 'Save' }).click();
    await along.getByRole('button', { name: 'What matters for them: Child, 0-11' }).waitFor();
    // A second one of that age is told apart, and called the same wherever somebody is asked of whom something is known.
    await along.getByRole('button', { name: 'Add somebody who travels along' }).click();
    await along.getByLabel('Who is it?').selectOption('child');
    await along.getByLabel('Age', { exact: true }).selectOption('0-11');
    await along.getByRole('button', { name: 'Add somebody who travels along' }).click();
    await along.getByRole('button', { name: 'What matters for them: Child 2, 0-11' }).waitFor();
    // A certificate says of whom: that of the child is none of the mother.
    const papers = page.getByRole('region', { name: 'Documents' });
    await papers.getByLabel('Record a document').selectOption({ label: 'Certificate of fitness to travel' });
    const record = papers.getByRole('form', { name: 'Certificate of fitness to travel' });
    await record.getByLabel('What does the document say?').selectOption('favourable');
    await record.getByLabel('Whom does it concern?').selectOption({ label: 'Child 1, 0-11' });
    await record.getByLabel('Who issued it?').selectOption('physician');
    await record.getByLabel('Date on the document').fill(dayFrom(mesh, 0));
    await record.getByRole('button', { name: 'Save the document' }).click();
    await papers.getByText('Certificate of fitness to travel · Child 1, 0-11').waitFor();
    const { persons: travelling, evidence } = await caseNow();
    const child = travelling.find(({ role }: { role: string }) => role === 'accompanying').personRef;
    const newest = evidence.findLast(({ kind }: { kind: string }) => kind === 'EV-17');
    expect(newest.persons).toEqual([child]);
    await along.getByRole('button', { name: 'What matters for them: Child 1, 0-11' }).click();
    await along.getByLabel('Fitness to travel').selectOption('unfit');
    expect(await barriers(page)).toEqual([]);
    await along.getByRole('button', { name: 'Save' }).click();
    await until(async () => (await caseNow()).facts.travelFitness === 'unfit');
    expect((await caseNow()).facts.dependentChildren).toBe('yes');
    // The return shows whoever is worst off: what is said of the mother is said where she is named.
    await page.getByRole('button', { name: /^Fit to travel/ }).click();
    const where = page.getByRole('region', { name: /^Fit to travel/ }).getByRole('link', { name: 'Go to where this is said' });
    expect(await where.getAttribute('href')).toBe('#travellers');
    await along.getByRole('button', { name: 'What matters for them: The person of this case' }).click();
    expect(await along.getByLabel('Fitness to travel').inputValue()).toBe('fit');
    await along.getByLabel('Fitness to travel').selectOption('fit-with-conditions');
    await along.getByRole('button', { name: 'Save' }).click();
    const principal = async () => (await caseNow()).persons.find(({ role }: { role: string }) => role === 'principal');
    await until(async () => (await principal()).travelFitness === 'fit-with-conditions');

    const who = page.getByRole('region', { name: 'The person' });
    await who.getByRole('button').first().click();
    await who
      .getByRole('button', { name: /^Correct or add/ })
      .first()
      .click();
    await who.getByLabel('Date or year of birth').fill('1990');
    await who.getByLabel('Telephone').fill('+1 555 0177');
    await who.getByLabel('How to reach them without putting them in danger').fill('Message, never call.');
    const identity = { names: [{ given: 'Ada', family: 'Example' }], contact: { address: '1 Shelter Street' } };
    const moved = (travelling as { personRef: string; role: string }[]).map(({ personRef, role }) => ({
      personRef,
      role,
      ...(role === 'principal' && { identity }),
    }));
    await changedBeside(mesh, page, caseRef, { persons: moved });
    await who.getByText('1 Shelter Street').waitFor();
    expect(await barriers(page)).toEqual([]);
    await who.getByRole('button', { name: 'Save' }).click();
    await until(async () => (await caseNow()).facts.ageBand === '30-59');
    await who.getByText('Message, never call.').waitFor();
    expect(await who.first().innerText()).toContain('1 Shelter Street');
    // While her form is open, the first button is her child's.
    await who.getByRole('button', { name: 'Save' }).waitFor({ state: 'detached' });
    // Under another name she is another person, and the first is no longer corrected.
    const correct = who.getByRole('button', { name: /^Correct or add/ });
    await correct.first().click();
    await who.getByLabel(saying('travellers:family')).fill('Married');
    await who.getByLabel('Date or year of birth').fill('1985');
    await who.getByRole('button', { name: 'Save' }).click();
    const replace = who.getByRole('button', { name: /^Record as another person/ });
    await replace.click();
    await who.getByText(saying('travellers:replace-sure')).waitFor();
    expect((await principal()).personRef).toBe(moved.find(({ role }) => role === 'principal')?.personRef);
    await who.getByRole('button', { name: 'Yes, do it' }).click();
    await who.getByText('Ada Married').waitFor();
    await who.getByRole('button', { name: 'Save' }).waitFor({ state: 'detached' });
    await who.getByText('Ada Example').waitFor();
    await until(async () => (await correct.count()) === 3);
    // Her child stays her child, and a yes is to what was asked about.
    await who.getByText('Ben', { exact: true }).locator('xpath=following::button[1]').click();
    for (const given of ['Karim', 'Tomas']) {
      await who.getByLabel('Given names').fill(given);
      await replace.waitFor({ state: 'detached' });
      await who.getByRole('button', { name: 'Save' }).click();
      await replace.waitFor();
    }
    await replace.click();
    await who.getByRole('button', { name: 'Yes, do it' }).click();
    await who.getByText('Tomas').waitFor();
    expect((await caseNow()).persons.filter(({ relation }: { relation?: string }) => relation === 'child')).toHaveLength(2);
  });

  test('what is refused reads in the language of the page, beside the field and above the button', async () => {
    const page = await consoles.at('sara.senior', '/who-pays', { language: 'fr' });
    for (const [label, value] of [
      ['Qui paie ?', 'Fonds'],
      ['Au plus, pour un retour', '4000'],
      ['Monnaie', 'XQX'],
      ['Mois payés', '6'],
      ['Jours entre la facture', '30'],
    ] as const)
      await page.getByLabel(label).fill(value);
    await page.context().setOffline(true);
    await page.getByRole('button', { name: 'Enregistrer' }).click();
    await page.getByRole('alert', { name: 'Le serveur est injoignable' }).waitFor();
    await page.context().setOffline(false);
    await page.getByRole('button', { name: 'Enregistrer' }).click();
    const notice = page.getByRole('alert', { name: 'Quelque chose ne va pas encore dans ce formulaire' });
    const sentence = 'Écrivez la monnaie en trois lettres, par exemple EUR.';
    await notice.getByText(sentence).waitFor();
    expect(await notice.getByRole('listitem').allInnerTexts()).toEqual([`Monnaie, par exemple EUR ${sentence}`]);
    expect(await notice.innerText()).not.toMatch(/must|Some fields|#\//);
    expect(await page.getByText(sentence).count()).toBe(2);
    expect(await barriers(page)).toEqual([]);
  });

  test('a senior officer says on a phone who pays, and partners that are asked from then on read it', async () => {
    const { mesh } = consoles;
    const page = await consoles.at('sara.senior', '/who-pays', { width: 360 });
    await page.getByText('Nobody has said yet who pays.').waitFor();
    for (const [label, value] of [
      ['Who pays?', 'Return Fund'],
      ['At most, for one return', '4000'],
      ['Months after arrival', '6'],
      ['Days from the invoice', '30'],
    ] as const)
      await page.getByLabel(label).fill(value);
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByText(/^All other countries: Return Fund pays up to €4,000.00 in all, for 6 months/).waitFor();
    expect(await barriers(page)).toEqual([]);

    const { body } = await requestFor(mesh, await registered(mesh, baselineCase(mesh)));
    expect(body.funding).toEqual({ payer: 'Return Fund', currency: 'EUR', most: 4000, months: 6, paidWithinDays: 30 });
    const officer = await consoles.at('olga.officer', '/who-pays');
    await officer.getByText('A senior officer says who pays.').waitFor();
    expect(await officer.getByRole('button', { name: 'Save' }).count()).toBe(0);
  });

  test('an officer and a monitor read why nobody was asked for support, partner by partner', async () => {
    const { mesh } = consoles;
    const places = [{ country: 'GH', label: 'Office' }];
    const made = await mesh.send('otto.operator', 'post', '/api/partners', { name: 'Anchor', organisation: 'ngo-anchor', places });
    expect(made.status).toBe(201);
    const facts = { destinationCountry: 'GH', destinationRegion: 'GH-AA', languages: ['en'] };
    const page = await consoles.at('olga.officer', `/returns/${await registered(mesh, baselineCase(mesh, { facts }))}`);
    const support = page.getByRole('region', { name: 'Who was asked, and who was not?' });
    await support.getByText('Today no partner can give anything of what is needed.').waitFor();
    await support.getByText(/^Anchor: Nobody has vetted it\..* Nobody there speaks a language of the person\./).waitFor();
    expect(await barriers(page)).toEqual([]);
    const monitor = await consoles.at('mona.monitor', new URL(page.url()).pathname);
    await monitor.getByText(/^Anchor: Nobody has vetted it\./).waitFor();
    await support.getByLabel('Which partner?').selectOption({ label: 'Anchor' });
    await support.getByRole('button', { name: 'Keep from this case' }).click();
    await support.getByText('Anchor: is kept from this case').waitFor();
    const senior = await consoles.at('sara.senior', new URL(page.url()).pathname);
    await senior.getByRole('button', { name: 'Admit again: Anchor' }).click();
    await senior.getByText(/^Anchor: Nobody has vetted it\./).waitFor();
  });

  test('an officer moves a return to the days on which a partner can help, and the promise counts', async () => {
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh));
    const { id } = await requestFor(mesh, caseRef);
    const proposed = { coversFrom: dayFrom(mesh, 23), coversTo: dayFrom(mesh, 30), persons: 1 };
    expect((await mesh.send('carla.coordinator', 'post', `/api/support-requests/${id}/counter-offers`, proposed)).status).toBe(201);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    const notes = page.getByRole('region', { name: 'Partners wait for an answer' });
    await notes.getByRole('button', { name: 'Yes, we move it' }).click();
    await notes.waitFor({ state: 'detached' });
    const { travelWindow } = (await mesh.get('olga.officer', `/api/returns/${caseRef}`)).body;
    expect(travelWindow).toEqual({ earliest: dayFrom(mesh, 23), latest: dayFrom(mesh, 23) });
    await inState(mesh, caseRef, 'ready-for-decision');
  });

  test('a partner without a network says that the person is in danger, twice: each is kept, and help is called when there is one', async () => {
    const { mesh } = consoles;
    const caseRef = await left(mesh);
    const { id } = await requestFor(mesh, caseRef);
    const page = await consoles.at('carla.coordinator', `/requests/${id}`, { width: 360 });
    const danger = page.getByRole('region', { name: 'Is the person in danger?' });
    await danger.waitFor();
    await page.getByText('Albania, Tiranë').waitFor();
    await page.getByText('People who come along and depend on the person').waitFor();
    await page.context().setOffline(true);
    for (const [turn, what] of ['Threatened', 'Harmed'].entries()) {
      await danger.getByLabel('What has happened?').selectOption(what);
      await danger.getByRole('button', { name: 'Send', exact: true }).click();
      await page.getByText(`Not sent yet: ${turn + 1}`).waitFor();
    }
    await danger.getByText(/^Nobody has been called yet/).waitFor();
    expect(await barriers(page)).toEqual([]);
    // A proxy that answers in the gateway's place has delivered nothing.
    await page.route('**/concern', (route) => route.fulfill({ status: 502, headers: { 'content-length': '0' } }), { times: 2 });
    await page.context().setOffline(false);
    await danger.getByText('It is on record, and help is called.').waitFor();
    const said = await mesh.rows('reintegration-partner', 'SELECT safety FROM concern WHERE case_ref = $1 ORDER BY safety', [caseRef]);
    expect(said).toEqual([{ safety: 'harmed' }, { safety: 'threatened' }]);

    // The gateway's key is replaced while a report waits.
    await page.route('**/concern', (route) => route.abort());
    await danger.getByLabel('What has happened?').selectOption('Harmed');
    await danger.getByRole('button', { name: 'Send', exact: true }).click();
    await page.getByText('Not sent yet: 1').waitFor();
    const me = await page.evaluate<object>(`fetch('/auth/me').then((answer) => answer.json())`);
    await page.route('**/auth/me', (route) => route.fulfill({ json: { ...me, keepingKeys: [btoa('k'.repeat(32))] } }));
    await page.reload();
    const lost = page.getByRole('alert').filter({ hasText: 'was not sent and can no longer be opened' });
    await lost.getByText(caseRef.slice(-8)).waitFor();
    expect(await barriers(page)).toEqual([]);
    await lost.getByRole('button', { name: 'Discard this report' }).click();
    await lost.waitFor({ state: 'detached' });
    await page.unroute('**/concern');

    // A device that can keep nothing sends at once, and says where it could not.
    await page.evaluate(`{
        const { put } = IDBObjectStore.prototype;
        IDBObjectStore.prototype.put = function (...kept) {
          const request = put.apply(this, kept);
          request.addEventListener('success', () => this.transaction.abort());
          return request;
        };
      }`);
    await page.context().setOffline(true);
    await danger.getByLabel('What has happened?').selectOption('contacted-by-traffickers');
    await danger.getByRole('button', { name: 'Send', exact: true }).click();
    await danger.getByRole('alert', { name: 'The server cannot be reached' }).waitFor();
    await page.context().setOffline(false);
    await danger.getByRole('button', { name: 'Send', exact: true }).click();
    await danger.getByText('It is on record, and help is called.').waitFor();
    expect(await mesh.rows('reintegration-partner', 'SELECT FROM concern WHERE case_ref = $1', [caseRef])).toHaveLength(3);

    // Whose promise is over stays until another partner leads, unless it has a conflict of interest; nothing is left that could stand.
    await page.getByText('We cannot keep it any more').waitFor();
    await mesh.rows(
      'reintegration-partner',
      `UPDATE confirmation SET state = 'lapsed', ended_at = now(), valid_until = now(), due_at = NULL WHERE case_ref = $1`,
      [caseRef],
    );
    await page.reload();
    await page.getByText(/^Your promise has ended, and another partner is being looked for/).waitFor();
    expect(await page.getByText('Yes, it still stands').count()).toBe(0);
    const reasons = page.getByLabel('We cannot keep it any more').locator('option:not([value=""])');
    expect(await reasons.getAttribute('value')).toBe('conflict-of-interest');
    expect(await barriers(page)).toEqual([]);

    const profile = await consoles.at('ana.analyst', '/countries/AL');
    await profile.getByText(/^Cases that partners reported: up to 5, the latest in /).waitFor();
    expect(await barriers(profile)).toEqual([]);
  });

  test('an officer reads in the history which consent was taken back, and by which figures two reviews differ', async () => {
    const { mesh } = consoles;
    const facts = { destinationCountry: 'GE', destinationRegion: 'GE-TB' };
    const caseRef = await registered(mesh, baselineCase(mesh, { facts }));
    const { persons } = await inState(mesh, caseRef, 'awaiting-support');
    const no = { personRef: persons[0].personRef as string, code: 'CN-06', given: false };
    expect((await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/consents`, no)).status).toBe(201);
    const worse = {
      ...{ indicator: 'wgi-political-stability', value: '2', publisher: 'invented', edition: 'newer', referencePeriod: 'last year' },
      ...{ referenceEnd: dayFrom(mesh, 0), licence: 'none', source: 'invented for this test' },
    };
    expect((await mesh.send('ana.analyst', 'post', '/api/countries/GE/indicators', worse)).status).toBe(201);
    await until(async () => (await mesh.get('olga.officer', `/api/risk-reviews?caseRef=${caseRef}`)).body.items.length === 2);

    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await page.getByText('The monitor may know who the person is: Does not agree').waitFor();
    await page.getByRole('button', { name: 'Show the risk reviews' }).click();
    const reviews = page.getByRole('region', { name: 'Risk reviews' });
    await reviews.getByText(/^Political stability and absence of violence, rank in per cent: .* → .2 /).waitFor();
    expect(await reviews.getByRole('listitem').allInnerTexts()).not.toContainEqual(expect.stringMatching(/^(D\d|[a-z]+-)/));
    expect(await barriers(page)).toEqual([]);
  });

  test('a partner says nothing about somebody it did not reach, and what became of the help once it did', async () => {
    const { mesh } = consoles;
    const caseRef = await left(mesh);
    const arrival = { condition: 'safe', at: mesh.clock.now().toISOString() };
    expect((await mesh.send('carla.coordinator', 'post', `/api/returns/${caseRef}/arrival`, arrival)).status).toBe(201);
    await firstVisitDue(mesh, caseRef);
    const page = await consoles.at('carla.coordinator', '/follow-ups');
    const opened: string[] = [];
    const open = async () => {
      const link = page.locator(`li a${opened.map((href) => `:not([href="${href}"])`).join('')}`).first();
      opened.push((await link.getAttribute('href'))!);
      await link.click();
    };
    const send = async () => {
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: 'Send the report' }).click();
      await page.getByText('Thank you. It has been recorded.').waitFor();
    };
    await open();
    await page.getByLabel('By telephone').check();
    await page.getByLabel('Safe', { exact: true }).check();
    await page.getByLabel('Not reached').check();
    await page.getByRole('region', { name: 'Is the person in danger?' }).waitFor();
    expect(await page.getByText('Is the person safe?').count()).toBe(0);
    await send();

    // It stays on the list, for the day on which she is found.
    await show(page, '/follow-ups');
    await page.locator(`li a[href="${opened[0]!}"]`).getByText('Not reached').click();
    await page.getByLabel('Not reached').check();
    await page.getByText(/^That is on record already/).waitFor();
    await page.getByRole('button', { name: 'Send the report', disabled: true }).waitFor();
    // She is not found by a call whose hour nobody gave, or that was made before she was missed.
    await page.getByLabel('By telephone').check();
    await page.getByLabel('Safe', { exact: true }).check();
    await page.getByLabel('None', { exact: true }).check();
    await page.getByRole('button', { name: 'Send the report', disabled: true }).waitFor();
    await page.getByLabel('When did you reach the person?').fill('2026-01-05T10:00');
    await page.getByRole('button', { name: 'Send the report' }).click();
    await page
      .getByText(/This is too long ago/)
      .last()
      .waitFor();
    await page.getByRole('button', { name: 'Discard this report' }).click();
    await page.getByText('This was not accepted').waitFor({ state: 'hidden' });

    await show(page, '/follow-ups');
    await open();
    await page.getByText(/^This visit can be reported from/).waitFor();
    await page.getByLabel('By telephone').check();
    await page.getByLabel('Safe', { exact: true }).check();
    await page
      .getByRole('radiogroup', { name: /^Signs/ })
      .getByLabel('Not known')
      .check();
    await page.getByRole('button', { name: 'More questions' }).click();
    await page.getByLabel('Housing').selectOption('Stable');
    await page.getByLabel('How does the person rate it').selectOption('4');
    await page.getByLabel('Psycho-social counselling').selectOption('Partly');
    await send();
    const reports = await mesh.rows<{ report: object }>(
      'reintegration-partner',
      `SELECT report FROM follow_up WHERE case_ref = $1 AND state = 'recorded' ORDER BY month DESC`,
      [caseRef],
    );
    expect(reports.map(({ report }) => report)).toEqual([
      { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' },
      {
        contact: 'call',
        safety: 'safe',
        retrafficking: 'unknown',
        happenedAt: expect.any(String),
        housing: 'stable',
        rating: 4,
        services: [{ service: 'SV-08', delivered: 'partly' }],
      },
    ]);

    // That was before its time, so the visit is still to be made. A report that comes too late for it is shown the way for danger.
    await show(page, '/follow-ups');
    await show(page, opened[1]!);
    await page.getByLabel('By telephone').check();
    await mesh.rows('reintegration-partner', `UPDATE follow_up SET state = 'stopped' WHERE case_ref = $1 AND state = 'planned'`, [caseRef]);
    await until(async () => {
      // Back in the network, a list that is some seconds old is fetched anew.
      await page.evaluate("dispatchEvent(new Event('offline')); dispatchEvent(new Event('online'))");
      return page.getByText(/^This visit can be reported from/).isHidden();
    }, 60_000);
    await page.getByLabel('Safe', { exact: true }).check();
    await page
      .getByRole('radiogroup', { name: /^Signs/ })
      .getByLabel('None', { exact: true })
      .check();
    await page.getByRole('button', { name: 'Send the report' }).click();
    await page
      .getByText(/has alerted nobody/)
      .nth(1)
      .waitFor();
    await page.getByRole('region', { name: 'Is the person in danger?' }).waitFor();
  });

  test('a journey ends in the time zone of the country to which it leads, wherever the officer sits', async () => {
    const caseRef = await ready(consoles.mesh);
    const page = await consoles.at('olga.officer', '/returns');
    await page.getByRole('button', { name: 'Choose several' }).click();
    await page.getByLabel(`Choose case ${caseRef.slice(-8)}`).check();
    await page.getByRole('combobox', { name: 'What do you want to do for the chosen cases?' }).selectOption('journey');
    const zones = page.getByLabel('Time zone of arrival');
    const chosen = async () => Promise.all((await zones.all()).map((zone) => zone.inputValue()));
    await zones.waitFor();
    expect(await chosen()).toEqual(['Europe/Tirane']);
    await page.getByRole('button', { name: 'Add a leg' }).click();
    await zones.last().waitFor();
    expect(await chosen()).toEqual(['', 'Europe/Tirane']);
    // A stop is asked for its region too: it may be a place of risk.
    const first = page.getByRole('group', { name: 'Leg 1' });
    await first.getByLabel('Country of arrival').selectOption('AL');
    await first.getByLabel('Region of arrival').selectOption('AL-02');
  });

  test('a liaison answers for either of two partners that are asked for the same case', async () => {
    const { mesh } = consoles;
    const [past, future] = [dayFrom(mesh, -1), dayFrom(mesh, 700)];
    const papers = { codeOfConductOn: past, conflictDeclaredOn: past, vettingExpiresOn: future, registrationExpiresOn: future };
    const alike = { ...papers, dataProtectionUntil: future, hasAccount: false, languages: ['en'], specialisations: ['trafficking'] };
    const names = ['Hamlet', 'Hearth'];
    for (const name of names) {
      const partner = { ...alike, name, organisation: `ngo-${name.toLowerCase()}`, places: [{ country: 'AM', label: 'Office' }] };
      const { body } = await mesh.send('otto.operator', 'post', '/api/partners', partner);
      const path = `/api/partners/${String(body.partnerId)}`;
      expect((await mesh.send('otto.operator', 'post', `${path}/services`, { code: 'SV-01', places: 5 })).status).toBe(201);
      await changedByTwo(mesh, (await mesh.get('otto.operator', path)).body as { partnerId: string; version: number }, {
        status: 'vetted',
      });
    }
    const facts = { destinationCountry: 'AM', destinationRegion: 'AM-ER', languages: ['en'] };
    await requestFor(mesh, await registered(mesh, baselineCase(mesh, { facts })), 'leo.liaison');
    for (const name of names) {
      const page = await consoles.at('leo.liaison', '/requests');
      await inLongList(page.getByRole('link', { name }), 'click');
      await page.getByRole('group', { name: `You answer for a partner: ${name}` }).waitFor();
    }
  });

  test('a partner has met her and not taken her over, and hears from her family that she is trafficked again', async () => {
    const { mesh } = consoles;
    const caseRef = await left(mesh);
    const { id } = await requestFor(mesh, caseRef);
    const page = await consoles.at('casper.caseworker', `/requests/${id}`, { width: 360 });
    await page.getByRole('button', { name: 'Met earlier?' }).click();
    await page.getByLabel('When was the person met?').fill('2002-01-01T10:00');
    await page.getByRole('button', { name: 'Met, but not in our care' }).click();
    await until(async () =>
      (await mesh.get('mona.monitor', `/api/alerts?caseRef=${caseRef}&code=AL-17`)).text.includes('handover-refused'),
    );
    const danger = page.getByRole('region', { name: 'Is the person in danger?' });
    await danger.getByLabel('What has happened?').selectOption('Signs of being trafficked again: Suspected');
    await danger.getByRole('button', { name: 'Send', exact: true }).click();
    await danger.getByText('It is on record, and help is called.').waitFor();
    const said = 'SELECT state, safety, retrafficking FROM concern JOIN arrival USING (case_ref) WHERE case_ref = $1';
    expect(await mesh.rows('reintegration-partner', said, [caseRef])).toEqual([
      { state: 'not-met', safety: 'unknown', retrafficking: 'suspected' },
    ]);
    await until(async () => (await mesh.get('olga.officer', `/api/returns/${caseRef}/timeline`)).text.includes('arrival-concern'));
    const officer = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await officer.locator('[aria-labelledby=timeline]').getByText('Signs of being trafficked again: Suspected').waitFor();
  });

  test('a partner whose clock is fast is asked when she was met, and that hour is on record', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    await takenAway(mesh, caseRef, `${dayFrom(mesh, -2)}T08:00:00Z`);
    const { id } = await requestFor(mesh, caseRef);
    const rows = (sql: string) => mesh.rows('reintegration-partner', `${sql} WHERE case_ref = $1`, [caseRef]);
    const page = await consoles.at('casper.caseworker', `/requests/${id}`, { width: 360 });
    const [safe, hour] = [page.getByRole('button', { name: 'Arrived and safe' }), page.getByLabel('When was the person met?')];
    await page.getByRole('button', { name: 'Met earlier?' }).click();
    await hour.press('1');
    await safe.click();
    await Promise.all([page.waitForResponse('**/arrival'), page.getByRole('button', { name: 'Nobody came' }).click()]);
    await hour.waitFor({ state: 'detached' });
    expect(await rows('SELECT state FROM arrival')).toEqual([{ state: 'not-met' }]);

    const at = new Date(mesh.clock.now().getTime() + 600_000).toISOString();
    await page.route('**/arrival', (route) => route.continue({ postData: { condition: 'safe', at } }), { times: 1 });
    await safe.click();
    const timeZone = await page.locator(`#${(await hour.getAttribute('aria-describedby'))!}`).innerText();
    expect(await barriers(page)).toEqual([]);
    const met = new Date(`${dayFrom(mesh, -2)}T14:30:00Z`);
    await hour.fill(met.toLocaleString('sv', { timeZone }).slice(0, 16).replace(' ', 'T'));
    await safe.click();
    await inState(mesh, caseRef, 'arrived');
    expect(await rows('SELECT arrived_at AS at FROM arrival')).toEqual([{ at: met }]);
  });

  test('a worrying arrival is said as that in alert and history, and a partner is told when no promise stands', async () => {
    const { mesh } = consoles;
    const caseRef = await left(mesh);
    const { id } = await requestFor(mesh, caseRef);
    const partner = await consoles.at('casper.caseworker', `/requests/${id}`);
    await partner.getByRole('button', { name: 'Met, but not in our care' }).click();
    await partner.getByText(saying('partner:arrival.recorded')).waitFor();
    await partner.getByRole('button', { name: 'In our care, but something worries us' }).click();
    await inState(mesh, caseRef, 'arrived');
    const worry = 'The person has arrived, but something worries the partner';
    const monitor = await consoles.at('mona.monitor', '/alerts');
    await monitor.getByRole('button', { name: `I take care of it: ${worry}` }).waitFor();
    const officer = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await officer.locator('[aria-labelledby=timeline]').getByText(worry).waitFor();

    const other = randomUUID();
    const none = partner.getByText(`No promise of yours stands for case ${other.slice(-8)}.`);
    const isOfCase = (url: URL): boolean => url.searchParams.has('caseRef');
    await partner.route(isOfCase, (route) => route.fulfill({ status: 500, json: {} }));
    await show(partner, `/requests?case=${other}`);
    const again = partner.getByRole('button', { name: 'Try again' });
    await again.waitFor();
    expect(await none.count()).toBe(0);
    await partner.unroute(isOfCase);
    await again.click();
    await none.waitFor();
    expect(await barriers(partner)).toEqual([]);
  });

  test('the arrival of several asks for all of them, and that of a child for its guardian', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    await takenAway(mesh, caseRef, `${dayFrom(mesh, -2)}T08:00:00Z`);
    const { id } = await requestFor(mesh, caseRef);
    const page = await consoles.at('casper.caseworker', '/requests', { width: 360 });
    await page.route(`**/api/support-requests/${id}`, async (route) => {
      const { body } = await mesh.get('casper.caseworker', `/api/support-requests/${id}`);
      await route.fulfill({ json: { ...body, dependants: 2, toGuardian: true } });
    });
    await show(page, `/requests/${id}`);
    const arrival = page.getByRole('region', { name: 'People expected: 3' });
    await arrival.getByRole('button', { name: 'safe with the confirmed guardian' }).waitFor();
    for (const [name, reason] of [
      ['somebody is missing', 'somebody-missing'],
      ['not handed to the confirmed guardian', 'handover-refused'],
    ] as const) {
      await arrival.getByRole('button', { name }).click();
      await until(async () => (await mesh.get('mona.monitor', `/api/alerts?caseRef=${caseRef}`)).text.includes(reason));
    }
    expect(await mesh.rows('reintegration-partner', 'SELECT state FROM arrival WHERE case_ref = $1', [caseRef])).toEqual([
      { state: 'not-met' },
    ]);
    const worry = arrival.getByRole('button', { name: 'is with the confirmed guardian, but something worries us' });
    await arrival.getByRole('button', { name: saying('partner:arrival.earlier') }).click();
    await arrival.getByLabel(saying('partner:arrival.hour')).fill(`${dayFrom(mesh, -1)}T08:00`);
    await worry.click();
    await arrival.getByText('the arrival is not confirmed').waitFor();
    await arrival.getByLabel(saying('partner:arrival.hour')).fill('');
    await page.route(`**/api/support-requests/${id}`, (route) => route.abort());
    await worry.click();
    await inState(mesh, caseRef, 'arrived');
    await page.getByRole('button', { name: 'Try again' }).waitFor();
    expect(await arrival.getByRole('status').innerText()).toMatch(saying('partner:arrival.recorded'));
  });

  test('an officer requires further help for an approved return, twice: it waits for a partner and a new decision', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    const approval = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
    await mesh.send(
      'olga.officer',
      'post',
      `/api/returns/${caseRef}/decision`,
      approval,
      (await caseOf(mesh, caseRef)).body.revision as number,
    );
    await inState(mesh, caseRef, 'approved');
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    for (const service of ['Trauma and mental-health care', 'Specialist treatment and medicine']) {
      await page.getByLabel('Further help that the person needs').selectOption(service);
      await page.getByRole('button', { name: 'Require it too' }).click();
      await page.locator('[aria-labelledby=support]').getByRole('listitem').filter({ hasText: service }).first().waitFor();
    }
    expect(await barriers(page)).toEqual([]);
    expect(await page.getByLabel('Further help that the person needs').innerText()).not.toMatch(/tracing|guardian|Trauma/i);
    expect((await caseOf(mesh, caseRef)).body).toMatchObject({ state: 'suspended', addedServices: ['SV-07', 'SV-06'] });
    await confirmed(mesh, caseRef);
    await until(async () => (await caseOf(mesh, caseRef)).body.support.uncovered.length === 0);
    expect((await caseOf(mesh, caseRef)).body).toMatchObject({ state: 'suspended', turn: { about: 'decision-again' } });
  });

  test('a promise in doubt invites no signature and no departure, and is not answered from a page that has not shown the doubt', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    // Without the alert, on which an open page would fetch it.
    const doubt = () =>
      mesh.rows('reintegration-partner', 'UPDATE confirmation SET in_doubt = true, times_doubted = times_doubted + 1 WHERE case_ref = $1', [
        caseRef,
      ]);
    await doubt();
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    const awaited = 'A partner has to say whether its promise still stands.';
    await page.locator('[aria-labelledby=decision]').getByText(awaited).waitFor();
    await page.getByText('the partner has to confirm it again').first().waitFor();
    expect([await page.getByLabel('Approve the return').count(), await page.getByText('Nothing stands in the way').count()]).toEqual([
      0, 0,
    ]);

    const partner = await consoles.at('carla.coordinator', `/requests/${(await requestFor(mesh, caseRef)).id}`);
    const stands = partner.getByRole('button', { name: 'Yes, it still stands' });
    await stands.waitFor();
    // A second doubt looks like the first: the name tells that the page has fetched it.
    await doubt();
    await partner.route('**/api/support-requests/*', async (route) => {
      const { body } = await mesh.get('carla.coordinator', new URL(route.request().url()).pathname);
      await route.fulfill({ json: { ...body, confirmation: { ...body.confirmation, alternate: 'Fetched Behind' } } });
    });
    await partner.evaluate(`{
      const { now } = Date;
      Date.now = () => now() + 10_000;
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
      setTimeout(() => (Date.now = now));
    }`);
    await partner.getByText('Fetched Behind').waitFor();
    await partner.unroute('**/api/support-requests/*');
    await stands.click();
    await partner.getByText(saying('refusals:doubt-not-seen')).waitFor();
    await stands.click();
    await partner.getByText(saying('partner:keep.in-doubt')).waitFor({ state: 'detached' });

    const approval = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
    const { revision } = (await caseOf(mesh, caseRef)).body;
    await mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approval, revision as number);
    await page.getByText('Yes: the return is approved.').waitFor();
    await doubt();
    await page.reload();
    await page.locator('[aria-labelledby=departure]').getByText(awaited).waitFor();
  });

  test('her family is sought on her yes; on her no from abroad the partner is told to stop, and still looks after her', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    const form = page.getByRole('form', { name: 'The person decides about each service' });
    await form.getByLabel('Service').selectOption('SV-15');
    await form.getByLabel('Where is what the person signed filed?').fill('Form 7 of the file');
    await form.getByRole('button', { name: 'Record the choice' }).click();
    await until(async () => (await caseOf(mesh, caseRef)).body.support?.uncovered.includes('SV-15'));
    await confirmed(mesh, caseRef);
    await takenAway(mesh, caseRef);
    const handed = async () => (await mesh.get('carla.coordinator', `/api/returns/${caseRef}/handover`)).body.services as string[];
    await until(async () => (await handed()).includes('SV-15'));

    await page.reload();
    expect(await form.getByLabel('What does the person want?').innerText()).not.toContain('Wants it');
    await form.getByRole('button', { name: 'Record the choice' }).click();
    await form.getByText(/This ends the search/).waitFor();
    expect(await barriers(page)).toEqual([]);
    await until(async () => !(await handed()).includes('SV-15'));
    expect(await handed()).toContain('SV-23');
    const partner = await consoles.at('carla.coordinator', '/alerts');
    await inLongList(partner.getByText(saying('alerts:do.tracing-over')), 'waitFor');
  });

  describe('of a mother with her child, whose return is approved', () => {
    const reasons = 'Every safeguard is satisfied and support is confirmed.';
    let caseRef: string;
    async function done(user: DemoUserName, what: string, body: object): Promise<void> {
      const { revision } = (await caseOf(consoles.mesh, caseRef)).body;
      const answer = await consoles.mesh.send(user, 'post', `/api/returns/${caseRef}/${what}`, body, revision as number);
      if (answer.status >= 300) throw new Error(`${what}: ${JSON.stringify(answer.body)}`);
    }
    beforeAll(async () => {
      const { mesh } = consoles;
      const alone = baselineCase(mesh) as { persons: object[]; evidence: object[] };
      const known = { travelFitness: 'fit', destinationAdmission: 'national', bestInterestsOutcome: 'for-return' };
      const child = { role: 'accompanying', relation: 'child', ageBand: '0-11', ...known, identity: somebody(dayFrom(mesh, -2_000)) };
      const paper = { kind: 'EV-18', issuerRole: 'panel', basis: 'shown', outcome: 'favourable', validFrom: dayFrom(mesh, 0) };
      caseRef = await ready(mesh, { ...alone, persons: [...alone.persons, child], evidence: [...alone.evidence, paper] });
      await done('olga.officer', 'decision', { outcome: 'approve', reasons });
      // In her session: the token of a test is of another issuer, and so of another account.
      const senior = await consoles.at('sara.senior', '/nowhere');
      const signature = {
        path: `/api/returns/${caseRef}/second-approval`,
        revision: String((await caseOf(mesh, caseRef)).body.revision),
        reasons,
      };
      const status = await senior.evaluate(async ({ path, revision, ...body }) => {
        const { csrfToken } = (await (await fetch('/auth/me')).json()) as { csrfToken: string };
        const headers = {
          'content-type': 'application/json',
          'x-csrf-token': csrfToken,
          'if-match': `"${revision}"`,
          'idempotency-key': crypto.randomUUID(),
        };
        return (await fetch(path, { method: 'POST', headers, body: JSON.stringify(body) })).status;
      }, signature);
      expect(status).toBe(200);
    });

    test('an officer reads that the time to object waits for the guardian, and who that is', async () => {
      const page = await consoles.at('olga.officer', `/returns/${caseRef}/letter`);
      const form = page.getByRole('form', { name: 'The person was told' });
      const record = async () => {
        await form.getByLabel('They understood it').check();
        await form.getByRole('button', { name: 'Record it' }).click();
      };
      expect(await form.innerText()).toMatch(/begins: The person, The guardian.*mother or father travels with their own children/s);
      await record();
      await form.getByText(saying('papers:told.not-begun')).waitFor();
      await form.getByText(/begins: The guardian$/).waitFor();
      await form.getByLabel('The guardian').check();
      await record();
      await page.getByText(saying('papers:told.done')).waitFor();
    });

    test('who signed is not offered to end a stop, and reads who has to', async () => {
      await done('mona.monitor', 'stop', { reasons: 'Her uncle waits at the airport.' });
      const page = await consoles.at('sara.senior', `/returns/${caseRef}`);
      const stopped = page.getByRole('region', { name: 'This return is stopped' });
      expect(await stopped.innerText()).toContain('Another senior officer must');
      expect(await stopped.getByRole('button').count()).toBe(0);
    });
  });

  test('a name stays on the page of a partner without a network, and leaves it with the approval, with her no, or when the partner is barred', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    const path = `/api/returns/${caseRef}`;
    const { revision } = (await caseOf(mesh, caseRef)).body;
    await mesh.send(
      'olga.officer',
      'post',
      `${path}/decision`,
      { outcome: 'approve', reasons: 'Every safeguard is satisfied.' },
      revision as number,
    );
    const { id } = await requestFor(mesh, caseRef);
    const page = await consoles.visit(`/auth/sign-in?return_to=/requests/${id}`, { width: 360 });
    // Nothing depends on an event: none is sent to whoever is barred.
    await page.addInitScript(`globalThis.EventSource = class {
      addEventListener(kind, hear) { if (kind === 'heartbeat') hear({ data: '{"live":true,"seconds":3600}' }); }
      close() {}
    }`);
    await page.clock.install();
    await page.locator('[value="casper.caseworker"]').click();
    await page.getByRole('button', { name: 'Show whom we meet' }).click();
    const name = page.getByText('Name: Invented');
    await name.waitFor();
    const later = () => page.clock.fastForward(30_000);

    await page.route('**/handover/extent', (route) => route.abort(), { times: 1 });
    await later();
    await later();
    expect(await name.count()).toBe(1);

    await mesh.send('mona.monitor', 'post', `${path}/stop`, { reasons: 'Wait.' });
    await later();
    await name.waitFor({ state: 'detached' });
    await page.getByText(saying('refusals:handover-closed')).waitFor();
    const reads = `SELECT FROM audit_entry WHERE subject = $1 AND action = 'handover.read' AND detail ->> 'outcome' = 'read'`;
    expect(await mesh.rows('intake', reads, [caseRef])).toHaveLength(1);

    const emergency = page.getByRole('button', { name: 'Open the name in an emergency' });
    await emergency.click();
    await page.getByLabel('What is happening, and why can it not wait?').fill('We hear that somebody is looking for her.');
    await emergency.click();
    await name.waitFor();
    const word = { personRef: (await caseOf(mesh, caseRef)).body.persons[0].personRef, code: 'CN-02' };
    expect((await mesh.send('olga.officer', 'post', `${path}/consents`, { ...word, given: false })).status).toBe(201);
    // Also where it cannot be read anew, as when the sign-in is no longer fresh.
    await page.route('**/emergency-access', () => undefined);
    await later();
    await name.waitFor({ state: 'detached' });
    expect((await mesh.send('sara.senior', 'post', `${path}/consents`, { ...word, given: true, ...SIGNED })).status).toBe(201);

    await takenAway(mesh, caseRef);
    await page.getByRole('button', { name: 'Try again' }).click();
    await name.waitFor();
    const [partner] = await mesh.rows('reintegration-partner', 'SELECT partner_id AS "partnerId" FROM confirmation WHERE case_ref = $1', [
      caseRef,
    ]);
    await mesh.send('olga.officer', 'post', `/api/support-requests/${id}/bar`, partner);
    await until(async () => (await mesh.get('carla.coordinator', `${path}/handover`)).status === 404);
    await later();
    await name.waitFor({ state: 'detached' });
    await page.getByText(saying('refusals:not-found')).first().waitFor();
    await page.context().close();
  });

  test('what was explained of one decision is not recorded of the next', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    const done = async (user: DemoUserName, what: string, body: object) =>
      (await mesh.send(user, 'post', `/api/returns/${caseRef}/${what}`, body, (await caseOf(mesh, caseRef)).body.revision as number))
        .status;
    const approval = { outcome: 'approve', reasons: 'Every safeguard is satisfied.' };
    await done('olga.officer', 'decision', approval);
    const { decidedAt } = (await mesh.get('olga.officer', `/api/returns/${caseRef}/letter?purpose=safeguard-review`)).body;
    const page = await consoles.at('olga.officer', `/returns/${caseRef}/letter`);
    const understood = page.getByLabel('They understood it');
    await understood.check();
    await done('mona.monitor', 'stop', { reasons: 'Her uncle waits at the airport.' });
    expect(await done('olga.officer', 'decision', { outcome: 'refuse', reasons: 'Her uncle waits at the airport.' })).toBeLessThan(300);
    await page.getByRole('button', { name: 'Go on with this decision' }).click();
    expect(await understood.isChecked()).toBe(false);
    expect(
      await done('olga.officer', 'notified', { told: ['person'], language: 'sq', understood: true, copyHandedOver: true, decidedAt }),
    ).toBe(412);
  });

  test('whoever decides a return that was refused before reads why', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    const [path, { revision }] = [`/api/returns/${caseRef}`, (await caseOf(mesh, caseRef)).body];
    await mesh.send('sara.senior', 'post', `${path}/decision`, { outcome: 'refuse', reasons: 'Her uncle waits at the airport.' }, revision);
    expect((await mesh.send('olga.officer', 'patch', path, { addedServices: ['SV-03'] }, revision)).status).toBe(200);
    const page = await consoles.at('omar.officer', `/returns/${caseRef}`);
    await page.getByText(saying('case:decision.after-refusal')).waitFor();
    await page.getByText('“Her uncle waits at the airport.”').first().waitFor();
  });

  test('a page that no news reaches says so, and still learns of a stop', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    const page = await consoles.visit(`/auth/sign-in?return_to=/returns/${caseRef}`);
    await page.route('**/api/alerts/stream', (route) => route.fulfill({ status: 429 }));
    await page.clock.install();
    await page.locator('[value="olga.officer"]').click();
    await page.getByLabel('Approve the return').waitFor();
    await mesh.send('mona.monitor', 'post', `/api/returns/${caseRef}/stop`, { reasons: 'Her uncle waits at the airport.' });
    await page.clock.fastForward(15_000);
    const notice = page.getByText(saying('app:not-live'));
    await notice.waitFor();
    await page.getByText('Somebody stopped this return.').first().waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.unroute('**/api/alerts/stream');
    await page.clock.fastForward(10_000);
    await notice.waitFor({ state: 'detached' });
    await page.context().close();
  });

  test('a seventh tab is answered; a hidden one still rings, and learns of a stop when it is shown', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    const first = await consoles.signIn('sara.senior', `/returns/${caseRef}`);
    await first.getByLabel('Approve the return').waitFor();
    await first.clock.install();
    let last = first;
    for (let tabs = 1; tabs < 7; tabs += 1) {
      await hide(last);
      last = await first.context().newPage();
      await last.goto(new URL('/alerts', mesh.address).href);
      await show(last, '/alerts');
    }
    await hide(last);
    await last.evaluate(`localStorage.setItem('alert-sound', 'on');
      OscillatorNode.prototype.stop = () => (globalThis.hasRung = true); undefined`);
    const objection = { grounds: 'The family has been threatened again.' };
    expect((await mesh.send('mona.monitor', 'post', `/api/returns/${caseRef}/objections`, objection)).status).toBeLessThan(300);
    await mesh.send('mona.monitor', 'post', `/api/returns/${caseRef}/stop`, { reasons: 'Her uncle waits at the airport.' });
    await until(async () => {
      await last.clock.fastForward(1_000);
      return last.evaluate<boolean>("'hasRung' in globalThis");
    });
    await hide(first, false);
    await first.getByText('Somebody stopped this return.').first().waitFor();
    await first.context().close();
  });

  test('an open case and an open letter name who waits now, and never who waited before', async () => {
    const { mesh } = consoles;
    const caseRef = await ready(mesh);
    await mesh.send(
      'olga.officer',
      'post',
      `/api/returns/${caseRef}/decision`,
      { outcome: 'approve', reasons: 'Every safeguard is satisfied.' },
      1,
    );
    const { body } = await mesh.send('olga.officer', 'post', '/api/journeys', { legs: legsTo(mesh, 'Day desk'), returns: [caseRef] });
    expect(body).toHaveProperty('journeyId');
    const change = (name: string, version: number) =>
      mesh.send('sara.senior', 'patch', `/api/journeys/${body.journeyId}`, { legs: legsTo(mesh, name) }, version);
    const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
    await page.getByRole('button', { name: saying('journey:receiver') }).click();
    await page.getByText('Day desk').waitFor();
    await change('Night desk', 1);
    await page.getByText('Night desk').waitFor();

    await show(page, `/returns/${caseRef}/letter`);
    await page.getByText('Night desk').first().waitFor();
    await page.route('**/api/journeys/*', (route) =>
      route.fulfill({ status: 429, json: { type: 'too-many-requests', title: 'Wait', status: 429 } }),
    );
    await change('Harbour desk', 2);
    const again = page.getByRole('button', { name: 'Try again' });
    await again.waitFor();
    expect(await page.getByText('Night desk').count()).toBe(0);
    await page.unroute('**/api/journeys/*');
    await again.click();
    await page.getByText('Harbour desk').first().waitFor();
  });

  test('the gravest news is told first, also behind newer alerts, and is not closed with another', async () => {
    const usual = { severity: 'info', code: 'AL-01', reasons: [], escalatedTo: null };
    let items: object[] = [{ ...usual, alertId: '2' }];
    const page = await consoles.signIn('sara.senior', '/returns');
    await page.route('**/api/alerts?*', (route) => route.fulfill({ json: { items } }));
    await page.addInitScript("Object.defineProperty(document, 'hidden', { value: true, configurable: true })");
    await page.reload();
    await until(() => page.evaluate<boolean>("performance.getEntries().filter(({ name }) => name.includes('/api/alerts?')).length > 1"));
    items = [
      { ...usual, alertId: '4' },
      ...items,
      { ...usual, alertId: '1', code: 'AL-30', severity: 'high', escalatedTo: 'senior-officer' },
      { ...usual, alertId: '3', code: 'AL-43', severity: 'critical' },
      { ...usual, alertId: '0', severity: 'critical' }, // only moved up from the next portion of the list
    ];
    await hide(page, false);
    const news = page.locator('.news');
    for (const code of ['AL-43', 'AL-30']) {
      await news.getByText(saying(`alerts:${code}`)).waitFor();
      await news.getByRole('button').click();
    }
    await news.waitFor({ state: 'detached' });
    await page.context().close();
  });

  describe('what could not be read does not pass for "all is well"', () => {
    const reasons = 'Every safeguard is satisfied.';
    let caseRef: string;
    let page: Page;
    /** With a status after which the console does not try twice more. */
    const fail = (address: string) =>
      page.route(address, (route) => route.fulfill({ status: 429, json: { type: 'too-many-requests', title: 'Wait', status: 429 } }));
    const alter = (address: string, fields: object) =>
      page.route(address, async (route) => route.fulfill({ json: { ...((await (await route.fetch()).json()) as object), ...fields } }));
    const said = (key: string) => page.getByText(saying(key)).first();
    const again = (part: string) => page.locator(`[aria-labelledby=${part}]`).getByRole('button', { name: 'Try again' });
    const lookAt = (kind: string) => ({
      lastLooks: [{ kind, personRef: null, outcome: null, checkedAt: null }],
      obstacles: [{ guard: 'G-12', code: kind }],
    });
    const alertOf = (alertId: string, code: string, severity: string) => ({
      ...{ alertId, code, severity, state: 'open', reasons: [], raisedAt: '2027-03-01T12:00:00.000Z', count: 1 },
      ...{ caseRef: null, country: null, dueAt: null, acknowledgeBy: null, acknowledgedOrganisation: null, escalatedTo: null },
    });
    beforeAll(async () => {
      caseRef = await ready(consoles.mesh);
      await consoles.mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, { outcome: 'approve', reasons }, 1);
    });
    afterEach(() => page.unrouteAll({ behavior: 'ignoreErrors' }));
    afterAll(() => consoles.leaveAll());

    test('grounds of an objection, doubts about a promise, and what the review asks', async () => {
      page = await consoles.at('sara.senior', '/nowhere');
      const lodged = { objectionId: randomUUID(), lodgedBy: 'monitor', lodgedAt: consoles.mesh.clock.now() };
      await alter(`**/api/returns/${caseRef}`, { objections: [{ ...lodged, grounds: null, outcome: null, stands: true }] });
      await fail('**/api/support-requests?*');
      await fail('**/api/risk-reviews/*/ways');
      await show(page, `/returns/${caseRef}/report`);
      await said('protection:legal.unreadable').waitFor();
      const confirmedHelp = page.getByText(/: confirmed$/);
      expect(await page.getByRole('region', { name: saying('papers:support') }).innerText()).toContain('not checked whether');
      await show(page, `/returns/${caseRef}`);
      await said('case:stop.unreadable').waitFor();
      await said('case:safeguards.incomplete').waitFor();
      await again('support').waitFor();
      expect([await confirmedHelp.count(), await page.locator('[href="#support"][data-done]').count()]).toEqual([0, 0]);
      await page.unroute('**/api/risk-reviews/*/ways');
      await again('safeguards').click();
      await said('case:safeguards.incomplete').waitFor({ state: 'detached' });
    });

    test('a flight that was changed behind a last look, to which a no still needs one click', async () => {
      const { mesh } = consoles;
      const { body } = await mesh.send('olga.officer', 'post', '/api/journeys', { legs: legsTo(mesh, 'Day desk'), returns: [caseRef] });
      page = await consoles.at('olga.officer', '/nowhere');
      await alter('**/departure', lookAt('papers-and-plan'));
      await show(page, `/returns/${caseRef}`);
      const answer = (word: string) => page.getByRole('button', { name: `who will meet them? ${word}` });
      expect(await answer('Yes').isEnabled()).toBe(true);
      await mesh.send('sara.senior', 'patch', `/api/journeys/${body.journeyId}`, { legs: legsTo(mesh, 'Night desk') }, 1);
      await said('journey:rebooked').waitFor();
      await show(page, '/nowhere');
      await show(page, `/returns/${caseRef}`);
      expect([await answer('Yes').isEnabled(), await answer('No').isEnabled()]).toEqual([false, true]);
      await said('case:changed.read').click();
      const [sent] = await Promise.all([page.waitForRequest(/rechecks$/), answer('Yes').click()]);
      expect(sent.postDataJSON().readJourneys).toEqual([`${body.journeyId}:2`]);
    });

    test('the last question of a counsellor', async () => {
      const invited = { userId: `${consoles.mesh.signInIssuer}|konrad.counsellor`, role: 'counsellor' };
      await consoles.mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/access`, invited);
      page = await consoles.at('konrad.counsellor', '/nowhere');
      await fail('**/departure');
      await show(page, `/returns/${caseRef}`);
      await again('last-word').waitFor();
    });

    test('quiet hours, and address and topics of a webhook', async () => {
      page = await consoles.at('mona.monitor', '/nowhere');
      await fail('**/api/subscriptions{,/settings}');
      await alter('**/api/webhooks', { items: [{ webhookId: randomUUID(), url: null, state: 'active' }] });
      await page.route('**/api/webhooks/*/test', (route) =>
        route.fulfill({ status: 409, json: { type: '/problems/address-lost', title: 'Lost', status: 409 } }),
      );
      await show(page, '/alerts/settings');
      const buttons = await page.locator('[aria-labelledby=quiet] [type=submit]').count();
      await show(page, '/alerts/webhooks');
      await said('webhooks:url-lost').waitFor();
      await said('webhooks:test').click();
      await said('refusals:address-lost').waitFor();
      expect([buttons, await said('webhooks:sent.nothing').count()]).toEqual([0, 0]);
    });

    test('the keys of a log, and an entry of the same number in another log', async () => {
      page = await consoles.at('mona.monitor', '/nowhere');
      const { body } = await consoles.mesh.get('mona.monitor', `/api/audit/intake/entries?subject=${caseRef}`);
      await page.route('**/api/audit/*/entries*', (route) => route.fulfill({ json: { items: body.items.slice(-1) } }));
      await fail('**/checkpoints?*');
      await show(page, '/record');
      const [log, prove] = [page.getByLabel('Part of the record'), said('record:entry.check')];
      await log.selectOption('issuer');
      await prove.waitFor();
      await log.selectOption('intake');
      await prove.click();
      await page.getByRole('listitem').getByRole('alert').waitFor();
      await page.unroute('**/checkpoints?*');
      await prove.click();
      await said('record:entry.holds').waitFor();
      await log.selectOption('issuer');
      await prove.waitFor();
    });

    test('the alerts that were open at first, and a critical one in a later portion', async () => {
      page = await consoles.at('mona.monitor', '/nowhere');
      await fail('**/api/alerts?*');
      await page.reload();
      await until(() => page.evaluate<boolean>('performance.getEntries().filter(({ name }) => /alerts.*limit/.test(name)).length > 1'));
      const trivial = { items: Array.from({ length: 50 }, (_, index) => alertOf(`1${index}`, 'AL-01', 'info')), nextCursor: 'later' };
      await page.route('**/api/alerts?*', (route) =>
        route.fulfill({ json: route.request().url().includes('=info') ? trivial : { items: [alertOf('0', 'AL-43', 'critical')] } }),
      );
      await hide(page, false);
      await page.locator('.news').getByText(saying('alerts:AL-43')).waitFor();
      await show(page, '/alerts');
      await page.locator('[aria-posinset="1"]').getByText(saying('alerts:AL-43')).waitFor();
      expect(await page.getByText(saying('alerts:AL-43')).count()).toBe(1);
    });
  });

  test('an alert says in words what it is about, and leads to where its reader acts', async () => {
    const [caseRef, raisedAt] = [randomUUID(), '2027-03-01T12:00:00.000Z'];
    const untouched = { state: 'open', acknowledgeBy: null, acknowledgedOrganisation: null, escalatedTo: null };
    const usual = { ...untouched, severity: 'high', caseRef, country: null, dueAt: null, reasons: [], raisedAt, count: 1 };
    const told = async (user: Parameters<typeof consoles.signIn>[0], ...alerts: object[]) => {
      const page = await consoles.signIn(user, '/alerts');
      const items = alerts.map((alert) => ({ ...usual, alertId: randomUUID(), ...alert }));
      await page.route('**/api/alerts?*', (route) => route.fulfill({ json: { items } }));
      await page.reload();
      return page;
    };
    const liaison = await told(
      'leo.liaison',
      { code: 'AL-15', reasons: ['CN-04'], dueAt: '2027-03-15T12:00:00.000Z' },
      { code: 'AL-19', reasons: ['not-safe'] },
    );
    await liaison.getByText('No longer agreed to: The partner is told what happened, for care').waitFor();
    await liaison.getByText(/^Delete what you were told.* Pass this on/).waitFor();
    await liaison.getByText('The partner must delete it by Mar 15, 2027').waitFor();
    await liaison.getByText('A partner fears for the person’s safety').waitFor();

    const operator = await told(
      'otto.operator',
      { code: 'AL-33', reasons: ['intake', 'follow-up-recorded'] },
      { code: 'AL-28', reasons: ['nobody-told', 'ngo-far', '-away'], caseRef: null },
    );
    await operator.getByText('Part of the system: Returns').waitFor();
    await operator.getByText('The message: A follow-up was reported').waitFor();
    await operator.getByText('It was meant for: ngo-far-away').waitFor();
    expect(await operator.getByRole('main').getByRole('link', { name: 'Undelivered messages' }).getAttribute('href')).toBe(
      '/dead-letters?service=intake',
    );
    expect(await barriers(operator)).toEqual([]);

    const dpo = await told('dina.dpo', { code: 'AL-30' });
    await dpo.getByRole('link', { name: `Case ${caseRef.slice(-8)}` }).click();
    expect(await dpo.getByRole('textbox').first().inputValue()).toBe(caseRef);

    const monitor = await told('mona.monitor', { code: 'AL-23', reasons: ['issuer', 'audit-log'], caseRef: null });
    await monitor.getByRole('main').getByRole('link', { name: 'Record of acts' }).click();
    expect(await monitor.getByLabel('Part of the record').inputValue()).toBe('issuer');
    await Promise.all([liaison, operator, dpo, monitor].map((page) => page.context().close()));
  });

  // Last: days go by, then months.
  describe('what is typed up later', () => {
    const hoursAgo = (hours: number): string =>
      new Date(consoles.mesh.clock.now().getTime() - hours * 3_600_000).toISOString().slice(0, 16);
    const pass = async (days: number): Promise<void> => {
      await consoles.leaveAll();
      await consoles.mesh.advance({ days });
    };
    const act = async (caseRef: string, what: string, body: object): Promise<void> => {
      const { revision } = (await caseOf(consoles.mesh, caseRef)).body;
      const { status } = await consoles.mesh.send('olga.officer', 'post', `/api/returns/${caseRef}/${what}`, body, revision as number);
      expect(status).toBeLessThan(300);
    };
    let hers: string;
    let gone: string;
    beforeAll(async () => {
      hers = await ready(consoles.mesh);
      gone = await left(consoles.mesh);
    });

    test('a yes to the authorities of a former destination is shown as that, and is given anew', async () => {
      const { mesh } = consoles;
      const caseRef = await registered(mesh, baselineCase(mesh));
      const { persons } = await inState(mesh, caseRef, 'awaiting-support');
      await act(caseRef, 'consents', { personRef: persons[0].personRef, code: 'CN-03', given: true, ...SIGNED });
      const { revision } = (await caseOf(mesh, caseRef)).body;
      const facts = { destinationCountry: 'GH', destinationRegion: 'GH-AA' };
      await mesh.send('olga.officer', 'patch', `/api/returns/${caseRef}`, { facts }, revision as number);
      await act(caseRef, 'access', { userId: `${mesh.signInIssuer}|rita.representative`, role: 'representative' });
      const page = await consoles.at('rita.representative', `/returns/${caseRef}`);
      const row = page.getByRole('region', { name: 'What the person agreed to' }).getByRole('listitem').filter({ hasText: 'Ghana' });
      await row.getByText('was for another country').waitFor();
      await page.getByLabel('In which language was it explained?').selectOption('sq');
      // Only of a request that is routed is the body shown.
      await page.route('**/consents', (route) => route.continue());
      const [sent] = await Promise.all([page.waitForRequest('**/consents'), row.getByRole('button', { name: /^Agrees/ }).click()]);
      expect(sent.postDataJSON()).toMatchObject({ readCountry: 'GH' });
      await row.getByText(/^Given /).waitFor();
    });

    test('a finding with last year in its date, or one that a paper on file answers, is saved once its day is confirmed', async () => {
      const { mesh } = consoles;
      const caseRef = await registered(mesh, baselineCase(mesh));
      await inState(mesh, caseRef, 'awaiting-support');
      const page = await consoles.at('olga.officer', `/returns/${caseRef}`);
      await page.getByLabel('Record a document').selectOption('EV-17');
      await page.getByLabel('What does the document say?').selectOption('adverse');
      await page.getByLabel('Who issued it?').selectOption('physician');
      const [date, sure] = [page.getByLabel('Date on the document'), page.getByLabel(/^It really is dated/)];
      await date.fill(dayFrom(mesh, 0));
      expect(await sure.count()).toBe(0);
      await date.fill(dayFrom(mesh, -25));
      await sure.check();
      await date.fill(dayFrom(mesh, -365));
      expect(await sure.and(page.locator(':invalid')).count()).toBe(1);
      await sure.check();
      await page.getByRole('button', { name: 'Save the document' }).click();
      await date.waitFor({ state: 'detached' });
    });

    test('a yes after a no says when it was said, and counts only if that is later; a no is one click, and never dated back', async () => {
      const { mesh } = consoles;
      const caseRef = await registered(mesh, baselineCase(mesh));
      const { personRef } = (await inState(mesh, caseRef, 'awaiting-support')).persons[0];
      await act(caseRef, 'access', { userId: `${mesh.signInIssuer}|rita.representative`, role: 'representative' });
      await act(caseRef, 'consents', { personRef, code: 'CN-06', given: false, happenedAt: `${hoursAgo(24)}:00Z` });
      const page = await consoles.at('rita.representative', `/returns/${caseRef}`);
      const row = page
        .getByRole('region', { name: 'What the person agreed to' })
        .getByRole('listitem')
        .filter({ hasText: 'The monitor may know' });
      const [yes, no] = [row.getByRole('button', { name: /^Agrees/ }), row.getByRole('button', { name: /^Does not agree/ })];
      const when = page.getByLabel('When did the person say yes?');
      const words = async () =>
        (await mesh.rows('intake', `SELECT given FROM consent WHERE person_ref = $1 AND code = 'CN-06' ORDER BY at`, [personRef])).map(
          ({ given }) => given as boolean,
        );
      await page.getByLabel('In which language was it explained?').selectOption('sq');
      await yes.click();
      await row.getByText(saying('oversight:consent.when-missing')).waitFor();
      await when.fill(hoursAgo(48));
      await yes.click();
      await row.getByText(saying('oversight:consent.overtaken')).waitFor();
      expect(await words()).toEqual([true, false]);
      expect(await when.inputValue()).toBe('');
      expect(await barriers(page)).toEqual([]);

      await when.fill(hoursAgo(2));
      await yes.click();
      await row.getByText(/^Given /).waitFor();
      expect(await row.getByRole('alert').count()).toBe(0);
      await when.fill(hoursAgo(72));
      await no.click();
      await yes.waitFor();
      await no.click();
      await until(async () => (await words()).length === 5);
      expect(await words()).toEqual([true, false, true, false, false]);
    });

    test('a telling keeps its place before a later "not understood", and names its document after a day', async () => {
      await act(hers, 'decision', { outcome: 'approve', reasons: 'Every safeguard is satisfied.' });
      await pass(2);
      const no = { told: ['person'], language: 'sq', understood: false, copyHandedOver: false };
      await act(hers, 'notified', { ...no, happenedAt: `${hoursAgo(12)}:00Z` });
      const page = await consoles.at('olga.officer', `/returns/${hers}/letter`);
      const form = page.getByRole('form', { name: 'The person was told' });
      const when = form.getByLabel('When were they told?');
      const record = async (hours: number, answer: string | RegExp): Promise<void> => {
        await when.fill(hoursAgo(hours));
        await form.getByRole('button', { name: 'Record it' }).click();
        await page.getByText(answer).waitFor();
      };
      await form.getByLabel('They understood it').check();
      await record(72, 'This is too early');
      await record(36, 'Say where the document is filed.');
      expect(await barriers(page)).toEqual([]);
      await form.getByLabel('Where is it filed?').fill('Register 7');
      await record(36, saying('papers:told.not-begun'));
      await form.getByLabel('They did not understand it').check();
      expect(await when.count()).toBe(0);
      await form.getByLabel('They understood it').check();
      expect(await when.inputValue()).toBe('');
      await record(1, saying('papers:told.done'));
    });

    test('T-14: the case of somebody who is not found is closed after ninety days, with four attempts in two ways', async () => {
      const refusedFor = async (lacking: string) => {
        const page = await consoles.at('olga.officer', `/returns/${gone}`);
        const other = page.getByRole('region', { name: 'Something else happened' });
        await other.getByLabel('What happened?').selectOption('Close: the person cannot be found');
        for (const number of [1, 2, 3, 4]) {
          await other.getByLabel(`Attempt ${number}: when?`).fill(hoursAgo(number));
          await other.getByLabel(`Attempt ${number}: how?`).selectOption('call');
        }
        await other.getByLabel('Say what happened, and why').fill('Nobody has heard of her since she left.');
        await other.getByRole('button', { name: 'Record it' }).click();
        await other
          .getByRole('alert')
          .getByText(saying(`refusals:do.${lacking}`))
          .waitFor();
        return other;
      };
      await refusedFor('T-14-days');
      await pass(91);
      const other = await refusedFor('T-14-attempts');
      await other.getByRole('button', { name: 'Add an attempt' }).click();
      await other.getByLabel('Attempt 4: how?').selectOption('visit');
      expect(await barriers(other.page())).toEqual([]);
      await other.getByRole('button', { name: 'Record it' }).click();
      await inState(consoles.mesh, gone, 'closed');
      const closed = 'SELECT c.reason, c.attempts FROM closing c JOIN planned_return p USING (return_id) WHERE p.case_ref = $1';
      expect(await consoles.mesh.rows('intake', closed, [gone])).toMatchObject([
        { reason: 'untraceable', attempts: ['call', 'call', 'call', 'visit'].map((way) => ({ way })) },
      ]);
    });
  });
});
