import type { Tx } from '@safeguard/persistence';
import { newId, Portions } from '@safeguard/platform';
import { pagesReadBy, until } from '@safeguard/testing';
import { whileBroken } from '../../../test/broken-case.js';
import { COORDINATOR, facts, PartnerHarness, TODAY } from '../../../test/harness.js';
import { reassignLead } from '../arrival/arrival.queries.js';
import { wantedPartners } from '../../directory/partner/coverage-gap.queries.js';
import { clearDestinations } from './destination.queries.js';
import { DirectoryChangeService } from './directory-change.service.js';
import { IntakeFactsService } from './intake-facts.service.js';
import { casesWithIneligiblePartner } from './offer.queries.js';

/** More than one portion. */
const MANY = 130;

let service: PartnerHarness;
beforeAll(async () => {
  service = await PartnerHarness.start();
});
afterAll(() => service.stop());
beforeEach(() => service.emptyDirectory());

const offersThatAre = async (state: string): Promise<number> => (await service.rows('SELECT FROM offer WHERE state = $1', [state])).length;

async function requestMany(): Promise<void> {
  await Promise.all(Array.from({ length: MANY }, () => service.send(facts())));
  await until(async () => (await service.rows('SELECT FROM support_request')).length === MANY, 60_000);
}

test('a suspended partner loses its cases in batches, starting with those that it has confirmed', async () => {
  const { partnerId } = await service.partner('ngo-harbour');
  await requestMany();
  const { requestId } = await service.requested(facts());
  expect((await service.confirm(COORDINATOR, requestId)).status).toBe(201);
  await service.db.query(`UPDATE partner SET status = 'suspended' WHERE partner_id = $1`, [partnerId]);

  await service.app.get(DirectoryChangeService).endIneligible(new Portions());
  expect(await service.rows('SELECT state FROM confirmation')).toEqual([{ state: 'lapsed' }]);
  expect(await offersThatAre('open')).toBeGreaterThan(0);
  await service.due();
  expect(await offersThatAre('open')).toBe(0);
});

test('a partner that no longer speaks the language loses every confirmation, also beyond the first batch', async () => {
  await service.partner('ngo-harbour');
  for (const each of [facts(), facts(), facts()]) await service.confirm(COORDINATOR, (await service.requested(each)).requestId);
  await service.db.query(`UPDATE partner SET languages = '{ka}'`);
  const [changes, ofTwo] = [service.app.get(DirectoryChangeService), new Portions()];
  const take = ofTwo.take.bind(ofTwo);
  ofTwo.take = (_, query) => take(2, query);
  // Runs this task first, as the worker does, because it refreshes the directory.
  await changes.endIneligible(new Portions());
  for (const left of [1, 0]) {
    await changes.endOutgrown(ofTwo);
    expect(await service.rows(`SELECT FROM confirmation WHERE state = 'standing'`)).toHaveLength(left);
  }
  expect(await changes.endOutgrown(ofTwo)).toBe(0);
});

test('asks a new partner for every waiting case, even if the first attempt fails', async () => {
  await requestMany();
  await service.due();
  await service.partner('ngo-harbour');
  await service.db.query(`
    CREATE FUNCTION go_away() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'away' USING ERRCODE = '57P03'; END $$;
    CREATE TRIGGER go_away BEFORE INSERT ON offer EXECUTE FUNCTION go_away()`);
  await service.due();
  await service.db.query('DROP FUNCTION go_away CASCADE');
  expect(await offersThatAre('open')).toBe(0);
  await service.due();
  expect(await offersThatAre('open')).toBe(MANY);
  expect(await service.rows('SELECT FROM destination_without_partner')).toEqual([]);
});

test('a case that cannot be written does not delay others after a directory change, and is updated later', async () => {
  const cases = [facts(), facts(), facts()] as const;
  for (const each of cases) await service.requested(each);
  const reaches = async (state: string, change: () => Promise<unknown>): Promise<void> => {
    await whileBroken(service, 'offer', cases[0].caseRef, async () => {
      await change();
      await service.due();
      expect(await offersThatAre(state)).toBe(2);
    });
    await until(() => service.due().then(async () => (await offersThatAre(state)) === 3));
  };
  await reaches('open', () => service.partner('ngo-harbour'));
  await reaches('released', () => service.db.query(`UPDATE partner SET status = 'suspended'`));
});

const register = (tx: Tx) => service.app.get(IntakeFactsService).ask(tx, [facts()]);

test.each([
  ['open', 'MD-BA', 'MD-CU'],
  ['released', 'MD-CU', 'MD-BA'],
])('rescans a case that commits after a change was applied, so that its offer is %s', async (state, before, after) => {
  await service.partner('ngo-harbour', { place: { regions: [before] } });
  await service.asSystem(async (tx) => {
    await register(tx);
    await service.db.query('UPDATE partner_place SET regions = $1', [[after]]);
    await service.due();
  });
  service.clock.advance({ minutes: 2 });
  await service.due();
  expect(await offersThatAre(state)).toBe(1);
});

test('keeps a destination listed as unserved while a case for it is being written, without delaying other destinations', async () => {
  await service.db.query(
    `INSERT INTO destination_without_partner VALUES ('authority-north', 'MD', now()), ('authority-north', 'AL', now())`,
  );
  await service.asSystem(async (writing) => {
    await register(writing);
    await service.asSystem((tx) => clearDestinations(tx, TODAY));
  });
  expect(await service.rows('SELECT country FROM destination_without_partner')).toEqual([{ country: 'MD' }]);
});

test('clears a destination at the rescan if it was locked when its partner was added', async () => {
  await service.requested(facts());
  await service.asSystem(async (writing) => {
    await register(writing);
    await service.partner('ngo-harbour');
    await service.due();
  });
  expect(await service.rows('SELECT FROM destination_without_partner')).toHaveLength(1);
  service.clock.advance({ minutes: 2 });
  await service.due();
  expect(await service.rows('SELECT FROM destination_without_partner')).toEqual([]);
});

test('lists unserved destinations without reading the cases that have a partner', async () => {
  await service.db.query(
    `INSERT INTO support_case (case_ref, authority) SELECT gen_random_uuid(), 'authority-north' FROM generate_series(1, 20000)`,
  );
  await service.requested(facts());
  const client = await service.db.connect();
  await client.query('VACUUM ANALYZE');
  const tx = { query: async (sql: string, values: unknown[]) => [(await client.query(sql, values)).rows] } as unknown as Tx;
  const ofClearing = await pagesReadBy(client, () => clearDestinations(tx, TODAY));
  const ofList = await pagesReadBy(client, async () => {
    await client.query(`SET LOCAL app.roles = 'operator'`);
    expect((await wantedPartners(tx, TODAY, 10)).flat()).toMatchObject([{ country: 'MD', waiting: 1 }]);
  });
  client.release();
  expect(Math.max(ofClearing, ofList)).toBeLessThan(40);
});

test("finds and reassigns an excluded partner's arrivals without reading those of others", async () => {
  const [one] = await service.rows<{ caseRef: string }>(
    `WITH c AS (INSERT INTO support_case (case_ref, authority) SELECT gen_random_uuid(), 'authority-north' FROM generate_series(1, 3000) RETURNING *)
     INSERT INTO arrival (case_ref, authority, partner_id, departed_at, outside, more_follow_ups, monitoring_declined, state)
     SELECT case_ref, authority, gen_random_uuid(), now(), false, false, false, 'expected' FROM c RETURNING case_ref AS "caseRef"`,
  );
  const client = await service.db.connect();
  await client.query('VACUUM ANALYZE arrival, support_case');
  const tx = { query: async (sql: string, values: unknown[]) => (await client.query<object>(sql, values)).rows } as unknown as Tx;
  const led = { caseRef: one!.caseRef, partnerId: newId(), organisation: 'ngo-harbour' };
  const ofFinding = await pagesReadBy(client, () => casesWithIneligiblePartner(tx, [newId()], { limit: 100, except: [] }));
  const ofHandingOver = await pagesReadBy(client, () => reassignLead(tx, [led]));
  client.release();
  expect([ofFinding, ofHandingOver].filter((pages) => pages > 500)).toEqual([]);
});
