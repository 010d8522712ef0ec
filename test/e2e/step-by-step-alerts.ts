import { baselineEvidence, baselineFacts, until } from '@safeguard/testing';
import {
  consentToHandover,
  caseOf,
  confirmAllServices,
  dayFrom,
  giveContent,
  waitForState,
  registerCase,
  uniqueIdentity,
} from './cases.js';
import type { TestSystem } from './test-system.js';

/** A man of 35 who wants to go home, entered one save at a time. Runs on the services of the spec file that calls it. */
export function stepByStepAlerts(started: () => TestSystem): void {
  const DESTINATION = { destinationCountry: 'GE', destinationRegion: 'GE-TB' };
  const reviewed = (caseRef: string) =>
    until(async () => {
      const { body } = await caseOf(started(), caseRef);
      return body.review === null ? undefined : body;
    });
  async function save(caseRef: string, method: 'patch' | 'post', path: string, body: object): Promise<void> {
    const { revision } = await reviewed(caseRef);
    const answer = await started().send('olga.officer', method, `/api/returns/${caseRef}${path}`, body, revision);
    expect(answer.body).toMatchObject({ caseRef });
  }
  const register = () =>
    registerCase(started(), {
      facts: DESTINATION,
      persons: [{ role: 'principal', identity: uniqueIdentity(`${String(Number(dayFrom(started(), 0).slice(0, 4)) - 35)}-01-01`) }],
      travelWindow: { earliest: dayFrom(started(), 21), latest: dayFrom(started(), 23) },
    });
  const alerts = async (caseRef: string, query: string): Promise<{ code: string; state: string; reasons: string[] }[]> =>
    (await started().get('mona.monitor', `/api/alerts?caseRef=${caseRef}&state=open,acknowledged,closed&${query}`)).body.items;

  test('a simple case entered step by step raises no high alert; its unverified evidence and a later edit are named', async () => {
    const system = started();
    const caseRef = await register();
    const facts = Object.entries(baselineFacts({ languages: ['ka', 'en'] }));
    for (let from = 0; from < facts.length; from += 20)
      await save(caseRef, 'patch', '', { facts: Object.fromEntries(facts.slice(from, from + 20)) });
    const evidence = baselineEvidence(dayFrom(system, 0)).map((record) =>
      record.kind === 'EV-16' ? record : { ...record, document: 'File 7' },
    );
    for (let from = 0; from < evidence.length; from += 3)
      await save(caseRef, 'post', '/evidence', { evidence: evidence.slice(from, from + 3) });
    await giveContent(system, caseRef);
    await consentToHandover(system, caseRef);
    await waitForState(system, caseRef, 'awaiting-support');
    await confirmAllServices(system, caseRef);
    const ready = await waitForState(system, caseRef, 'ready-for-decision');
    expect(ready.evidence.filter(({ verified, referenceOnly }) => !verified && !referenceOnly)).toMatchObject([{ kind: 'EV-16' }]);
    await save(caseRef, 'post', '/decision', { outcome: 'approve', reasons: 'Every safeguard is satisfied and support is confirmed.' });
    // The warning is the last message, so any earlier alert has arrived with it.
    expect(await until(async () => (await alerts(caseRef, 'code=AL-48'))[0])).toMatchObject({ reasons: ['EV-16'] });
    expect(
      await system.rows('notification', `SELECT code FROM alert WHERE case_ref = $1 AND severity IN ('high', 'critical')`, [caseRef]),
    ).toEqual([]);

    await save(caseRef, 'patch', '', { facts: { gender: 'masculine' } });
    expect((await waitForState(system, caseRef, 'suspended')).approval.suspensionCause).toMatchObject({
      kind: 'facts-changed',
      facts: ['gender'],
    });
    const { reasons } = await until(async () => (await alerts(caseRef, 'code=AL-07'))[0]);
    expect(reasons).toContain('cause-facts-changed');
    expect(reasons.join()).not.toContain('gender');
  });

  test('a threat entered midway raises one alert at once, however often the case is saved; a further danger raises another', async () => {
    const caseRef = await register();
    const high = (count: number) =>
      until(async () => {
        const found = await alerts(caseRef, 'minSeverity=high');
        return found.length >= count && found.filter(({ state }) => state === 'open').length === 1 ? found : undefined;
      });
    await save(caseRef, 'patch', '', { facts: { returnBasis: 'assisted-voluntary', threatsReceived: 'yes' } });
    expect(await high(1)).toMatchObject([{ code: 'AL-03', reasons: ['RF-02'] }]);
    for (const facts of [{ detained: 'no' }, { otherDebts: 'no' }, { retrafficked: 'yes' }]) await save(caseRef, 'patch', '', { facts });
    expect(await high(2)).toMatchObject([
      { code: 'AL-03', state: 'open', reasons: ['RF-02', 'RF-04'] },
      { code: 'AL-03', state: 'closed', reasons: ['RF-02'] },
    ]);
  });

  test.each([
    [{ asylumStatus: 'pending' }, 'AL-02', 'SG-20'],
    [{ seriousIllness: 'yes' }, 'AL-02', 'SG-28'],
    [{ realRiskOfHarm: 'yes' }, 'AL-02', 'SG-01'],
    [{ appealStatus: 'pending' }, 'AL-02', 'SG-21'],
    [{ ageInDoubt: 'yes' }, 'AL-04', 'child'],
  ])('%j alerts while everything else is unknown', async (facts, code, reason) => {
    const caseRef = await register();
    await save(caseRef, 'patch', '', { facts });
    expect(await until(async () => (await alerts(caseRef, `code=${code}`))[0])).toMatchObject({ reasons: [reason] });
  });
}
