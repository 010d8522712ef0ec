import { until } from '@safeguard/testing';
import { caseOf, waitForState, requestFor } from '../../e2e/cases.js';
import { nextStep, shownStatus } from '../case-tabs.js';
import { Caseworker, NO_DANGER, openFullProcedure, registerReturn } from '../caseworker.js';
import { textOf } from '../interactions.js';
import type { Scene } from './support.js';

export function simpleReturnJourney(scene: () => Scene): void {
  test('an officer takes an adult in no danger from registration to approval in ten forms and a hundred actions, with the documents attached', async () => {
    const { consoles } = scene();
    const { system } = consoles;
    const officer = new Caseworker(system, await consoles.at('olga.officer', '/returns'));
    const { page } = officer;
    const caseRef = await registerReturn(officer, {
      given: 'Levan',
      family: 'Inventashvili',
      birthDate: '1991-04-30',
      gender: 'masculine',
    });

    const registered = await waitForState(system, caseRef, 'blocked');
    expect(registered.progress).toMatchObject({ done: 0, total: 3, assessment: 'in-progress' });
    const shown = registered.openSafeguards.filter(({ awaitsAgeCheck }) => !awaitsAgeCheck).map(({ code }) => code);
    expect(shown.filter((code) => ['SG-30', 'SG-31', 'SG-32'].includes(code))).toEqual([]);
    await shownStatus(page, 'in-preparation').waitFor();

    await openFullProcedure(officer, caseRef);
    await officer.workThrough(NO_DANGER);
    expect((await waitForState(system, caseRef, 'awaiting-support')).progress).toEqual({ done: 8, total: 8, assessment: 'complete' });

    const { revision } = (await caseOf(system, caseRef)).body;
    const current = 'SELECT FROM support_request WHERE case_ref = $1 AND revision = $2';
    await until(async () => (await system.rows('reintegration-partner', current, [caseRef, revision])).length > 0);
    const partner = new Caseworker(system, await consoles.at('carla.coordinator', `/requests/${(await requestFor(system, caseRef)).id}`));
    await partner.click(partner.page.getByRole('button', { name: textOf('partner:request.yes') }));

    await officer.click(nextStep(page).and(page.locator('[href$="/check"]')));
    await officer.click(page.getByLabel(textOf('case:decision.approve')));
    await officer.type('case:decision.reasons', 'He wants to go home, is in no danger, and support is confirmed.');
    await officer.submit('decision', 'case:decision.send');
    const approved = await waitForState(system, caseRef, 'approved');

    expect(officer.forms).toEqual(['registration', ...Object.keys(NO_DANGER), 'decision']);
    expect(officer.actions + partner.actions).toBeLessThanOrEqual(95);
    expect(approved.consents).toContainEqual(expect.objectContaining({ code: 'CN-02', given: true }));

    const requests = (await system.get('olga.officer', `/api/support-requests?caseRef=${caseRef}`)).body.items;
    expect(new Set(requests.map(({ number }) => number)).size).toBe(1);
    // The count includes e-mails that are still waiting to be sent in a batch.
    const mails = await system.rows<{ count: number }>(
      'reintegration-partner',
      `SELECT sum((SELECT count(*) FROM letter l WHERE l.offer_id = o.offer_id) + (o.notify_at IS NOT NULL)::int)::int AS count
         FROM offer o JOIN support_request r USING (support_request_id) WHERE r.case_ref = $1 GROUP BY o.partner_id`,
      [caseRef],
    );
    expect(mails).toHaveLength(2);
    expect(mails.filter(({ count }) => count > 2)).toEqual([]);
    const serious = `SELECT code FROM alert WHERE case_ref = $1 AND severity IN ('high', 'critical')`;
    expect(await system.rows('notification', serious, [caseRef])).toEqual([]);
  });
}
