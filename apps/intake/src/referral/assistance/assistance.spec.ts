import { AttentionRaised, HostSupportChanged, HostSupportEnded, HostSupportRequested, messageOf, ReturnErased } from '@safeguard/contracts';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import type { ActingIntake } from '../../../test/acting-intake.js';
import {
  activeAlerts,
  alertFor,
  attempt,
  bodyOf,
  decide,
  invite,
  passTo,
  record,
  refer,
  refusalOf,
  startWithMechanisms,
  WHY,
} from '../../../test/referral-setup.js';
import type { AssistanceListView } from './assistance.dto.js';

const COUNSELLOR = 'konrad.counsellor';
const SHELTER = 'hana.coordinator';
const DAYS = { from: '2027-05-10', until: '2027-06-08' };
const SERVICES = ['SV-03', 'SV-05', 'SV-08', 'SV-16', 'SV-23'];
const HAVEN = { partnerId: newId(), organisation: 'ngo-haven', name: 'Haven', services: SERVICES };

let intake: ActingIntake;
beforeAll(async () => {
  intake = await startWithMechanisms();
});
afterAll(() => intake.stop());
beforeEach(() => intake.clock.moveTo(new Date('2027-05-10T09:00:00Z')));

const listOf = async (id: string, user = COUNSELLOR) =>
  bodyOf<AssistanceListView>(await intake.get(user, `/api/referrals/${id}/assistance`));
const contact = (user: string, assistanceId: string) => intake.get(user, `/api/assistance/${assistanceId}/contact`);

async function requested(form: object = {}) {
  const id = await refer(intake, form);
  await invite(intake, id, COUNSELLOR);
  return { id, caseRef: (await record(intake, COUNSELLOR, id, 'assistance', DAYS)).recordId };
}

async function report({ id, caseRef }: { id: string; caseRef: string }, version: number, state: object, expected: string) {
  const fields = { caseRef, version, number: 'SR-000007', providers: [], nobodyFor: [], lost: false, ended: false, ...state };
  await intake.partner.say(messageOf(HostSupportChanged, fields));
  await until(async () => (await listOf(id)).items[0].state === expected);
}

test('the request is anonymous, names no referral and proposes a care placement for a child', async () => {
  const { id, caseRef } = await requested({ ageGroup: 'in-doubt', consent: 'child' });
  const sent = await intake.heard(intake.partner, HostSupportRequested, { caseRef });
  expect(sent).toEqual({
    ...{ caseRef, country: 'GB', region: null, ...DAYS, services: ['SV-12', ...SERVICES.slice(1)], urgent: false },
    ...{ ageBand: 'unknown', gender: 'feminine', languages: ['vi'], children: 0, excludedPlaces: [] },
  });
  expect(await listOf(id)).toMatchObject({ items: [{ state: 'requested' }], proposal: { from: '2027-06-09' } });
  expect((await listOf(id, 'mona.monitor')).items).toEqual([]);
  expect((await intake.get('olga.officer', `/api/referrals/${id}/assistance`)).status).toBe(403);
  const wrong = await attempt(intake, COUNSELLOR, id, 'assistance', { from: '2027-05-09', until: '2028-01-01', region: 'BE-BRU' });
  expect(wrong.body.errors.map(({ pointer }) => pointer)).toEqual(['#/from', '#/until', '#/region']);
  expect((await attempt(intake, COUNSELLOR, id, 'assistance', { ...DAYS, services: ['SV-01'] })).status).toBe(422);
});

test('name and contact need a confirmation and consent, and end with either', async () => {
  const request = await requested({
    identity: { names: [{ full: 'Linh Example' }], birthDate: '1994-05-17', contact: { phones: ['+44 1632 960000'] } },
  });
  const { id, caseRef } = request;
  expect(refusalOf(await contact(SHELTER, caseRef))).toBe('404 not-found');
  await report(request, 2, { providers: [HAVEN] }, 'confirmed');
  expect(refusalOf(await contact(SHELTER, caseRef))).toBe('409 consent-missing');
  await record(intake, COUNSELLOR, id, 'consents', { code: 'CN-02', given: true });
  await decide(intake, id, 'initial', 'negative');
  expect((await contact(SHELTER, caseRef)).body).toEqual({
    person: { names: [{ full: 'Linh Example' }], contact: { phones: ['+44 1632 960000'] } },
  });
  expect(refusalOf(await contact('carla.coordinator', caseRef))).toBe('404 not-found');
  const logged = await intake.outside.query(
    `SELECT organisation FROM audit_entry WHERE action = 'referral.read-contact' AND subject = $1`,
    [id],
  );
  expect(logged.rows).toEqual([{ organisation: 'ngo-haven' }]);

  await record(intake, COUNSELLOR, id, 'consents', { code: 'CN-02', given: false });
  expect(refusalOf(await contact(SHELTER, caseRef))).toBe('409 consent-missing');
  expect(await intake.heard(intake.notification, AttentionRaised, { caseRef })).toMatchObject({
    code: 'AL-15',
    authority: '(host)',
    audience: [{ role: 'partner-coordinator', organisation: 'ngo-haven' }],
  });

  await record(intake, COUNSELLOR, id, 'consents', { code: 'CN-02', given: true });
  await passTo(intake, '2027-06-08T22:58:00Z');
  expect((await contact(SHELTER, caseRef)).status).toBe(200);
  await passTo(intake, '2027-06-08T23:00:00Z');
  expect(refusalOf(await contact(SHELTER, caseRef))).toBe('404 not-found');
});

test('the counsellor is alerted while a partner is missing, and an older report changes nothing', async () => {
  const request = await requested();
  await report(request, 5, { nobodyFor: ['SV-03'] }, 'no-partner');
  const alert = await alertFor(intake, request.id, 'assistance-unserved');
  expect(alert).toMatchObject({ code: 'AL-56', audience: [{ role: 'counsellor', account: expect.any(String) }] });
  await report(request, 4, { ended: true }, 'no-partner');
  await report(request, 6, { providers: [HAVEN] }, 'confirmed');
  expect((await activeAlerts(intake, request.id)).filter((key) => key.startsWith('AL-56'))).toEqual([]);
  const stored = await intake.outside.query(`SELECT FROM referral_record WHERE referral_id = $1 AND kind = 'assistance-state'`, [
    request.id,
  ]);
  expect(stored.rowCount).toBe(2);
});

test('ending a request ends access at once, and erasure reaches the partner service', async () => {
  const request = await requested();
  const { id, caseRef } = request;
  await record(intake, COUNSELLOR, id, 'consents', { code: 'CN-02', given: true });
  await report(request, 2, { providers: [HAVEN] }, 'confirmed');
  await record(intake, COUNSELLOR, id, `assistance/${caseRef}/end`, { reasons: WHY });
  expect(refusalOf(await contact(SHELTER, caseRef))).toBe('404 not-found');
  await intake.heard(intake.partner, HostSupportEnded, { caseRef });

  await intake.outside.query('UPDATE referral SET erase_at = $2 WHERE referral_id = $1', [id, new Date('2020-01-01')]);
  expect(await intake.heard(intake.partner, ReturnErased, { caseRef })).toMatchObject({ left: 'nothing' });
});
