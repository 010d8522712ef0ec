import { until } from '@safeguard/testing';
import { baselineCase, dayFrom, inState, registered, requestFor } from '../e2e/cases.js';
import { barriers, ConsoleInBrowser } from './browser.js';
import { choose, saying } from './hands.js';
import { changedBeside } from './support-cases.js';

describe('finding support at the destination', () => {
  let consoles: ConsoleInBrowser;
  beforeAll(async () => {
    consoles = await ConsoleInBrowser.start();
  });
  afterAll(() => consoles.stop());
  afterEach(() => expect(consoles.complained()).toEqual([]));
  beforeEach(() => consoles.lookAway());

  test('records which groups a partner and its services accept', async () => {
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

  test('records and retracts places of risk and the route home', async () => {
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

  test('records an accompanying child and corrects a birth date', async () => {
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

  test('shows validation errors in the language of the page', async () => {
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

  test('shows funding terms to the partners asked later', async () => {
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

  test('explains why each partner was not asked', async () => {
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

  test('moves a return to the dates a partner offers', async () => {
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
});
