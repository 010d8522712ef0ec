import { until } from '@safeguard/testing';
import { baselineCase, caseOf, changedByTwo, confirmed, inState, registered, takenAway } from './cases.js';
import { Mesh } from './mesh.js';

let mesh: Mesh;
beforeAll(async () => {
  mesh = await Mesh.start({ environment: { NOTIFICATION_PUBLIC_URL: 'https://safeguard.example.org' } });
  const { body } = await mesh.get('otto.operator', '/api/partners');
  const partners = body.items as { partnerId: string; organisation: string; version: number }[];
  await changedByTwo(
    mesh,
    partners.find(({ organisation }) => organisation === 'ngo-harbour')!,
    { contactEmail: 'desk@harbour.example' },
  );
});
afterAll(() => mesh.stop());

const requestOf = async (caseRef: string) =>
  (await mesh.get('olga.officer', `/api/support-requests?caseRef=${caseRef}&current=true`)).body.items[0] as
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
  ((await mesh.get('carla.coordinator', '/api/support-requests')).body.items as { number: string }[]).filter(
    (each) => each.number === number,
  );
const mailsAbout = (number: string): string[] =>
  mesh.mail.mails.flatMap(({ subject, text }) => (subject?.includes(number) === true ? [text ?? ''] : []));

test('a return left barred for two days causes no mail or alert to a partner and is in no list, until the person is removed', async () => {
  const caseRef = await registered(mesh, baselineCase(mesh, { facts: { realRiskOfHarm: 'yes' }, without: ['EV-01'] }));
  const number = await untilPaused(caseRef, true);
  await mesh.advance({ days: 1 });
  await mesh.advance({ days: 1 });
  await inState(mesh, caseRef, 'blocked');
  expect(await mesh.rows('reintegration-partner', 'SELECT FROM letter')).toEqual([]);
  expect(await mesh.rows('notification', `SELECT code FROM alert WHERE audience::text LIKE '%partner-%'`)).toEqual([]);
  expect([await listed(number), mailsAbout(number)]).toEqual([[], []]);

  await takenAway(mesh, caseRef);
  await until(async () => (await listed(number)).length > 0 && mailsAbout(number).length > 0);
}, 120_000);

test("a monitor's stop pauses a confirmed request, and its end resumes it with the confirmation intact", async () => {
  const caseRef = await registered(mesh, baselineCase(mesh));
  const number = await untilPaused(caseRef, false);
  await until(() => mailsAbout(number).length > 0);
  await confirmed(mesh, caseRef);
  await inState(mesh, caseRef, 'ready-for-decision');
  const reasons = 'The lawyer reported a new threat, which has to be looked into.';
  const stop = await mesh.send('mona.monitor', 'post', `/api/returns/${caseRef}/stop`, { reasons });
  expect(stop.status < 300 || stop.body).toBe(true);
  await untilPaused(caseRef, true);
  expect(await listed(number)).toMatchObject([{ paused: true, confirmation: { state: 'standing' } }]);
  await until(() => mailsAbout(number).some((text) => text.includes('This request is paused.')));

  const end = await mesh.send('sara.senior', 'post', `/api/returns/${caseRef}/stop/end`, { reasons }, 1);
  expect(end.status < 300 || end.body).toBe(true);
  await untilPaused(caseRef, false);
  await until(() => mailsAbout(number).some((text) => text.includes('The pause has ended')));
  expect((await caseOf(mesh, caseRef)).body.support.uncovered).toEqual([]);
}, 120_000);
