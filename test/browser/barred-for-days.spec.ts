import type { DemoUserName } from '@safeguard/identity';
import { until } from '@safeguard/testing';
import { changedByTwo } from '../e2e/cases.js';
import { ConsoleInBrowser } from './browser.js';
import { motherAndChild, recordsRealRisk } from './roles/barred-return.js';

// This journey moves the clock of the whole system, so it shares none with other journeys.
let consoles: ConsoleInBrowser;
beforeAll(async () => {
  consoles = await ConsoleInBrowser.start();
});
afterAll(() => consoles.stop());
afterEach(() => expect(consoles.complained()).toEqual([]));

test('a return left barred for two days causes no mail or alert to a partner, and none lists its request', async () => {
  const { mesh } = consoles;
  const { items: partners } = (await mesh.get('otto.operator', '/api/partners')).body;
  const inNigeria = partners.find(({ organisation }) => organisation === 'ngo-lighthouse');
  await changedByTwo(mesh, inNigeria, { contactEmail: 'desk@lighthouse.example' });
  const [barred, unbarred] = [await motherAndChild(mesh), await motherAndChild(mesh)];
  await recordsRealRisk(consoles, barred);
  const requestOf = async (caseRef: string) =>
    (await mesh.get('olga.officer', `/api/support-requests?caseRef=${caseRef}&current=true`)).body.items[0];
  const { number } = await until(async () => {
    const request = await requestOf(barred);
    return request?.paused === true && request;
  });
  await consoles.leaveAll();
  await mesh.advance({ days: 2 });

  // The same case without the bar shows that the request would have been sent by now.
  const sent = (await requestOf(unbarred)).number;
  const mailsAbout = (request: string) => mesh.mail.mails.filter(({ subject, text }) => `${subject} ${text}`.includes(request));
  await until(() => mailsAbout(sent).length > 0, 60_000);
  expect(mailsAbout(number)).toEqual([]);
  const listedFor = async (user: DemoUserName): Promise<string[]> => {
    const { items, nextCursor } = (await mesh.get(user, '/api/support-requests?limit=200')).body;
    expect(nextCursor).toBeUndefined();
    return items.map((request) => request.number);
  };
  expect(await listedFor('celia.coordinator')).toContain(sent);
  for (const user of ['celia.coordinator', 'carla.coordinator', 'hana.coordinator', 'leo.liaison'] as const)
    expect(await listedFor(user)).not.toContain(number);
  const alerts = `SELECT code FROM alert WHERE case_ref = $1 AND audience::text LIKE '%partner-%'`;
  expect(await mesh.rows('notification', alerts, [barred])).toEqual([]);
});
