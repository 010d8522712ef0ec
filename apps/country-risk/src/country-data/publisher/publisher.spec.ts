import type { DemoUserName } from '@safeguard/identity';
import { onRecord, RunningService } from '../../../test/running-service.js';
import { ReplayService } from '../../review/replay.service.js';

const SETTINGS = {
  ...{ publisher: 'Invented Institute', title: 'Court access score', licence: 'CC BY 4.0', address: 'https://institute.example/scores' },
  ...{ dimension: 'D2', direction: 'higher-is-better', scale: { min: 0, max: 100 }, thresholds: { moderate: 60, high: 40, extreme: 20 } },
  ...{ staleAfterMonths: 18, edition: '2026', referenceEnd: '2025-12-31' },
};
const FILE = 'Court access 2026\n\nCountry,Score\nGeorgia,10\nAlbania,99\nAntarctica,5\nEurope,70\n';
const georgia = onRecord();
let service: RunningService;
let replica: RunningService['app'];
let publisherId: string;

/** Sends the following requests to the other replica. */
function switchReplica(): void {
  [service.app, replica] = [replica, service.app];
}
const act = (action: string, analyst: DemoUserName, body = {}) => service.enter(`/api/publishers/${publisherId}/${action}`, body, analyst);
const withdraw = (analyst: DemoUserName) => act('withdrawal', analyst, { reason: 'The wrong column was read.' });
const preview = async () => (await service.read('anton.analyst', `/api/publishers/${publisherId}`)).body;
const ruleOfLaw = async (country: string) =>
  (await service.read('ana.analyst', `/api/countries/${country}`)).body.dimensions.find(({ code }: { code: string }) => code === 'D2');
const upload = async (file: string): Promise<string> => (await service.upload('/api/publishers/uploads', file, 'text/csv')).body.uploadId;
async function propose(settings: object = {}) {
  const uploadId = await upload(FILE);
  switchReplica();
  const { layout } = (await service.read('ana.analyst', `/api/publishers/uploads/${uploadId}`)).body;
  return service.enter('/api/publishers', { ...SETTINGS, uploadId, layout, names: [{ name: 'Europe', country: null }], ...settings });
}
async function previewEdition(score: number, referenceEnd: string) {
  const uploadId = await upload(`Score,Country\n${String(score)},Georgia\n70,Europe\n`);
  const { layout, unresolved } = (await service.read('ana.analyst', `/api/publishers/uploads/${uploadId}?publisherId=${publisherId}`)).body;
  expect(unresolved).toMatchObject([{ name: 'Europe', previous: null }]);
  const edition = { uploadId, layout, names: [{ name: 'Europe', country: null }], edition: 'update', referenceEnd };
  return `/api/indicator-imports/${String((await act('editions', 'ana.analyst', edition)).body.importId)}`;
}

beforeAll(async () => {
  service = await RunningService.start();
  await service.asIntake(new Set([georgia.caseRef]));
  await service.submit([georgia]);
  replica = service.app;
  await service.run();
});
afterAll(async () => {
  await replica.close();
  await service.stop();
});

test.each([
  [{ direction: 'higher-is-worse' }, '#/thresholds/high'],
  [{ scale: { min: 0, max: 1 } }, '#/thresholds/moderate'],
  [{ dimension: 'D11' }, '#/dimension'],
  [{ staleAfterMonths: 1 }, '#/staleAfterMonths'],
  [{ names: [] }, 'A7'],
])('refuses a proposal with %j', async (settings, pointer) => {
  const { status, body } = await propose(settings);
  expect([status, body.errors[0].pointer]).toEqual([422, pointer]);
});

test('only its uploader reads a file, and abandoned files are deleted after a day', async () => {
  const path = `/api/publishers/uploads/${await upload(FILE)}`;
  expect((await service.read('anton.analyst', path)).status).toBe(404);
  await service.rows(`UPDATE publisher_upload SET uploaded_at = uploaded_at - interval '25 hours'`);
  await upload(FILE);
  expect(await service.rows('SELECT FROM publisher_upload')).toHaveLength(1);
});

test('the query and the proposal accept filters, and the proposal shows them and the countries without a value', async () => {
  const uploadId = await upload('Country,Sex,Age,Score\nGeorgia,All,All,10\nGeorgia,F,All,5\nGeorgia,F,Child,3\nAlbania,F,All,<5\n');
  const table = (query: string) =>
    service.read('ana.analyst', `/api/publishers/uploads/${uploadId}?countryColumn=A&valueColumn=D&${query}`);
  expect((await table('filters=B%3DF')).body.hasRepeats).toBe(true);
  const { layout } = (await table('filters=B%3DF&filters=C%3DAll')).body;
  ({ publisherId } = (await service.enter('/api/publishers', { ...SETTINGS, uploadId, layout })).body);
  expect(await preview()).toMatchObject({
    filters: [
      { title: 'Sex', value: 'F' },
      { title: 'Age', value: 'All' },
    ],
    countries: [{ country: 'GE', value: 5 }],
    remarks: [{ country: 'AL', isAvailable: false, mayHideRisk: true }],
  });
});

test('one analyst can discard a proposal, which can then not be confirmed', async () => {
  ({ publisherId } = (await propose()).body);
  expect((await withdraw('ana.analyst')).body.status).toBe('withdrawn');
  expect((await act('confirmation', 'anton.analyst')).body.type).toBe('/problems/publisher-status');
});

test('a proposal takes effect only once a second analyst confirms it; it then raises levels and shows its source', async () => {
  const [before, albania] = [await ruleOfLaw('GE'), await ruleOfLaw('AL')];
  ({ publisherId } = (await propose()).body);
  expect(await preview()).toMatchObject({
    ...{ status: 'proposed', isOwnRequest: false, thresholds: SETTINGS.thresholds, impact: { changedReturns: 5, suspendedApprovals: 5 } },
    countries: [
      { country: 'GE', level: 'extreme', dimensionWithout: before.level, dimensionWith: 'extreme' },
      { country: 'AL', level: 'low', dimensionWith: albania.level },
      { country: 'AQ', level: 'extreme', dimensionWith: 'unknown' },
    ],
  });
  expect((await act('confirmation', 'ana.analyst')).body.type).toBe('/problems/second-analyst');
  await expect(
    service.rows(`UPDATE added_publisher SET status = 'active', confirmed_by = proposed_by WHERE status = 'proposed'`),
  ).rejects.toThrow('added_publisher_confirmed_by_second');
  expect(await ruleOfLaw('GE')).toEqual(before);

  expect((await act('confirmation', 'anton.analyst')).body.status).toBe('active');
  switchReplica();
  const shown = {
    isAdded: true,
    title: SETTINGS.title,
    publisher: SETTINGS.publisher,
    source: SETTINGS.address,
    value: 10,
    level: 'extreme',
  };
  expect(await ruleOfLaw('GE')).toMatchObject({
    level: 'extreme',
    indicators: [...before.indicators, { ...shown, staleOn: '2027-07-01' }],
  });
  expect([(await ruleOfLaw('AL')).level, (await ruleOfLaw('AQ')).level]).toEqual([albania.level, 'unknown']);
  const { reviewId } = await service.reviewOf(georgia.caseRef, ({ version }) => version === 2);
  const { dimensions } = (await service.asMonitor('get', `/api/risk-reviews/${reviewId}`)).body.destination;
  expect(dimensions[1].indicators.at(-1)).toMatchObject(shown);
});

test('a later edition with moved columns is previewed and applied as an ordinary import', async () => {
  const path = await previewEdition(30, '2026-06-30');
  expect((await service.read('ana.analyst', path)).body).toMatchObject({
    lowered: [{ country: 'GE', dimension: 'D2', from: 'extreme', to: 'high' }],
    differences: [{ title: SETTINGS.title, from: { value: 10 }, to: { value: 30 } }],
    changedReturns: 5,
  });
  const { waitingImportId } = (await service.enter(`${path}/application`, {})).body;
  const second = await service.enter(`/api/indicator-imports/${waitingImportId}/application`, {}, 'anton.analyst');
  expect(second.body.changedCountries).toEqual(['GE']);
  expect((await ruleOfLaw('GE')).level).toBe('high');
  await service.drain();
});

test('withdrawing takes two analysts and restores the levels; every earlier review still replays', async () => {
  const waiting = await previewEdition(5, '2026-09-30');
  await withdraw('ana.analyst');
  await act('keeping', 'anton.analyst');
  await withdraw('anton.analyst');
  await service.rows(`UPDATE added_publisher SET withdrawal_asked_at = withdrawal_asked_at - interval '72 hours'`);
  expect((await withdraw('ana.analyst')).body.status).toBe('active');
  expect((await withdraw('ana.analyst')).body.type).toBe('/problems/second-analyst');
  expect(await preview()).toMatchObject({ isWithdrawalAsked: true, impact: { changedReturns: 5 } });
  expect((await ruleOfLaw('GE')).level).toBe('high');

  expect((await withdraw('anton.analyst')).body.status).toBe('withdrawn');
  expect(JSON.stringify(await ruleOfLaw('GE'))).not.toContain(SETTINGS.publisher);
  expect((await service.enter(`${waiting}/application`, {})).body.type).toBe('/problems/import-outdated');
  const restored = await service.reviewOf(georgia.caseRef, ({ version }) => version === 4);
  expect(restored.destinationLevel).toBe(service.published[0]!.destinationLevel);
  const mismatches: string[] = [];
  await service.app.get(ReplayService).replayAll((reviewId) => mismatches.push(reviewId));
  expect(mismatches).toEqual([]);
});
