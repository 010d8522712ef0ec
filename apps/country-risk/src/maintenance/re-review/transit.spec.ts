import { onRecord, RunningService, TODAY } from '../../../test/running-service.js';
import { ReplayService } from '../../review/replay.service.js';

let service: RunningService;
beforeAll(async () => {
  service = await RunningService.start();
});
afterAll(() => service.stop());

const crisis = (country: string, of: object = {}) =>
  service.enter('/api/country-events', { country, flag: 'crisisEvent', value: 'yes', source: 'invented', from: TODAY, ...of });
const through = (transitCountries: string[], of: Parameters<typeof onRecord>[0] = {}) => onRecord(of, { transitCountries });
const openOf = ({ safeguards }: { safeguards: readonly { code: string; status: string }[] }): string[] =>
  safeguards.filter(({ status }) => status === 'open').map(({ code }) => code);

test('a crisis in a transit country invalidates EV-01, only returns through it are reviewed again, and all reviews replay', async () => {
  const passing = [through(['MD', 'UA']), through(['UA'], { destinationCountry: 'AM', destinationRegion: 'AM-ER' })];
  const others = [through(['MD']), onRecord()];
  const before = await service.submit([...passing, ...others]);
  expect((await crisis('UA', { region: 'UA-51' })).status).toBe(201);
  for (const { caseRef } of passing) {
    const again = await service.reviewOf(caseRef, ({ version }) => version === 2);
    expect(openOf(again)).toEqual(expect.arrayContaining(['SG-01', 'SG-02']));
    expect(await service.ask(again)).toEqual({ stands: true, reasons: [] });
  }
  await service.drain();
  expect((await service.ask(before[0]!)).stands).toBe(false);
  for (const review of before.slice(2)) expect(await service.ask(review)).toEqual({ stands: true, reasons: [] });
  expect(service.published.filter(({ version }) => version > 1)).toHaveLength(2);
  const stored = await service.rows<{ cause: string; day: string }>(
    'SELECT cause, route_crisis::text AS day FROM risk_review WHERE version = 2',
  );
  expect(stored).toEqual([1, 2].map(() => ({ cause: 'crisis-on-the-way', day: TODAY })));

  // A return registered later needs a new assessment too. An assessment and a travel plan made after the crisis began are valid.
  const [late, assessed] = [through(['UA']), through(['UA'])];
  const newer = assessed.evidence.map((record) =>
    ['EV-01', 'EV-22'].includes(record.kind) ? { ...record, validFrom: '2026-11-21' } : record,
  );
  service.clock.advance({ days: 1 });
  const tomorrow = { recordedAt: '2026-11-21T08:00:00.000Z' };
  const [fallen, holding] = await service.submit([
    { ...late, ...tomorrow },
    { ...assessed, ...tomorrow, evidence: newer },
  ]);
  expect(openOf(fallen!)).toContain('SG-01');
  expect(openOf(holding!)).toEqual([]);
  service.clock.set(`${TODAY}T09:00:00Z`);
  const mismatches: string[] = [];
  await service.app.get(ReplayService).replayAll((reviewId) => mismatches.push(reviewId));
  expect(mismatches).toEqual([]);
});

test.each([
  ['an orange disaster alert', 'BG', { flag: 'crisisEvent', value: 'unknown' }],
  ['a non-return advisory from years ago', 'RS', { flag: 'nonReturnAdvisory', value: 'yes', from: '2020-01-01' }],
])('%s, entered for a transit country, outdates only the travel plans made before it, until it ends', async (_, country, event) => {
  const plannedAt = (time: string) => {
    const file = through(['HU', country]);
    const dated = { validFrom: TODAY, writtenAt: `${TODAY}T${time}:00.000Z` };
    return { ...file, evidence: file.evidence.map((record) => (record.kind === 'EV-22' ? { ...record, ...dated } : record)) };
  };
  const earlier = [through([country]), plannedAt('08:59')];
  const before = await service.submit(earlier);
  const { eventId } = (await crisis(country, event)).body as { eventId: string };
  for (const [index, { caseRef }] of earlier.entries()) {
    expect((await service.ask(before[index]!)).stands).toBe(false);
    const again = await service.reviewOf(caseRef, ({ version }) => version === 2);
    expect([openOf(again), again.transitWarningCountry]).toEqual([['SG-35'], country]);
  }
  expect((await service.submit([plannedAt('09:01')])).map(openOf)).toEqual([[]]);

  await service.endEvent(eventId, 'The publisher has lifted it.');
  const restored = await service.reviewOf(earlier[0]!.caseRef, ({ version }) => version === 3);
  expect(restored.outcomeDigest).toBe(before[0]!.outcomeDigest);
  expect(await service.app.get(ReplayService).replayAll(() => undefined)).toMatchObject({ different: 0 });
});

test('a crisis entered by mistake and ended the same day restores the assessment', async () => {
  const passing = through(['TR']);
  const [first] = await service.submit([passing]);
  const { eventId } = (await crisis('TR')).body as { eventId: string };
  await service.reviewOf(passing.caseRef, ({ version }) => version === 2);
  await service.endEvent(eventId, 'Entered for the wrong country.');
  const again = await service.reviewOf(passing.caseRef, ({ version }) => version === 3);
  expect(again.outcomeDigest).toBe(first!.outcomeDigest);
  expect(await service.ask(first!)).toEqual({ stands: true, reasons: [] });
});

test('a crisis that begins later counts as soon as a person departing now could be exposed to it', async () => {
  const passing = through(['RO']);
  const [first] = await service.submit([passing]);
  expect((await crisis('RO', { from: '2026-11-27' })).status).toBe(201);
  await service.drain();
  expect(await service.ask(first!)).toEqual({ stands: true, reasons: [] });
  service.clock.advance({ days: 3 });
  const again = await service.reviewOf(passing.caseRef, ({ version }) => version === 2);
  expect(openOf(again)).toContain('SG-01');
  service.clock.set(`${TODAY}T09:00:00Z`);
});
