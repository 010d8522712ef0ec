import { onRecord, RunningService, TODAY } from '../../../test/running-service.js';
import { ImpactService } from '../../impact/impact.service.js';
import { ReplayService } from '../../review/replay.service.js';
import { loadRulebook } from '../../rulebook/load-rulebook.js';

let service: RunningService;
beforeAll(async () => {
  service = await RunningService.start();
});
afterAll(() => service.stop());

const FORCED = { returnBasis: 'forced', returnDecision: 'enforceable', appealStatus: 'exhausted', newParent: 'yes' } as const;
const [own, other] = [onRecord({}, FORCED), onRecord({ authority: 'authority-south' }, FORCED)];
const statusOf = ({ safeguards }, code) => safeguards.find((each) => each.code === code)?.status;
const reviewNumber = (version) => service.reviewOf(own.caseRef, (review) => review.version === version);
const versions = async () =>
  (await service.rows('SELECT max(version) FROM risk_review GROUP BY case_ref ORDER BY 1')).map(({ max }) => max);

async function restartWith(states) {
  await service.app.close();
  await service.run(undefined, { COUNTRY_RISK_AUTHORITY_STATES: JSON.stringify(states) });
}

test('the preview shows what setting a State would change', async () => {
  await service.submit([own, other]);
  const states = new Map([['authority-north', 'IT']]);
  const { returns } = await service.app.get(ImpactService).of(loadRulebook(), { after: null, limit: 10 }, states);
  expect(returns).toMatchObject([{ caseRef: own.caseRef, gained: expect.arrayContaining(['SG-IT-01']) }]);
});

test('setting an authority’s State outdates its reviews at once, and its returns are reviewed under the overlay', async () => {
  const first = await reviewNumber(1);
  expect(statusOf(first, 'SG-IT-01')).toBeUndefined();
  await restartWith({ 'authority-north': 'IT' });
  expect((await service.ask(first)).stands).toBe(false);
  await service.drain();
  const second = await reviewNumber(2);
  expect(statusOf(second, 'SG-IT-01')).toBe('open');
  expect(await service.ask(second)).toEqual({ stands: true, reasons: [] });
  expect(await service.rows('SELECT cause FROM risk_review WHERE version = 2')).toEqual([{ cause: 'rulebook-changed' }]);
});

test('a restart with the same State, or without one, reviews nothing again', async () => {
  for (const states of [{ 'authority-north': 'IT' }, {}]) {
    await restartWith(states);
    await service.drain();
    expect(await versions()).toEqual([1, 2]);
  }
});

test('later reviews keep the State until it is corrected, and every review replays', async () => {
  await service.enter('/api/country-events', { country: 'GE', flag: 'crisisEvent', value: 'yes', source: 'invented', from: TODAY });
  expect(statusOf(await reviewNumber(3), 'SG-IT-01')).toBe('open');
  await restartWith({ 'authority-north': 'DE' });
  await service.drain();
  const corrected = await reviewNumber(4);
  expect([statusOf(corrected, 'SG-IT-01'), statusOf(corrected, 'SG-DE-01')]).toEqual([undefined, 'open']);
  expect(await service.app.get(ReplayService).replayAll(() => undefined)).toEqual({ replayed: 6, different: 0, generalised: 0 });
});

test.each(['IT', 'DE'])('setting the State %s keeps the outcome of a voluntary return, and so its approval', async (state) => {
  const authority = `authority-${state.toLowerCase()}`;
  const [before] = await service.submit([onRecord({ authority })]);
  await restartWith({ [authority]: state });
  await service.drain();
  const after = await service.reviewOf(before!.caseRef, ({ version }) => version === 2);
  expect(statusOf(after, `SG-${state}-01`)).toBe('not-applicable');
  expect(after.outcomeDigest).toBe(before!.outcomeDigest);
  expect((await service.app.get(ReplayService).replayAll(() => undefined)).different).toBe(0);
});

test('the German overlay keeps the outcome of a voluntary return whose State was already known', async () => {
  const [german, core] = await service.submit([onRecord({ authority: 'authority-de' }), onRecord({ authority: 'authority-south' })]);
  expect(statusOf(german, 'SG-DE-01')).toBe('not-applicable');
  expect(german!.outcomeDigest).toBe(core!.outcomeDigest);
});
