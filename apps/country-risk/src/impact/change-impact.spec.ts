import { roundedUp } from '@safeguard/platform';
import { onRecord, RunningService, TODAY } from '../../test/running-service.js';

const HEADER = 'country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source';
const ALBANIA = { destinationCountry: 'AL', destinationRegion: 'AL-11' };
const approved = new Set<string>();
let service: RunningService;
let intake: { close(): Promise<void> };

/** Registers returns, of which the first `approvals` are approved. */
async function register(count: number, approvals: number, ...of: Parameters<typeof onRecord>): Promise<void> {
  const returns = Array.from({ length: count }, () => onRecord(...of));
  await service.submit(returns);
  for (const { caseRef } of returns.slice(0, approvals)) approved.add(caseRef);
}

/** Applies a change and counts its actual effects. A new outcome counts as suspending an approval, as it does in intake. */
async function effectOf(apply: () => Promise<{ status: number }>): Promise<object> {
  const outcomes = () =>
    service.rows<{ ref: string; digest: string }>('SELECT case_ref AS ref, outcome_digest AS digest FROM reviewed_return');
  const before = new Map((await outcomes()).map(({ ref, digest }) => [ref, digest]));
  expect((await apply()).status).toBeLessThan(300);
  await service.drain();
  const changed = (await outcomes()).filter(({ ref, digest }) => before.get(ref) !== digest);
  const suspended = changed.filter(({ ref }) => approved.delete(ref));
  return { changedReturns: roundedUp(changed.length), suspendedApprovals: roundedUp(suspended.length) };
}

async function previewStability(value: number) {
  const row = `GE,,wgi-political-stability,${String(value)},invented,invented,2026,${TODAY},none,invented`;
  return (await service.sendFile('source=analyst-table', `${HEADER}\n${row}\n`, 'text/csv')).body as { importId: string };
}
const apply = ({ importId }: { importId: string }) => service.enter(`/api/indicator-imports/${importId}/application`, {});

beforeAll(async () => {
  service = await RunningService.start();
  intake = await service.asIntake(approved);
  await register(12, 6);
  await register(7, 2, ALBANIA, { transitCountries: ['UA'] });
  await register(11, 6, ALBANIA, { transitCountries: ['TR'] });
  await apply(await previewStability(45));
  await service.drain();
});
afterAll(() => service.stop());

test('the preview of a harmless change counts affected returns but no changed results', async () => {
  const preview = await previewStability(45.1);
  expect(preview).toMatchObject({ affectedReturns: 15, changedReturns: 0, suspendedApprovals: 0 });
  expect(preview).toMatchObject(await effectOf(() => apply(preview)));
});

test('the preview of a rule change also reports changed returns and suspended approvals', async () => {
  const { body } = await service.enter('/api/rulebook/impact', { code: 'SG-04', applies: 'true' });
  expect(body).toMatchObject({ open: 30, changedReturns: 30, suspendedApprovals: 15 });
  expect(body).not.toHaveProperty('changedCases');
});

test('the preview of a grave change matches its real effect, and stores nothing', async () => {
  const stored = () =>
    service.rows(
      `SELECT (SELECT count(*) FROM indicator_value) AS v, (SELECT count(*) FROM profile_version) AS p, count(*) FROM risk_review`,
    );
  const before = await stored();
  const preview = await previewStability(2);
  expect(preview).toMatchObject({ affectedReturns: 15, changedReturns: 15, suspendedApprovals: 10 });
  expect(await stored()).toEqual(before);
  expect(preview).toMatchObject(await effectOf(() => apply(preview)));
  expect((await service.read('ana.analyst', `/api/indicator-imports/${preview.importId}`)).body).toMatchObject({ changedReturns: 0 });
});

test('the preview of a feed with a crisis in a transit country counts the returns that travel through that country', async () => {
  const item = `<title>Red alert</title><gdacs:iscurrent>true</gdacs:iscurrent><gdacs:fromdate>Fri, 20 Nov 2026 01:00:00 GMT</gdacs:fromdate>
    <gdacs:eventtype>EQ</gdacs:eventtype><gdacs:alertlevel>Red</gdacs:alertlevel><gdacs:eventid>7</gdacs:eventid><gdacs:country>Ukraine</gdacs:country>`;
  const feed = `<?xml version="1.0"?><rss xmlns:gdacs="http://www.gdacs.org"><channel><item>${item}</item></channel></rss>`;
  const { body } = await service.sendFile(`source=gdacs&edition=feed&asOf=${TODAY}`, feed, 'text/xml');
  expect(body).toMatchObject({ affectedReturns: 0, changedReturns: 10, suspendedApprovals: 5 });
  expect(await service.rows(`SELECT FROM flag_entry WHERE country = 'UA'`)).toEqual([]);
  expect(body).toMatchObject(await effectOf(() => apply(body)));
});

test('the preview of a manually entered event reports approvals as unknown, not zero, when intake does not reply', async () => {
  const crisis = { country: 'TR', flag: 'crisisEvent', value: 'yes', source: 'invented', from: TODAY };
  const { body } = await service.enter('/api/country-events/preview', crisis);
  expect(body).toEqual({ changedReturns: 15, suspendedApprovals: 10 });
  await intake.close();
  expect((await service.enter('/api/country-events/preview', crisis)).body).toEqual({ changedReturns: 15, suspendedApprovals: null });
  expect(await effectOf(() => service.enter('/api/country-events', crisis))).toEqual(body);
});
