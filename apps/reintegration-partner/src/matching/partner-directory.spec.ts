import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { until, untilWaitingForLock } from '@safeguard/testing';
import { PartnerHarness } from '../../test/harness.js';
import { PartnerDirectory } from './partner-directory.service.js';

let service: PartnerHarness;

beforeAll(async () => {
  service = await PartnerHarness.start();
});
afterAll(() => service.stop());
beforeEach(() => service.emptyDirectory());

const MD = [{ country: 'MD', region: 'MD-CU' }];
const follow = (directory: PartnerDirectory): Promise<void> => service.app.get(Transactions).run(SYSTEM, (tx) => directory.refresh(tx, MD));
const newDirectory = (): PartnerDirectory => new PartnerDirectory(service.app.get(Clock));
const known = (directory: PartnerDirectory): unknown[] =>
  [...directory.all()]
    .sort((a, b) => (a.placeId < b.placeId ? -1 : 1))
    .map(({ services, ...partner }) => ({ ...partner, services: [...services].sort(([a], [b]) => (a < b ? -1 : 1)) }));

test('a cache that loads only changes ends up equal to a cache that reloads everything', async () => {
  const following = newDirectory();
  await follow(following);
  const harbour = await service.partner('ngo-harbour');
  await service.partner('ngo-lighthouse', { services: ['SV-01', 'SV-03'] });
  const changes = [
    `UPDATE partner SET languages = '{sq}' WHERE organisation = 'ngo-harbour'`,
    `UPDATE partner SET status = 'suspended'`,
    `UPDATE partner_place SET country = 'AL' WHERE partner_id = '${harbour.partnerId}'`,
    `UPDATE partner_service SET places = 3 WHERE code = 'SV-01'`,
    `UPDATE partner_service SET active = false WHERE code = 'SV-03'`,
    `DELETE FROM partner_service WHERE partner_id = '${harbour.partnerId}' AND code = 'SV-02'`,
    `DELETE FROM partner_service WHERE partner_id = '${harbour.partnerId}'; DELETE FROM partner_place WHERE partner_id = '${harbour.partnerId}';
     DELETE FROM partner WHERE partner_id = '${harbour.partnerId}'`,
    'TRUNCATE partner CASCADE',
  ];
  for (const change of ['SELECT 1', ...changes]) {
    await service.db.query(change);
    const reading = newDirectory();
    await Promise.all([follow(following), follow(reading)]);
    expect([change, known(following)]).toEqual([change, known(reading)]);
  }
  expect(known(following)).toEqual([]);
});

test('reports a country once when a partner there changes, but not for confirmations', async () => {
  const directory = newDirectory();
  const { partnerId } = await service.partner('ngo-harbour');
  await service.partner('ngo-lighthouse', { country: 'AL' });
  await follow(directory);
  expect(directory.takeChanged().sort()).toEqual(['AL', 'MD']);
  expect(directory.takeChanged()).toEqual([]);
  await service.db.query('UPDATE partner_service SET last_taken_at = now()');
  await follow(directory);
  expect(directory.takeChanged()).toEqual([]);
  await service.db.query(`UPDATE partner SET languages = '{ro,sq}' WHERE partner_id = $1`, [partnerId]);
  await follow(directory);
  expect(directory.takeChanged()).toEqual(['MD']);
});

test("reloads the counters of a partner that changes while another's are being loaded", async () => {
  const directory = newDirectory();
  const { partnerId } = await service.partner('ngo-harbour');
  await service.db.query(
    `INSERT INTO capacity_month (partner_service_id, month, free)
    SELECT partner_service_id, $1, array_fill(0, ARRAY[31]) FROM partner_service`,
    [`${service.app.get(Clock).now().toISOString().slice(0, 7)}-01`],
  );
  await follow(directory);
  await service.partner('ngo-lighthouse');
  const transactions = service.app.get(Transactions);
  await service.db.query('BEGIN; LOCK capacity_month');
  const counting = follow(directory);
  await untilWaitingForLock(service.db);
  await transactions.run(SYSTEM, async (tx) => {
    await tx.query(`UPDATE partner SET languages = '{sq}' WHERE partner_id = $1`, [partnerId]);
  });
  const following = transactions.run(SYSTEM, (tx) => directory.refresh(tx, []));
  await until(() => directory.all().some(({ languages }) => languages.join() === 'sq'));
  await service.db.query('COMMIT');
  await Promise.all([counting, following]);
  const reading = newDirectory();
  await Promise.all([follow(directory), follow(reading)]);
  expect(known(directory)).toEqual(known(reading));
});
