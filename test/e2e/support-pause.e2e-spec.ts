import { until } from '@safeguard/testing';
import {
  baselineCase,
  caseOf,
  changeVettedPartner,
  confirmAllServices,
  dayFrom,
  flightToTirana,
  giveContent,
  waitForState,
  createReadyCase,
  registerCase,
  recordEarlyRemoval,
} from './cases.js';
import { TestSystem } from './test-system.js';

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start({
    environment: { NOTIFICATION_PUBLIC_URL: 'https://safeguard.example.org', REINTEGRATION_PARTNER_CONTACT_PHONE: '+1 555 0120' },
  });
  const { body } = await system.get('otto.operator', '/api/partners');
  const partners = body.items as { partnerId: string; organisation: string; version: number }[];
  await changeVettedPartner(
    system,
    partners.find(({ organisation }) => organisation === 'ngo-harbour')!,
    { contactEmail: 'desk@harbour.example' },
  );
});
afterAll(() => system.stop());

const requestOf = async (caseRef: string) =>
  (await system.get('olga.officer', `/api/support-requests?caseRef=${caseRef}&current=true`)).body.items[0] as
    | {
        number: string;
        paused: boolean;
      }
    | undefined;
const untilPaused = (caseRef: string, paused: boolean) =>
  until(async () => {
    const found = await requestOf(caseRef);
    return found?.paused === paused ? found.number : undefined;
  });
const listed = async (number: string) =>
  ((await system.get('carla.coordinator', '/api/support-requests')).body.items as { number: string }[]).filter(
    (each) => each.number === number,
  );
const mailsAbout = (number: string): string[] =>
  system.mail.mails.flatMap(({ subject, text }) => (subject?.includes(number) === true ? [text ?? ''] : []));

test('a return left barred for two days causes no mail or alert to a partner and is in no list, until the person is removed', async () => {
  const caseRef = await registerCase(system, baselineCase(system, { facts: { realRiskOfHarm: 'yes' }, without: ['EV-01'] }));
  const number = await untilPaused(caseRef, true);
  await system.advance({ days: 1 });
  await system.advance({ days: 1 });
  await waitForState(system, caseRef, 'blocked');
  expect(await system.rows('reintegration-partner', 'SELECT FROM letter')).toEqual([]);
  expect(await system.rows('notification', `SELECT code FROM alert WHERE audience::text LIKE '%partner-%'`)).toEqual([]);
  expect([await listed(number), mailsAbout(number)]).toEqual([[], []]);

  await recordEarlyRemoval(system, caseRef);
  await until(async () => (await listed(number)).length > 0 && mailsAbout(number).length > 0);
});

test('partners cannot see a forced return until its bars are ruled out, and it then reaches a decision', async () => {
  const facts = { returnBasis: 'forced', returnDecision: 'enforceable', appealStatus: 'exhausted' } as const;
  const caseRef = await registerCase(system, baselineCase(system, { facts }));
  const number = await untilPaused(caseRef, true);
  await system.advance({ days: 1 });
  await waitForState(system, caseRef, 'blocked');
  expect([await listed(number), mailsAbout(number)]).toEqual([[], []]);

  const shown = { outcome: 'favourable', basis: 'shown', validFrom: dayFrom(system, 0) };
  const evidence = [
    { ...shown, kind: 'EV-02', issuerRole: 'counsellor' },
    { ...shown, kind: 'EV-10', issuerRole: 'lawyer' },
  ];
  expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/evidence`, { evidence }, 1)).status).toBe(201);
  await giveContent(system, caseRef);
  await waitForState(system, caseRef, 'awaiting-support');
  await confirmAllServices(system, caseRef);
  await waitForState(system, caseRef, 'ready-for-decision');
});

test("a monitor's stop pauses a confirmed request, and its end resumes it with the confirmation intact", async () => {
  const caseRef = await registerCase(system, baselineCase(system));
  const number = await untilPaused(caseRef, false);
  await until(() => mailsAbout(number).length > 0);
  await confirmAllServices(system, caseRef);
  await waitForState(system, caseRef, 'ready-for-decision');
  const reasons = 'The lawyer reported a new threat, which has to be looked into.';
  const stop = await system.send('mona.monitor', 'post', `/api/returns/${caseRef}/stop`, { reasons });
  expect(stop.status < 300 || stop.body).toBe(true);
  await untilPaused(caseRef, true);
  expect(await listed(number)).toMatchObject([{ paused: true, confirmation: { state: 'standing' } }]);
  await until(() => mailsAbout(number).some((text) => text.includes('This request is paused.')));

  const end = await system.send('sara.senior', 'post', `/api/returns/${caseRef}/stop/end`, { reasons }, 1);
  expect(end.status < 300 || end.body).toBe(true);
  await untilPaused(caseRef, false);
  await until(() => mailsAbout(number).some((text) => text.includes('The pause has ended')));
  expect((await caseOf(system, caseRef)).body.support.uncovered).toEqual([]);
});

test('after approval and consent, a booking mails the arrival time, the authority and a number, but no name or flight', async () => {
  const caseRef = await createReadyCase(system);
  const number = await untilPaused(caseRef, false);
  const { revision, persons } = (await caseOf(system, caseRef)).body;
  const approval = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approval, revision as number)).status).toBeLessThan(
    300,
  );
  const journey = { legs: [flightToTirana(dayFrom(system, 22), 10)], returns: [caseRef] };
  expect((await system.send('olga.officer', 'post', '/api/journeys', journey)).status).toBe(201);
  const mail = await until(() => mailsAbout(number).find((text) => text.includes('The arrival is booked')));
  for (const part of ['12:00 (Europe/Tirane)', 'Return Authority North', '+1 555 0120']) expect(mail).toContain(part);
  const { body: handover } = await system.get('carla.coordinator', `/api/returns/${caseRef}/handover`);
  const page = await system.visitor(/\/api\/answers\/\S+/.exec(mail)![0]);
  for (const secret of ['XX 123', handover.persons[0].names[0].family]) expect(mail + page.text).not.toContain(secret);

  const refusal = { personRef: persons[0].personRef, code: 'CN-02', given: false, language: 'sq', whose: 'person' };
  expect((await system.send('olga.officer', 'post', `/api/returns/${caseRef}/consents`, refusal)).status).toBe(201);
  await until(async () => (await system.get('carla.coordinator', '/api/support-requests?booked=true')).body.items.length === 0);
});
