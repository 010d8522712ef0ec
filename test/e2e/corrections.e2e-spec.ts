import type { DemoUserName } from '@safeguard/identity';
import { until } from '@safeguard/testing';
import { baselineCase, caseOf, waitForState, createReadyCase } from './cases.js';
import { TestSystem } from './test-system.js';

let system: TestSystem;
beforeAll(async () => {
  system = await TestSystem.start();
});
afterAll(() => system.stop());

const reasons = 'Every safeguard is satisfied and support is confirmed.';
const send = async (user: DemoUserName, method: 'post' | 'patch', caseRef: string, path: string, body: object) =>
  system.send(user, method, `/api/returns/${caseRef}${path}`, body, (await caseOf(system, caseRef)).body.revision);

async function approved(more: object = {}): Promise<string> {
  const caseRef = await createReadyCase(system, { ...baselineCase(system), ...more });
  expect((await send('olga.officer', 'post', caseRef, '/decision', { outcome: 'approve', reasons })).body.state).toBe('approved');
  return caseRef;
}

const isReconfirmed = (user: DemoUserName, caseRef: string) =>
  until(async () => (await send(user, 'post', caseRef, '/reconfirmation', { reasons })).body.state === 'approved');

test.each([
  ['name', 'Invented', { given: 'Natalia', birthDate: '1995-05-18' }, { names: [{ given: 'Natakia' }] }],
  ['birth date', 'Fictional', { given: 'Natakia', birthDate: '1995-05-17' }, { birthDate: '1995-05-18' }],
])(
  'a typing error in the %s is corrected after approval: the evidence stays, and one re-confirmation restores it',
  async (_, family, right, first) => {
    const persons = ({ given, birthDate }: typeof right) => [
      { role: 'principal', identity: { names: [{ given, family }], birthDate, numbers: [{ kind: 'passport', number: `P-${family}` }] } },
    ];
    const caseRef = await approved({ persons: persons({ given: 'Natakia', birthDate: '1995-05-18' }) });
    const before = (await caseOf(system, caseRef)).body;
    expect((await send('olga.officer', 'patch', caseRef, '', { persons: persons(right) })).status).toBe(200);
    const after = await waitForState(system, caseRef, 'suspended');
    expect([after.evidence, after.persons]).toEqual([before.evidence, before.persons]);
    await isReconfirmed('olga.officer', caseRef);
    const { body } = await system.get('olga.officer', `/api/returns/${caseRef}/identity?purpose=support`);
    expect(body.persons).toMatchObject([{ identity: { birthDate: right.birthDate }, beforeCorrection: first }]);
  },
);

test('after a threat entered by mistake is corrected, the assessment counts again and a second person reconfirms', async () => {
  const caseRef = await approved();
  const alerts = async (): Promise<string[]> =>
    (await system.get('mona.monitor', `/api/alerts?caseRef=${caseRef}`)).body.items.map(({ code }: { code: string }) => code);
  await send('olga.officer', 'patch', caseRef, '', { facts: { threatsReceived: 'yes' } });
  await until(async () => (await alerts()).includes('AL-03'));
  await send('olga.officer', 'patch', caseRef, '', { facts: { threatsReceived: 'no' } });
  expect((await waitForState(system, caseRef, 'suspended')).facts.assessmentStatus).toBe('done');
  await until(async () => (await send('olga.officer', 'post', caseRef, '/reconfirmation', { reasons })).status === 403);
  await isReconfirmed('omar.officer', caseRef);
  await until(async () => !(await alerts()).includes('AL-07'));
  expect(await alerts()).toEqual(expect.arrayContaining(['AL-03', 'AL-37']));
});
