import { once } from 'node:events';
import { until } from '@safeguard/testing';
import { baselineCase, caseOf, registerCase } from '../../e2e/cases.js';
import { Caseworker } from '../caseworker.js';
import { textOf } from '../interactions.js';
import { checkStep, expectNoPageDefects } from '../page-checks.js';
import { fillReferral, pick, sendReferral } from '../referrer.js';
import type { Scene } from './support.js';

const PHONE = { width: 360 };
const LAWYER = 'rita.representative';

export function firstResponderJourneys(scene: () => Scene): void {
  const startReferral = async (): Promise<Caseworker> => {
    const { consoles } = scene();
    const worker = new Caseworker(consoles.system, await consoles.at('fiona.responder', '/', PHONE));
    await worker.click(worker.page.getByRole('main').getByRole('link', { name: textOf('sent-referrals:menu.new') }));
    return worker;
  };

  test('a referral with every field and a screening takes at most 25 actions on a phone, saving and resuming included', async () => {
    const worker = await startReferral();
    const { page, system } = worker;
    const drafts = async () => (await system.rows('intake', 'SELECT FROM referral_draft')).length;
    const draftsBefore = await drafts();
    await fillReferral(worker, 'Ardit Quellomar', '1993-08');
    await expectNoPageDefects(page, 'referral form', 'phone');
    await worker.click(page.getByRole('button', { name: textOf('referral-form:save-draft') }));
    await page.waitForURL(/\/refer$/);
    // On a slow connection, the resumed form appears before the list of rights sheets.
    const connection = new EventTarget();
    const answered = once(connection, 'answer');
    await page.route('**/api/referral-languages', (route) => answered.then(() => route.continue()));
    await page.reload();
    await worker.click(page.getByRole('link', { name: 'Ardit Quellomar' }));
    expect(await page.getByRole('button', { name: textOf('referral-form:send') }).isDisabled()).toBe(true);
    connection.dispatchEvent(new Event('answer'));
    const number = await sendReferral(worker);
    expect(worker.actions).toBeLessThanOrEqual(25);

    const [found] = (await system.send('ida.identifier', 'post', '/api/referrals/search', { text: number })).body.items;
    expect((await system.get('ida.identifier', `/api/referrals/${found.referralId}`)).body.person).toMatchObject({
      identity: { names: [{ full: 'Ardit Quellomar' }], birthDate: '1993-08', contact: { safeWay: 'Through the outreach office' } },
      ...{ gender: 'masculine', nationalities: ['AL'], language: 'sq', interpreterNeeded: true, exploitationTypes: ['ForcedLabour'] },
      ...{ urgency: ['no-bed-tonight'], rights: { sheetVersion: '1', language: 'sq', understood: true }, screeningResult: 'strong-signs' },
    });
    expect(await drafts()).toBe(draftsBefore);
  });

  test('a person in danger is referred on a phone and has a confirmed bed, with no invitation in between', async () => {
    const { consoles } = scene();
    const fiona = await startReferral();
    const { system } = fiona;
    await pick(fiona, 'referral-form:age-group', 'adult');
    await pick(fiona, 'referral-form:consent', 'given');
    await fiona.type('referral-form:name', 'Osas Nachtlager');
    await fiona.select('facts:gender', 'feminine');
    const languages = await fiona.page.getByLabel(textOf('referral-form:language')).first().locator('option').allInnerTexts();
    expect(languages.filter((name) => /^(Dari|Edo|Latin|Other|Romani$)/.test(name))).toEqual([
      'Dari',
      'Edo (Bini)',
      'Romani',
      'Other language',
    ]);
    await fiona.select('referral-form:language', 'bin');
    await fiona.click(fiona.page.getByLabel(textOf('referral-form:urgency.danger'), { exact: true }));
    await fiona.click(fiona.page.getByLabel(textOf('referral-form:bed.agrees')));
    await fiona.page.getByText(textOf('referral-form:rights.missing')).waitFor();
    await fiona.page.getByText(textOf('referral-form:bed.unreachable')).waitFor();
    await checkStep(fiona.page, 'bed-form');
    await fiona.type('referral-form:bed.callback', 'Fiona, +44 1632 960002');
    await fiona.page.getByText(textOf('referral-form:bed.unreachable')).waitFor({ state: 'detached' });
    const number = await sendReferral(fiona);
    await fiona.page.getByText(textOf('referral-form:bed.requested')).waitFor();
    await fiona.page.getByText(textOf('referral-form:bed.call')).waitFor();
    await fiona.page.getByRole('link', { name: '+44 20 7946 0958' }).waitFor();
    await checkStep(fiona.page, 'bed-receipt');

    const [{ referralId }] = (await system.send('ida.identifier', 'post', '/api/referrals/search', { text: number })).body.items;
    const [{ assistanceId }] = (await system.get('ida.identifier', `/api/referrals/${referralId}/assistance`)).body.items;
    const offerOf = 'SELECT support_request_id AS id FROM offer WHERE case_ref = $1';
    const { id } = await until(async () => (await system.rows<{ id: string }>('reintegration-partner', offerOf, [assistanceId]))[0]);
    const shelter = await consoles.at('carla.coordinator', '/requests', PHONE);
    const first = shelter.locator('a.work-row').first();
    await first.getByText(textOf('partner:emergency-bed')).waitFor();
    await checkStep(shelter, 'bed-partner');
    await first.click();
    await shelter.waitForURL(`**/requests/${id}*`);
    await shelter.getByRole('button', { name: textOf('partner:request.yes') }).click();

    const ida = new Caseworker(system, await consoles.at('ida.identifier', '/', PHONE));
    const { page } = ida;
    const status = page.getByLabel(textOf('app:list.status'));
    await status.selectOption('referred');
    await page.locator('a.work-row', { hasText: number }).waitFor();
    await checkStep(page, 'bed-queue');
    await ida.click(page.locator('a.work-row', { hasText: number }));
    await page.waitForURL(`**/referrals/${referralId}`);
    await page.getByText('Fiona, +44 1632 960002').waitFor();
    await page.getByRole('button', { name: textOf('referral-form:bed.consent') }).waitFor();
    await checkStep(page, 'bed-overview');
    await page.goBack();
    expect(await status.inputValue()).toBe('referred');
    await page.goForward();
    await ida.click(page.getByRole('link', { name: textOf('referral:tab.assistance') }).last());
    await page.getByText(textOf('referral-assistance:bed.next')).waitFor();
    await checkStep(page, 'bed-confirmed');
    await ida.click(page.getByRole('link', { name: textOf('referral:tab.overview') }));
    await ida.click(page.getByRole('button', { name: textOf('referral-form:help.record') }));
    for (const need of ['danger', 'no-bed-tonight']) await ida.click(page.getByLabel(textOf(`referral-form:urgency.${need}`)));
    await ida.type('referral-form:help.given', 'The shelter fetched her at nine.');
    await checkStep(page, 'bed-help');
    await ida.submit('help', 'app:form.save');
    await page.getByText(textOf('referral-form:help.waits')).waitFor({ state: 'detached' });
    expect((await system.get('ida.identifier', `/api/referrals/${referralId}`)).body).toMatchObject({ access: [], urgentNeeds: [] });
  });

  test('a lawyer who has only referrals starts there, sees the linked return, and is not prompted to notify a refusal', async () => {
    const { consoles } = scene();
    const { system } = consoles;
    const post = async (user: string, path: string, body: object) => {
      const answer = await system.send(user, 'post', `/api/referrals${path}`, body);
      expect([path, answer.status < 300 || answer.body]).toEqual([path, true]);
      return answer.body;
    };
    const form = { encounteredAt: system.clock.now().toISOString(), ageGroup: 'adult', consent: 'given' };
    const { referralId, number } = await post('fiona.responder', '', form);
    const reasons = 'The account was examined in full.';
    const add = (path: string, body: object) => post('ida.identifier', `/${referralId}/${path}`, body);
    await add('decisions', { step: 'status', body: 'law-enforcement', document: 'Order 3', outcome: 'negative', reasons });
    await add('decisions', {
      step: 'status',
      outcome: 'negative',
      reasons,
      positions: ['a', 'b', 'c'].map((member) => ({ member, vote: 'against', reasons })),
    });
    const { match } = await add('matches', { case: await registerCase(system, baselineCase(system)) });
    await add(`matches/${match.matchId}/answer`, { answer: 'same', reasons });
    await add('invitations', { userId: `${system.signInIssuer}|${LAWYER}`, role: 'representative' });
    // Other journey tests have shared their returns with the only lawyer account.
    const shared = 'SELECT case_ref AS ref FROM case_access JOIN planned_return USING (return_id) WHERE user_id = $1 AND ended_at IS NULL';
    const access = { userId: `${system.signInIssuer}|${LAWYER}`, role: 'representative' };
    for (const { ref } of await system.rows<{ ref: string }>('intake', shared, [access.userId]))
      expect((await system.send('sara.senior', 'post', `/api/returns/${ref}/access/end`, access)).status).toBe(200);
    const page = await consoles.at(LAWYER, '/', { ...PHONE, fresh: true });
    await page.locator('a.work-row', { hasText: number }).click();
    await page.getByText(textOf('referral-form:travel.planned')).waitFor();
    await page.getByText('The authority notifies the person').waitFor();
    await checkStep(page, 'lawyer-overview');
  });

  test('when an adult does not agree, the name that was typed never leaves the browser', async () => {
    const worker = await startReferral();
    const { page } = worker;
    await pick(worker, 'referral-form:age-group', 'adult');
    await worker.type('referral-form:name', 'Typed Tooearly');
    await pick(worker, 'referral-form:consent', 'refused');
    await page.getByText(textOf('referral-form:anonymous.hint')).waitFor();
    const sent: string[] = [];
    await page.route('**/api/referrals', (route) => {
      sent.push(...Object.keys(route.request().postDataJSON()));
      return route.continue();
    });
    await worker.submit('notification', 'referral-form:send.anonymous');
    await page.getByText(textOf('referral-form:sent.anonymous')).waitFor();
    await page.unroute('**/api/referrals');
    expect(sent.sort()).toEqual(['ageGroup', 'consent', 'encounteredAt']);
  });

  test('an officer refers from their own return without typing, and then sees only the hold', async () => {
    const { consoles } = scene();
    const { system } = consoles;
    const caseRef = await registerCase(system, baselineCase(system, { facts: { identificationStatus: 'not-started' } }));
    const officer = new Caseworker(system, await consoles.at('olga.officer', `/returns/${caseRef}`));
    const { page } = officer;
    await officer.click(page.getByRole('link', { name: textOf('case-page:referral.refer') }));
    await pick(officer, 'referral-form:consent', 'given');
    await sendReferral(officer);
    await until(async () => (await caseOf(system, caseRef)).body.halts.includes('referral'));
    await officer.click(page.getByRole('link', { name: textOf('matches:back') }));
    await page.getByRole('region', { name: textOf('case-page:referral.held') }).waitFor();
    expect(await page.locator('a[href^="/refer"]').count()).toBe(0);
  });
}
