import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Clock, Portions } from '@safeguard/platform';
import { dumpOf, until } from '@safeguard/testing';
import pg from 'pg';
import { serviceWithoutTimers } from '../../../../../libs/messaging/test/drain.js';
import { ActingIntake, REFUSE } from '../../../test/acting-intake.js';
import { Connections } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { IntakeConfig } from '../../intake.config.js';
import { intakeOptions } from '../../intake.service-options.js';
import { KeyStore } from '../../vault/key-store/key-store.service.js';
import { BlindIndexService } from './blind-index.service.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

const named = (family: string, birthDate: string) => ({ names: [{ given: 'Olena', family }], birthDate });
const register = async (identity: object): Promise<CaseFile & { warnings?: string[]; persons: { personRef: string }[] }> =>
  (await intake.post('olga.officer', '/api/returns', { persons: [{ identity }] })).body;
const rows = async (sql: string): Promise<unknown[]> => (await intake.outside.query(sql)).rows as unknown[];
const tokens = () => rows('SELECT * FROM person_token ORDER BY token, person_ref');
/** Queues everybody for indexing, as a data migration does when the way of comparing names changes. */
const reindexed = async () => {
  await rows('INSERT INTO person_to_index SELECT person_ref FROM person_identity ON CONFLICT DO NOTHING');
  await until(
    async () => (await intake.app.get(BlindIndexService).catchUp()) === 0 && (await rows('SELECT FROM person_to_index')).length === 0,
  );
  await intake.drain();
};
const found = async (q: string): Promise<string[]> => {
  const { body } = await intake.post('olga.officer', '/api/returns/search', { q, purpose: 'support' });
  return (body.items as CaseFile[]).map(({ caseRef }) => caseRef);
};

test('a dump made as the manual describes allows no birth date, number or name to be guessed, even with the index secret', async () => {
  await register({ ...named('Guessed', '1991-02-03'), documents: [{ kind: 'passport', number: 'XQ77123' }] });
  const without = [...readFileSync('docs/operations/backup-restore.md', 'utf8').matchAll(/--exclude-table-data=(\w+)/g)].map(
    ([, table = '']) => table,
  );
  const guesses = ['1991-02-03', 'XQ77123', 'Olena Guessed'].map((guess) => intake.app.get(IdentityVault).queryTokens(guess));
  const hits = (dump: string): boolean[] => guesses.map((each) => each.some((token) => dump.includes(String(token))));
  expect(hits(await dumpOf(intake.database.superUrl))).toEqual([true, true, true]);
  expect(hits(await dumpOf(intake.database.superUrl, without))).toEqual([false, false, false]);
});

test('finds a person by family name with birth date, and by a date as people type it', async () => {
  const { caseRef } = await register(named('Al Masri', '1989-10-24'));
  for (const q of ['24.10.1989', 'Masri 1989-10-24', 'Almasri 24 Oct 1989', 'Al-Masri, 10/24/1989'])
    expect([q, await found(q)]).toEqual([q, [caseRef]]);
  expect([await found('Masri'), await found('Masri 25.10.1989')]).toEqual([[], []]);
});

test('restoring a dump without the index re-indexes all unerased persons, with corrected values, and repeats no hold', async () => {
  const person = named('Refused', '1992-03-04');
  expect((await intake.act('omar.officer', await register(person), 'decision', REFUSE)).status).toBe(200);
  const second = await register(person);
  const { relatedFiles } = (await intake.get('sara.senior', `/api/returns/${second.caseRef}`)).body;
  const files = (relatedFiles as Record<string, string>[]).map(({ fileRef, outcome, questions }) => ({ fileRef, outcome, questions }));
  const reasons = 'The first refusal was for an illness that has since been treated.';
  expect((await intake.act('sara.senior', second, 'earlier-files/review', { files, reasons })).status).toBe(200);
  const corrected = await register({ names: named('Misspelt', '').names });
  for (const [index, identity] of [named('Misspelt', '1990-01-01'), named('Corrected', '1990-01-02')].entries()) {
    const persons = [{ personRef: corrected.persons[0]?.personRef, identity }];
    const sent = await intake.send('patch', 'sara.senior', `/api/returns/${corrected.caseRef}`, { persons }, { revision: index + 1 });
    expect([sent.status, sent.body.errors]).toEqual([200, undefined]);
  }
  // A refusal on an erased case counts on the person's other case, through the tokens that the two share.
  const [ended, open] = [await register(named('Twice', '1989-01-01')), await register(named('Twice', '1989-01-01'))];
  await intake.act('sara.senior', ended, 'closing', { reason: 'registered-in-error', explanation: 'The plan was given up.' });
  await intake.post('dina.dpo', `/api/returns/${ended.caseRef}/erasure`, {
    reasons: 'She has asked for it in writing.',
    despite: ['other-file'],
  });
  await intake.app.get(ErasureService).eraseDue(new Portions());
  await until(async () => (await rows('SELECT FROM person WHERE erased_at IS NOT NULL')).length === 1);
  expect(await found('Olena Twice')).toEqual([open.caseRef]);
  const [before, stops] = [await tokens(), await rows('SELECT stop_id FROM stop')];
  const erased = await register(named('Gone', '1993-04-05'));
  await intake.app.get(KeyStore).destroy(erased.persons.map(({ personRef }) => personRef));
  const keys = new pg.Client({ connectionString: intake.keys.superUrl });
  await keys.connect();
  await keys.query('UPDATE case_key SET wrapped = set_byte(wrapped, 20, get_byte(wrapped, 20) # 1) WHERE return_id = $1', [
    (await register(named('Damaged', '1993-04-06'))).persons[0]?.personRef,
  ]);
  await keys.end();
  await rows('TRUNCATE person_token');
  expect(await found('Olena Refused')).toEqual([]);

  const index = intake.app.get(BlindIndexService);
  await Promise.all([index.onModuleInit(), index.onModuleInit()]); // Two replicas start at once.
  expect([await tokens(), await rows('SELECT stop_id FROM stop')]).toEqual([before, stops]);
  expect(await found('Olena Refused')).toHaveLength(2);
  expect((await register(person)).warnings).toEqual(['same-person']);
});

test('a name joined on one case and split on another puts the later case on hold, even if both predate the upgrade', async () => {
  const called = (full: string) => ({ names: [{ full }], birthDate: '1988-07-08' });
  const split = await register(called('Abdul Rahman Khan'));
  expect((await intake.act('omar.officer', split, 'decision', REFUSE)).status).toBe(200);
  const vault = intake.app.get(IdentityVault);
  const ofWords = ['Abdul Rahman', 'Abdul Khan', 'Rahman Khan'].flatMap((two) =>
    vault.searchTokens(called(two)).flatMap(({ token, tentative }) => (tentative ? [] : [token])),
  );
  await intake.outside.query('DELETE FROM person_token WHERE person_ref = $1 AND token <> ALL ($2)', [
    split.persons[0]?.personRef,
    ofWords,
  ]);
  const joined = await register(called('Abdulrahman Khan'));
  expect(joined.warnings).toBeUndefined();
  const before = await tokens();

  await reindexed();
  const { relatedFiles } = (await intake.get('sara.senior', `/api/returns/${joined.caseRef}`)).body;
  expect(relatedFiles).toEqual([expect.objectContaining({ caseRef: split.caseRef, outcome: 'refused', named: false })]);
  expect(await rows(`SELECT cause FROM stop JOIN planned_return USING (return_id) WHERE case_ref = '${joined.caseRef}'`)).toEqual([
    { cause: 'same-person' },
  ]);
  // This includes the tokens of persons who no longer have a key.
  expect(await tokens()).toEqual(expect.arrayContaining(before));
  await register(called('Mary-Jane Smith'));
  expect((await register(called('Maryjane Smith'))).warnings).toEqual(['same-person']);
});

test('a person entered in Cyrillic before the upgrade is matched by their passport spelling after it', async () => {
  const called = (full: string) => ({ names: [{ full }], birthDate: '1987-07-08' });
  const { persons } = await register(called('Ольга Кузнецова'));
  const asBefore = intake.app
    .get(IdentityVault)
    .searchTokens(called('Olga Kuznecova'))
    .map(({ token }) => token);
  await intake.outside.query('DELETE FROM person_token WHERE person_ref = $1 AND token <> ALL ($2)', [persons[0]?.personRef, asBefore]);
  await reindexed();
  expect((await register(called('Olha Kuznetsova'))).warnings).toEqual(['same-person']);
});

test('a person entered before the upgrade is matched after it by a name in Tifinagh, and by another Latin spelling', async () => {
  const called = (full: string) => ({ names: [{ full }], birthDate: '1986-07-08' });
  for (const full of ['ⴰⵎⵉⵏⴰ ⵜⴰⵣⵉ', 'Olga Ivanova'])
    await intake.outside.query('DELETE FROM person_token WHERE person_ref = $1', [(await register(called(full))).persons[0]?.personRef]);
  await reindexed();
  for (const full of ['ⴰⵎⵉⵏⴰ ⵜⴰⵣⵉ', 'Olha Iwanowa']) expect((await register(called(full))).warnings).toEqual(['same-person']);
});

test('a refusal on a case that was erased since the dump counts on the person’s other case', async () => {
  const [alone, sister] = [named('Unwilling', '1985-01-02'), named('Sister', '1984-01-02')];
  const companion = { role: 'accompanying', relation: 'sibling', identity: named('Along', '1983-01-02') };
  const mother = { role: 'principal', identity: named('Mother', '1964-01-02') };
  const family = (name: string) => [mother, { ...companion, identity: named(name, '1965-01-02') }];
  const [open, withCompanion] = [await register(alone), await register(sister)];
  const ofSeveral = (await intake.post('olga.officer', '/api/returns', { persons: family('Aunt') })).body;
  for (const persons of [[{ identity: alone }], [{ role: 'principal', identity: sister }, companion], family('Cousin')]) {
    const { body } = await intake.post('olga.officer', '/api/returns', { persons, facts: { shareWithPartner: 'no' } });
    await intake.app.get(KeyStore).destroy([body.persons[0].personRef as string]);
  }
  await rows('TRUNCATE person_token');
  await intake.app.get(BlindIndexService).onModuleInit();
  const refused = `SELECT person_ref AS "personRef" FROM person WHERE EXISTS (SELECT FROM active_refusals(person_ref, 'CN-02') WHERE source = 'linked-case')`;
  expect(new Set(await rows(refused))).toEqual(
    new Set([open, withCompanion, ofSeveral].map(({ persons }) => ({ personRef: persons[0].personRef }))),
  );
});

test('erasing two cases of one person at once causes no deadlock and leaves no link', async () => {
  const files = [await register(named('Both', '1982-01-02')), await register(named('Both', '1982-01-02'))];
  for (const file of files)
    await intake.act('sara.senior', file, 'closing', { reason: 'registered-in-error', explanation: 'The plan was given up.' });
  const connections = new Connections(intake.database);
  const erase = async ({ caseRef }: CaseFile): Promise<void> => {
    // The erasure is requested in the same transaction, so that the worker cannot run first.
    const id = randomUUID();
    const client = await connections.open('super');
    await client.query(`
      INSERT INTO erasure (erasure_id, return_id, part, cause, asked_by, asked_at)
        SELECT '${id}', return_id, 'file', 'request', 'dpo', guard_now() FROM planned_return WHERE case_ref = '${caseRef}';
      SELECT lapse_erasure('${id}'); SELECT pg_sleep(0.1); SELECT erase_contents('${id}', NULL, guard_now())`);
  };
  await Promise.all(files.map(erase));
  await connections.close();
  const personRefs = files.map(({ persons }) => persons[0]?.personRef);
  expect((await intake.outside.query('SELECT FROM person_token WHERE person_ref = ANY ($1)', [personRefs])).rows).toEqual([]);
  expect((await intake.outside.query('SELECT FROM identity_match WHERE person_ref = ANY ($1)', [personRefs])).rows).toEqual([]);
});

test('while the index exists, the worker can neither read identities nor add tokens', async () => {
  await register(named('Kept', '1994-05-06'));
  await rows('BEGIN');
  await rows('SET LOCAL ROLE intake_worker');
  expect(await rows(`SELECT FROM identities_to_index('00000000-0000-0000-0000-000000000000', 10)`)).toEqual([]);
  expect(await rows('SELECT FROM identities_to_catch_up(10)')).toEqual([]);
  expect(await rows('SELECT FROM unscored_matches(NULL, 10)')).toEqual([]);
  await expect(rows(`SELECT restore_tokens('[]')`)).rejects.toThrow('The blind index is there');
  await rows('ROLLBACK');
});

test('intake does not start if the key store decrypts no identity, because the first registration would make an empty index final', async () => {
  const everybody = (await rows('SELECT person_ref AS id FROM person_identity')) as { id: string }[];
  await intake.app.get(KeyStore).destroy(everybody.map(({ id }) => id));
  await rows('TRUNCATE person_token');
  await expect(intake.app.get(BlindIndexService).onModuleInit()).rejects.toThrow('restore the key store');
});

describe('the key store', () => {
  let store: pg.Client;
  const start = () => intake.app.get(IdentityVault).onModuleInit();
  const NOT_OURS = 'The key store is empty, or not that of this database';
  beforeAll(async () => {
    store = new pg.Client({ connectionString: intake.keys.superUrl });
    await store.connect();
    await register(named('Known', '1981-01-02'));
    await store.query('CREATE TEMP TABLE own_secret AS TABLE store_secret; CREATE TEMP TABLE own_key AS TABLE case_key');
  });
  beforeEach(() => store.query('DELETE FROM store_secret; DELETE FROM case_key'));
  afterAll(() => store.end());

  test.each([
    ['by its mark', 'mark'],
    ['at the upgrade, by its keys', 'NULL'],
  ])('is recognised %s: an empty or foreign one prevents start-up and is left unchanged', async (_, mark) => {
    await rows(`UPDATE key_store SET mark = ${mark}`);
    await expect(start()).rejects.toThrow(NOT_OURS);
    expect((await store.query('TABLE store_secret')).rows).toEqual([]);
    await intake.app.get(KeyStore).secret('root');
    await expect(start()).rejects.toThrow(NOT_OURS);
    await store.query('DELETE FROM store_secret; INSERT INTO store_secret TABLE own_secret; INSERT INTO case_key TABLE own_key');
    await start();
  });

  test('only the database owner can replace it with an empty store, once; all returns are suspended and work continues', async () => {
    const order = { country: 'AM', source: 'monitor', reasons: 'Written before the key store was lost.' };
    expect((await intake.post('mona.monitor', '/api/suspensions', order)).status).toBe(201);
    await expect(intake.acts.query('SELECT give_up_key_store()')).rejects.toThrow('permission denied');
    const [config, keys] = [intake.app.get(IntakeConfig), intake.app.get(KeyStore)];
    await rows('SELECT give_up_key_store()');
    const foreign = { id: randomUUID(), bytes: Buffer.alloc(32) };
    await keys.save([foreign]);
    await expect(start()).rejects.toThrow(NOT_OURS);
    await keys.destroy([foreign.id]);

    await intake.app.close();
    await rows('TRUNCATE person_token'); // A dump that is older than every backup of the key store has no index either.
    Object.assign(intake, { app: await serviceWithoutTimers(intakeOptions(config), [[Clock, intake.clock]]) });
    expect((await intake.get('mona.monitor', '/api/suspensions')).body.items).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ country: 'AM', reasons: 'Unreadable: its key is lost.', endedAt: null }),
        expect.objectContaining({ organisation: 'authority-north', mayEnd: true }),
      ]),
    );
    expect((await intake.get('sara.senior', '/api/returns/assignees')).status).toBe(200);
    await register(named('Anew', '1980-01-02'));
    expect(await found('Olena Anew')).toHaveLength(1);
    // Uses the service's clock, which timestamped the identity.
    await rows(`UPDATE key_store SET given_up_at = (SELECT max(changed_at) FROM person_identity) - interval '1 ms'; TRUNCATE person_token`);
    await store.query('DELETE FROM case_key');
    await start();
    await expect(intake.app.get(BlindIndexService).onModuleInit()).rejects.toThrow('restore the key store');
    await store.query('DELETE FROM store_secret; DELETE FROM case_key');
    await expect(start()).rejects.toThrow(NOT_OURS);
  });
});
