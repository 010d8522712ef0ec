import { caseNumberOf } from '@safeguard/contracts';
import { randomUUID } from 'node:crypto';
import { inFullRun, SIGNED, until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, inState, ready, registered, requestFor } from '../../e2e/cases.js';
import { barriers, keptBy, show, tracesOf } from '../browser.js';
import { inLongList, saying } from '../hands.js';
import { letIn, OF_A_PERSON, PHONE, stops } from './support.js';
import type { Scene } from './support.js';
import { openTab } from '../case-tabs.js';

export function sessionJourneys(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  beforeAll(() => {
    ({ consoles } = scene());
  });

  inFullRun('an officer reauthenticates and changes a journey that the partner sees', async () => {
    const { mesh } = consoles;
    const approved = await ready(mesh);
    const page = await consoles.at('olga.officer', `/returns/${approved}/check`);
    const reasons = 'Every safeguard is satisfied and support is confirmed.';
    await page.getByLabel('Reasons').fill(reasons);
    await page.route('**/auth/me', async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...((await response.json()) as object), freshSeconds: 0 } });
    });
    const look = "document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))";
    await page.evaluate(look);
    const proof = page.getByRole('link', { name: 'Verify my identity' });
    await proof.waitFor();
    expect(await proof.getAttribute('target')).toBe('_blank');
    expect(await barriers(page)).toEqual([]);
    await page.unroute('**/auth/me');
    await page.evaluate(look);
    await proof.waitFor({ state: 'detached' });
    expect(await page.getByLabel('Reasons').inputValue()).toBe(reasons);
    await page.getByLabel('Approve the return').check();
    await page.getByRole('button', { name: 'Record the decision' }).click();
    await page.getByText('The return is approved.').waitFor();

    await openTab(page, 'decision');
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
    await show(page, `/returns/${approved}/decision`);
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await confirms.check();
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByText('Nothing was saved. Your entries have been kept.').waitFor();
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
    await page.getByText('Duty desk of ngo-harbour will meet you. Telephone: +1 555 0100').first().waitFor();
    await page.getByText(/ If everyone is told on .+ 20\d\d, the last day is .+ 20\d\d\.$/).waitFor();
    await page.getByLabel('Subject of the letter').selectOption('journey');
    for (const title of ['Your journey', 'Udhëtimi juaj']) await page.getByRole('heading', { name: title, level: 2 }).waitFor();
    // That letter gives no reasons: whoever was handed it was not told of the decision.
    expect(await page.getByRole('button', { name: 'Record the notification' }).count()).toBe(0);
    // It crosses the border with her.
    const paper = page.locator('article[lang=en]');
    expect(await paper.innerText()).toMatch(/Duty desk of ngo-harbour will meet you.*go only with/s);
    expect(await paper.innerText()).not.toMatch(/help/);
    // Of two bookings nobody knows which she takes.
    const second = (await mesh.send('omar.officer', 'post', '/api/journeys', { legs, returns: [approved] })).body;
    await page.getByText('More than one journey is planned').waitFor();
    expect(await paper.innerText()).toMatch(
      /Your return was approved.*Before you travel, you will be given.*Do not carry it across a border/s,
    );
    await mesh.send('omar.officer', 'delete', `/api/journeys/${String(second.journeyId)}`, {}, 1);
    await page.getByLabel('Subject of the letter').selectOption('decision');
    await page.getByLabel('In which language was it explained?').selectOption('Vietnamese');
    await page.getByLabel('They understood it').check();
    await page.getByRole('button', { name: 'Record the notification' }).click();
    await page.getByText('The objection period has started.').waitFor();
    await page.getByText(/^You can object\. Your objection period ends on .+ 20\d\d\. /).waitFor();
    const languages = 'SELECT language FROM notified JOIN planned_return USING (return_id) WHERE case_ref = $1';
    expect(await mesh.rows('intake', languages, [approved])).toEqual([{ language: 'vi' }]);
    await show(page, `/returns/${approved}/decision`);

    const { persons } = (await caseOf(mesh, approved)).body;
    const consent = { personRef: persons[0].personRef, code: 'CN-04', given: true, language: 'sq', ...SIGNED };
    expect((await mesh.send('olga.officer', 'post', `/api/returns/${approved}/consents`, consent)).status).toBe(201);
    const { id } = await requestFor(mesh, approved);
    const partner = await consoles.at('carla.coordinator', `/requests/${id}`, PHONE);
    await partner.getByRole('button', { name: 'Show name and journey' }).click();
    await partner.getByText('Name: Invented').waitFor();
    await partner.getByText('Recruitment: Andorra').waitFor();
    await partner.getByText(/YY 9/).waitFor();
    expect(await barriers(partner)).toEqual([]);
    expect(await tracesOf(partner)).not.toMatch(OF_A_PERSON);

    // Those who stand by the person read them the letter, or say that it was explained.
    await letIn(consoles, approved, ['rita.representative', 'representative'], ['konrad.counsellor', 'counsellor']);
    const lawyer = await consoles.at('rita.representative', `/returns/${approved}/decision`);
    await lawyer.getByRole('link', { name: 'Decision letter' }).click();
    await lawyer.getByRole('heading', { name: 'Kthimi juaj u miratua' }).waitFor();
    const counsellor = await consoles.at('konrad.counsellor', `/returns/${approved}/decision`);
    await counsellor.getByRole('button', { name: 'Person notified of the decision' }).click();
    await lawyer.getByRole('checkbox', { name: 'The lawyer' }).check();
    // She has a lawyer now: until that one is told too, no time runs.
    for (const [told, answer] of [
      [counsellor, 'papers:told.not-begun'],
      [lawyer, 'papers:told.done'],
    ] as const) {
      await told
        .getByRole('form', { name: 'Notification of the decision' })
        .getByLabel('In which language was it explained?')
        .selectOption('Albanian');
      await told.getByLabel('They understood it').check();
      expect(await barriers(told)).toEqual([]);
      await told.getByRole('button', { name: 'Record the notification' }).click();
      await told.getByText(saying(answer)).waitFor();
    }

    // Whoever waits at its end says whether somebody will be there at the new hour.
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByLabel('Arrival (local time)').fill(`${day}T15:00`);
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await until(
      async () =>
        (await mesh.rows('reintegration-partner', 'SELECT FROM arrival_hour WHERE case_ref = $1 AND NOT is_first', [approved])).length > 0,
    );
    await show(partner, '/requests');
    await inLongList(partner.locator(`a[href="/requests/${id}"]`).getByText('Arrival time to confirm'), 'waitFor');
    await show(partner, '/alerts');
    await inLongList(partner.getByRole('link', { name: `Case ${caseNumberOf(approved)}` }).first(), 'click');
    await partner.getByText(/^The person is due to arrive on .* 3:00\sPM Central European/).waitFor();
    await partner.getByRole('button', { name: 'No, not at that time' }).click();
    await show(page, '/alerts');
    await inLongList(page.getByText('The partner has declined the arrival time: plan another'), 'waitFor');
    await show(page, `/returns/${approved}/decision`);
    await partner.getByRole('button', { name: 'Yes, we will be there' }).click();
    await partner.getByText(/^You will be there/).waitFor();

    await page.getByRole('button', { name: 'Cancel the journey' }).click();
    await page.getByLabel('Reason (do not enter names)').fill('The airline does not fly on that day.');
    await page.getByRole('button', { name: 'Cancel the journey' }).click();
    await page.getByText(/YY 9/).waitFor({ state: 'detached' });

    // Whoever shares her journey would learn of a rebooking: she is taken off it, and he stays.
    const his = await registered(mesh, baselineCase(mesh));
    expect((await mesh.send('olga.officer', 'post', '/api/journeys', { legs, returns: [approved, his] })).status).toBe(201);
    await page.reload();
    const journey = page.getByRole('region', { name: 'Travel timeline' });
    await journey.getByRole('link', { name: caseNumberOf(his) }).waitFor();
    const takeOff = journey.getByRole('button', { name: 'Remove this return from the journey' });
    await takeOff.click();
    await journey.getByText(/^The others keep this journey/).waitFor();
    expect(await barriers(page)).toEqual([]);
    await takeOff.click();
    await journey.getByRole('button', { name: 'Plan the journey' }).waitFor();
    await show(page, `/returns/${his}/decision`);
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
    await counsellor.getByRole('button', { name: 'Person notified of the decision' }).click();
    for (const told of [lawyer, counsellor]) {
      await told.getByLabel('They did not understand it').waitFor();
      expect(await told.getByLabel('They understood it').count()).toBe(0);
    }
  });

  inFullRun('removes a partner’s drafts from the device at sign-out', async () => {
    const page = await consoles.visit(`/auth/sign-in?return_to=/follow-ups/${randomUUID()}`, PHONE);
    // One file that cannot be fetched takes nothing else along.
    await page.route('**/assets/unsent-*.js', (route) => route.abort());
    await page.locator('summary').click();
    await page.locator('[value="casper.caseworker"]').click();
    await page.getByRole('alert', { name: 'This page could not be displayed' }).waitFor();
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
    await page.getByText('Unsent items: 1. They will be lost if you sign out now.').waitFor();
    await page.getByRole('button', { name: 'Discard and sign out' }).click();
    await page.getByLabel('By telephone').waitFor({ state: 'detached' });
    await page.goto(consoles.mesh.address);
    await page.getByRole('link', { name: 'Sign in' }).waitFor();
    expect(await keptBy(page)).toBe('[]');
  });
}
