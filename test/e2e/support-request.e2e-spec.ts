import { baselineEvidence, baselineFacts, until } from '@safeguard/testing';
import {
  consentToHandover,
  caseOf,
  changeVettedPartner,
  confirmAllServices,
  dayFrom,
  waitForState,
  registerCase,
  requestFor,
  uniqueIdentity,
} from './cases.js';
import { TestSystem } from './test-system.js';

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start({ environment: { NOTIFICATION_PUBLIC_URL: 'https://safeguard.example.org' } });
});
afterAll(() => system.stop());

test('a simple case entered step by step has one request number and sends each partner at most two e-mails', async () => {
  const { body: partners } = await system.get('otto.operator', '/api/partners');
  const harbour = (partners.items as { partnerId: string; organisation: string; version: number }[]).find(
    ({ organisation }) => organisation === 'ngo-harbour',
  )!;
  await changeVettedPartner(system, harbour, { contactEmail: 'desk@harbour.example' });
  const caseRef = await registerCase(system, {
    facts: { destinationCountry: 'GE', returnBasis: 'assisted-voluntary', languages: ['ka'] },
    persons: [{ role: 'principal', identity: uniqueIdentity('1991-05-06') }],
    travelWindow: { earliest: dayFrom(system, 21), latest: dayFrom(system, 23) },
  });
  const first = await requestFor(system, caseRef);
  expect(first.body.provisional).toBe(true);
  const requests = async (query = '') =>
    (await system.get('olga.officer', `/api/support-requests?caseRef=${caseRef}${query}`)).body.items as {
      number: string;
      revision: number;
    }[];
  /** Waits for each save to reach the partners, as happens when a person types. */
  const save = async (method: 'patch' | 'post', path: string, body: object): Promise<void> => {
    const { revision } = (await caseOf(system, caseRef)).body as { revision: number };
    const saved = await system.send('olga.officer', method, `/api/returns/${caseRef}${path}`, body, revision);
    expect(saved.status < 300 || saved.body).toBe(true);
    await until(async () => (await requests('&current=true'))[0]!.revision > revision);
  };

  await save('patch', '', { facts: { destinationRegion: 'GE-TB' } });
  const { safeHousing: _housing, ...rest } = baselineFacts();
  const answers = Object.entries({ ...rest, safeHousing: 'no' });
  for (let from = 0; from < answers.length; from += 20)
    await save('patch', '', { facts: Object.fromEntries(answers.slice(from, from + 20)) });
  expect(await system.rows('reintegration-partner', 'SELECT FROM letter')).toEqual([]);
  for (const record of baselineEvidence(dayFrom(system, 0))) await save('post', '/evidence', { evidence: [record] });
  await consentToHandover(system, caseRef);
  await waitForState(system, caseRef, 'awaiting-support');
  await system.advance({ hours: 2 });
  await until(async () => (await system.rows('reintegration-partner', 'SELECT FROM offer WHERE notify_at IS NOT NULL')).length === 0);

  const all = await requests();
  expect([all.length > 20, new Set(all.map(({ number }) => number))]).toEqual([true, new Set([first.body.number])]);
  const written = await system.rows<{ letters: number }>(
    'reintegration-partner',
    'SELECT count(*)::int AS letters FROM letter GROUP BY offer_id',
  );
  expect(written).toHaveLength(2);
  for (const { letters } of written) expect(letters).toBeLessThanOrEqual(2);
  const sent = await until(() => {
    const mails = system.mail.mails.filter(({ text }) => text?.includes('/api/answers/') === true);
    return mails.length === written[0]!.letters + written[1]!.letters ? mails : undefined;
  });
  for (const { text } of sent) {
    expect(text).toContain(first.body.number);
    const page = await system.visitor(/\/api\/answers\/\S+/.exec(text!)![0]);
    expect([page.status, page.text]).toEqual([200, expect.stringContaining('Tbilisi')]);
  }
  const { body: history } = await system.get('olga.officer', `/api/returns/${caseRef}/timeline?limit=200`);
  const entries = (history.entries as { kind: string; changed: object }[]).filter(({ kind }) => kind === 'support-requested');
  expect(entries.map(({ changed }) => changed)).toMatchObject([{ provisional: true }, { provisional: false, amendment: false }]);

  // A gender that is recorded after the approval changes neither the confirmation nor the partner's page.
  await confirmAllServices(system, caseRef);
  const { revision } = await waitForState(system, caseRef, 'ready-for-decision');
  const approve = { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' };
  await system.send('olga.officer', 'post', `/api/returns/${caseRef}/decision`, approve, revision as number);
  await save('patch', '', { facts: { gender: 'masculine' } });
  expect((await system.get('carla.coordinator', `/api/support-requests/${first.id}`)).body).toMatchObject({
    number: first.body.number,
    confirmation: { state: 'standing', inDoubt: false },
    changes: { previous: { gender: 'unknown' } },
  });
  await until(async () => (await caseOf(system, caseRef)).body.support?.uncovered.length === 0);
});
