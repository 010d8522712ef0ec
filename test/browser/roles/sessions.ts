import { caseNumberOf } from '@safeguard/contracts';
import { randomUUID } from 'node:crypto';
import { inFullRun, SIGNED, until } from '@safeguard/testing';
import { baselineCase, caseOf, dayFrom, waitForState, createReadyCase, registerCase, requestFor } from '../../e2e/cases.js';
import { accessibilityViolations, storedDataOf, show, tracesOf } from '../browser.js';
import { inLongList, textOf } from '../interactions.js';
import { grantAccess, PERSONAL_DATA, PHONE, stopReturn } from './support.js';
import type { Scene } from './support.js';
import { openTab, shownStatus } from '../case-tabs.js';

export function sessionJourneys(scene: () => Scene): void {
  let consoles: Scene['consoles'];
  beforeAll(() => {
    ({ consoles } = scene());
  });

  inFullRun('an officer reauthenticates and changes a journey that the partner sees', async () => {
    const { system } = consoles;
    const approved = await createReadyCase(system);
    const page = await consoles.at('olga.officer', `/returns/${approved}/check`);
    const reasons = 'Every safeguard is satisfied and support is confirmed.';
    await page.getByLabel('Reasons').fill(reasons);
    await page.route('**/auth/me', async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...((await response.json()) as object), freshSeconds: 0 } });
    });
    const visibilityScript = "document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))";
    await page.evaluate(visibilityScript);
    const proof = page.getByRole('link', { name: 'Verify my identity' });
    await proof.waitFor();
    expect(await proof.getAttribute('target')).toBe('_blank');
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.unroute('**/auth/me');
    await page.evaluate(visibilityScript);
    await proof.waitFor({ state: 'detached' });
    expect(await page.getByLabel('Reasons').inputValue()).toBe(reasons);
    await page.getByLabel('Approve the return').check();
    await page.getByRole('button', { name: 'Record the decision' }).click();
    await shownStatus(page, 'approved').waitFor();

    await openTab(page, 'decision');
    const [day, zone] = [dayFrom(system, 21), 'Europe/Tirane'];
    const contact = { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' };
    const times = { departsLocal: `${day}T10:00`, departsZone: zone, arrivesLocal: `${day}T12:00`, arrivesZone: zone };
    const way = { from: 'Vienna', fromCountry: 'AT', to: 'Tirana', toCountry: 'AL', toRegion: 'AL-11' };
    const legs = [{ ...way, carrier: 'XX 123', ...times, contact }];
    const { journeyId } = (await system.send('olga.officer', 'post', '/api/journeys', { legs, returns: [approved] })).body;
    await page.reload();
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByLabel('Flight or carrier').fill('YY 9');
    // Contacts need confirming only after another partner took over. A box ticked before a colleague's change does not count.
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
    // A colleague rebooks while the officer is on another screen. The officer is warned before overwriting that booking.
    await system.send('omar.officer', 'patch', `/api/journeys/${String(journeyId)}`, { legs: [{ ...legs[0], carrier: 'ZZ 7' }] }, 1);
    await show(page, '/alerts');
    await show(page, `/returns/${approved}/decision`);
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await confirms.check();
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByText('Nothing was saved. Your entries have been kept.').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByText(/YY 9/).waitFor();
    expect(confirmed).toEqual([true, false]);
    await page.unrouteAll({ behavior: 'wait' });
    await page.reload();

    await show(page, `/returns/${approved}/letter`);
    await page.getByLabel('Add the full reasons and private details').check();
    await page
      .getByText(/→ .Tirana.: you leave on .* and arrive on .* at 12:00/)
      .first()
      .waitFor();
    // The letter names who meets the person, and gives the objection deadline as a date, whenever the notification happens.
    await page.getByText('Duty desk of Harbour (demonstration) will meet you. Telephone: +1 555 0100').first().waitFor();
    await page.getByText(/ If everyone is told on .+ 20\d\d, the last day is .+ 20\d\d\.$/).waitFor();
    await page.getByLabel('Subject of the letter').selectOption('journey');
    for (const title of ['Your journey', 'Udhëtimi juaj']) await page.getByRole('heading', { name: title, level: 2 }).waitFor();
    // That letter gives no reasons, so handing it over does not count as notification of the decision.
    expect(await page.getByRole('button', { name: 'Record the notification' }).count()).toBe(0);
    // The person carries this printout across the border.
    const printout = page.locator('article[lang=en]');
    expect(await printout.innerText()).toMatch(/Duty desk of Harbour \(demonstration\) will meet you.*go only with/s);
    expect(await printout.innerText()).not.toMatch(/help/);
    // With two bookings, it is unclear which journey the person takes.
    const second = (await system.send('omar.officer', 'post', '/api/journeys', { legs, returns: [approved] })).body;
    await page.getByText('More than one journey is planned').waitFor();
    expect(await printout.innerText()).toMatch(
      /Your return was approved.*Before you travel, you will be given.*Do not carry it across a border/s,
    );
    await system.send('omar.officer', 'delete', `/api/journeys/${String(second.journeyId)}`, {}, 1);
    await page.getByLabel('Subject of the letter').selectOption('decision');
    await page.getByLabel('In which language was it explained?').selectOption('Vietnamese');
    await page.getByLabel('They understood it').check();
    await page.getByRole('button', { name: 'Record the notification' }).click();
    await page.getByText('The objection period has started.').waitFor();
    await page.getByText(/^You can object\. Your objection period ends on .+ 20\d\d\. /).waitFor();
    const languages = 'SELECT language FROM notified JOIN planned_return USING (return_id) WHERE case_ref = $1';
    expect(await system.rows('intake', languages, [approved])).toEqual([{ language: 'vi' }]);
    await show(page, `/returns/${approved}/decision`);

    const { persons } = (await caseOf(system, approved)).body;
    const consent = { personRef: persons[0].personRef, code: 'CN-04', given: true, language: 'sq', ...SIGNED };
    expect((await system.send('olga.officer', 'post', `/api/returns/${approved}/consents`, consent)).status).toBe(201);
    const { id } = await requestFor(system, approved);
    const partner = await consoles.at('carla.coordinator', `/requests/${id}`, PHONE);
    await partner.getByRole('button', { name: 'Show name and journey' }).click();
    await partner.getByText('Name: Invented').waitFor();
    await partner.getByText('Recruitment: Andorra').waitFor();
    await partner.getByText(/YY 9/).waitFor();
    expect(await accessibilityViolations(partner)).toEqual([]);
    expect(await tracesOf(partner)).not.toMatch(PERSONAL_DATA);

    // The lawyer and the counsellor read the letter to the person, or record that it was explained.
    await grantAccess(consoles, approved, ['rita.representative', 'representative'], ['konrad.counsellor', 'counsellor']);
    const lawyer = await consoles.at('rita.representative', `/returns/${approved}/decision`);
    await lawyer.getByRole('link', { name: 'Decision letter' }).click();
    await lawyer.getByRole('heading', { name: 'Kthimi juaj u miratua' }).waitFor();
    const counsellor = await consoles.at('konrad.counsellor', `/returns/${approved}/decision`);
    await counsellor.getByRole('button', { name: 'Person notified of the decision' }).click();
    await lawyer.getByRole('checkbox', { name: 'The lawyer' }).check();
    // The person now has a lawyer, so the objection period starts only once the lawyer is notified too.
    for (const [recipientPage, answer] of [
      [counsellor, 'printouts:told.not-begun'],
      [lawyer, 'printouts:told.done'],
    ] as const) {
      await recipientPage
        .getByRole('form', { name: 'Notification of the decision' })
        .getByLabel('In which language was it explained?')
        .selectOption('Albanian');
      await recipientPage.getByLabel('They understood it').check();
      expect(await accessibilityViolations(recipientPage)).toEqual([]);
      await recipientPage.getByRole('button', { name: 'Record the notification' }).click();
      await recipientPage.getByText(textOf(answer)).waitFor();
    }

    // The receiving partner confirms whether it can meet the person at the new arrival time.
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await page.getByLabel('Arrival (local time)').fill(`${day}T15:00`);
    await page.getByRole('button', { name: 'Change the journey' }).click();
    await until(
      async () =>
        (await system.rows('reintegration-partner', 'SELECT FROM arrival_hour WHERE case_ref = $1 AND NOT is_first', [approved])).length >
        0,
    );
    await show(partner, '/requests');
    await inLongList(partner.locator(`a[href="/requests/${id}"]`).getByText('Arrival time to confirm'), 'waitFor');
    await show(partner, '/alerts');
    await inLongList(partner.getByRole('link', { name: `Case ${caseNumberOf(approved)}` }).first(), 'click');
    await partner.getByText(/^The person is due to arrive on .* 15:00 .?\(Europe\//).waitFor();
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

    // A fellow traveller would learn of a rebooking, so the person is taken off the shared journey and the other traveller remains on it.
    const fellowTraveller = await registerCase(system, baselineCase(system));
    expect((await system.send('olga.officer', 'post', '/api/journeys', { legs, returns: [approved, fellowTraveller] })).status).toBe(201);
    await page.reload();
    const journey = page.getByRole('region', { name: 'Travel timeline' });
    await journey.getByRole('link', { name: caseNumberOf(fellowTraveller) }).waitFor();
    const takeOff = journey.getByRole('button', { name: 'Remove this return from the journey' });
    await takeOff.click();
    await journey.getByText(/^The others keep this journey/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await takeOff.click();
    await journey.getByRole('button', { name: 'Plan the journey' }).waitFor();
    await show(page, `/returns/${fellowTraveller}/decision`);
    await journey.getByText(/XX 123/).waitFor();
    expect(await takeOff.count()).toBe(0);

    const caseworker = await consoles.at('casper.caseworker', `/requests/${id}`, PHONE);
    await stopReturn(caseworker);
    await caseworker.getByText('You stopped the return.').waitFor();
    await waitForState(system, approved, 'suspended');
    // The caseworker is not notified when the return resumes, and can always stop it again. Reasons that could not be saved are shown back.
    await caseworker.route('**/stop', (route) => route.fulfill({ status: 201, json: { wordsLost: true } }));
    await stopReturn(caseworker);
    await caseworker.getByText(/your reasons could not be saved.*She is being followed/).waitFor();

    // During a hold the objection period cannot start, but a failure to understand is still recorded.
    await Promise.all([lawyer.reload(), counsellor.reload()]);
    await counsellor.getByRole('button', { name: 'Person notified of the decision' }).click();
    for (const recipientPage of [lawyer, counsellor]) {
      await recipientPage.getByLabel('They did not understand it').waitFor();
      expect(await recipientPage.getByLabel('They understood it').count()).toBe(0);
    }
  });

  inFullRun('removes a partner’s drafts from the device at sign-out', async () => {
    const page = await consoles.visit(`/auth/sign-in?return_to=/follow-ups/${randomUUID()}`, PHONE);
    // One file that fails to load does not break anything else.
    await page.context().route('**/assets/unsent-*.js', (route) => route.abort());
    await page.locator('summary').click();
    await page.locator('[value="casper.caseworker"]').click();
    await page.getByRole('alert', { name: 'This page could not be displayed' }).waitFor();
    await page.getByLabel('By telephone').check();
    await until(async () => (await storedDataOf(page)) !== '[]');
    // A colleague has unsent reports on the same device, which would be deleted with everything else.
    await page.evaluate(`new Promise((resolve) => {
      const opening = indexedDB.open('return-safeguard');
      opening.onsuccess = () => {
        const sealed = { iv: new Uint8Array(12), sealed: new ArrayBuffer(32) };
        opening.result.transaction('kept', 'readwrite').objectStore('kept').put(sealed, 'unsent concern').onsuccess = resolve;
      };
    }).then(() => undefined)`);
    expect(await tracesOf(page)).toContain('partner-caseworker');
    await page.getByRole('banner').getByRole('button').last().click();
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.getByText('Unsent items: 1. They will be lost if you sign out now.').waitFor();
    await page.getByRole('button', { name: 'Discard and sign out' }).click();
    await page.getByLabel('By telephone').waitFor({ state: 'detached' });
    await page.goto(consoles.system.address);
    await page.getByRole('link', { name: 'Sign in' }).waitFor();
    expect(await storedDataOf(page)).toBe('[]');
    expect(await tracesOf(page)).not.toContain('partner-caseworker');
  });
}
