import { until } from '@safeguard/testing';
import { baselineCase, caseOf, registered } from '../../e2e/cases.js';
import { Caseworker } from '../caseworker.js';
import { saying } from '../hands.js';
import { findsNothing } from '../looking.js';
import { fillReferral, pick, sendReferral } from '../referrer.js';
import type { Scene } from './support.js';

const PHONE = { width: 360 };

export function firstResponderJourneys(scene: () => Scene): void {
  const startReferral = async (): Promise<Caseworker> => {
    const { consoles } = scene();
    const worker = new Caseworker(consoles.mesh, await consoles.at('fiona.responder', '/', PHONE));
    await worker.click(worker.page.getByRole('main').getByRole('link', { name: saying('sent-referrals:menu.new') }));
    return worker;
  };

  test('a referral with every field and a screening takes at most 25 actions on a phone, saving and resuming included', async () => {
    const worker = await startReferral();
    const { page, mesh } = worker;
    const drafts = async () => (await mesh.rows('intake', 'SELECT FROM referral_draft')).length;
    const draftsBefore = await drafts();
    await fillReferral(worker, 'Ardit Quellomar', '1993-08');
    await findsNothing(page, 'referral form', 'phone');
    await worker.click(page.getByRole('button', { name: saying('referral-form:save-draft') }));
    await page.waitForURL(/\/refer$/);
    await page.reload();
    await worker.click(page.getByRole('link', { name: 'Ardit Quellomar' }));
    const number = await sendReferral(worker);
    expect(worker.actions).toBeLessThanOrEqual(25);

    const [found] = (await mesh.send('ida.identifier', 'post', '/api/referrals/search', { text: number })).body.items;
    expect((await mesh.get('ida.identifier', `/api/referrals/${found.referralId}`)).body.person).toMatchObject({
      identity: { names: [{ full: 'Ardit Quellomar' }], birthDate: '1993-08', contact: { safeWay: 'Through the outreach office' } },
      ...{ gender: 'masculine', nationalities: ['AL'], language: 'sq', interpreterNeeded: true, exploitationTypes: ['ForcedLabour'] },
      ...{ urgency: ['no-bed-tonight'], rights: { sheetVersion: '1', language: 'sq', understood: true }, screeningResult: 'strong-signs' },
    });
    expect(await drafts()).toBe(draftsBefore);
  });

  test('when an adult does not agree, the name that was typed never leaves the browser', async () => {
    const worker = await startReferral();
    const { page } = worker;
    await pick(worker, 'referral-form:age-group', 'adult');
    await worker.type('referral-form:name', 'Typed Tooearly');
    await pick(worker, 'referral-form:consent', 'refused');
    await page.getByText(saying('referral-form:anonymous.hint')).waitFor();
    const sent: string[] = [];
    await page.route('**/api/referrals', (route) => {
      sent.push(...Object.keys(route.request().postDataJSON()));
      return route.continue();
    });
    await worker.submit('notification', 'referral-form:send.anonymous');
    await page.getByText(saying('referral-form:sent.anonymous')).waitFor();
    await page.unroute('**/api/referrals');
    expect(sent.sort()).toEqual(['ageGroup', 'consent', 'encounteredAt']);
  });

  test('an officer refers from their own return without typing, and then sees only the hold', async () => {
    const { consoles } = scene();
    const { mesh } = consoles;
    const caseRef = await registered(mesh, baselineCase(mesh, { facts: { identificationStatus: 'not-started' } }));
    const officer = new Caseworker(mesh, await consoles.at('olga.officer', `/returns/${caseRef}`));
    const { page } = officer;
    await officer.click(page.getByRole('link', { name: saying('case-page:referral.refer') }));
    await pick(officer, 'referral-form:consent', 'given');
    await sendReferral(officer);
    await until(async () => (await caseOf(mesh, caseRef)).body.halts.includes('referral'));
    await officer.click(page.getByRole('link', { name: saying('matches:back') }));
    await page.getByRole('region', { name: saying('case-page:referral.held') }).waitFor();
    expect(await page.locator('a[href^="/refer"]').count()).toBe(0);
  });
}
