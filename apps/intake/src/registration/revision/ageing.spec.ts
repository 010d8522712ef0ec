import { randomUUID } from 'node:crypto';
import { addDays, dayOf } from '@safeguard/contracts';
import supertest from 'supertest';
import { testNow } from '@safeguard/testing';
import { RunningIntake } from '../../../test/running-intake.js';
import { KEY_WRAPPER } from '../../vault/key-store/key-store.service.js';
import type { KeyWrapper } from '../../vault/key-store/key-wrapper.js';
import { AgeingService } from './ageing.service.js';
import { AgeingWorker } from './ageing.worker.js';
import { CaseFileService } from './case-file.service.js';

let intake: RunningIntake;
beforeAll(async () => {
  intake = await RunningIntake.start();
  await intake.recordMessages();
  await intake.moveTo(new Date('2026-03-01T10:00:00Z'));
});
afterAll(() => intake.stop());

async function registered(birthDate: string, facts: object = {}, identity: object = {}, mother: readonly object[] = []): Promise<string> {
  const { status, body } = await supertest(intake.app.getHttpServer())
    .post('/api/returns')
    .set({ authorization: `Bearer ${await intake.issuer.token('olga.officer')}`, 'idempotency-key': randomUUID() })
    .send({
      facts: { ageInDoubt: 'no', destinationCountry: 'AL', ...facts },
      persons: [...mother, { role: mother.length > 0 ? 'accompanying' : 'principal', identity: { birthDate, ...identity } }],
      evidence: ['EV-22', 'EV-28'].map((kind) => ({
        kind,
        outcome: 'favourable',
        basis: 'shown',
        issuerRole: 'officer',
        validFrom: '2026-02-01',
        validUntil: '2030-01-01',
      })),
    });
  expect(status).toBe(201);
  return body.caseRef as string;
}

/** Runs the work due on that day, and returns the revision, the age band and whether the person counts as a child. */
async function stateOnDay(day: string, caseRef: string): Promise<unknown[]> {
  await intake.moveTo(new Date(`${day}T06:00:00Z`));
  await intake.app.get(AgeingWorker).runDue();
  const { rows } = await intake.outside.query(
    `SELECT revision, facts ->> 'ageBand' AS band, facts ->> 'isChild' AS child FROM return_revision JOIN planned_return USING (return_id, revision) WHERE case_ref = $1`,
    [caseRef],
  );
  return [rows[0].revision, rows[0].band, rows[0].child];
}

test('a person who turns 18 during the process is revised on the birthday and half a year later, and at no other time', async () => {
  const caseRef = await registered('2008-04-10', { childSituation: 'unaccompanied' });
  expect(await stateOnDay('2026-04-09', caseRef)).toEqual([1, '16-17', 'yes']);
  expect(await stateOnDay('2026-04-10', caseRef)).toEqual([2, '18-20', 'yes']);
  expect(await stateOnDay('2026-04-11', caseRef)).toEqual([2, '18-20', 'yes']);
  expect(await stateOnDay('2026-10-09', caseRef)).toEqual([2, '18-20', 'yes']);
  expect(await stateOnDay('2026-10-10', caseRef)).toEqual([3, '18-20', 'no']);
  expect(await intake.sentMessages('return.revised')).toHaveLength(2);
  const { rows: acts } = await intake.outside.query("SELECT whose, recorded_by FROM act WHERE kind = 'revise'");
  expect(acts).toEqual(Array(2).fill({ whose: 'system', recorded_by: 'system|ageing' }));
});

test('the person still counts as a child on a new case within that half year', async () => {
  const named = { names: [{ given: 'Twice', family: 'Registered' }] };
  const first = await registered('2008-10-20', {}, named);
  expect(await stateOnDay('2026-10-21', first)).toEqual([2, '18-20', 'yes']);
  const second = await registered('2008-10-20', {}, named);
  expect(await stateOnDay('2026-10-22', second)).toEqual([2, '18-20', 'yes']);
});

test('a person who turned 18 on their mother’s case still counts as a child on their own case', async () => {
  const named = { names: [{ given: 'Daughter', family: 'Registered' }] };
  await registered('2008-10-23', {}, named, [{ role: 'principal', ageBand: '30-59' }]);
  await intake.moveTo(new Date('2026-10-24T06:00:00Z'));
  expect(await stateOnDay('2026-10-25', await registered('2008-10-23', {}, named))).toEqual([2, '18-20', 'yes']);
});

test('a birthday missed during a key service outage is processed later that day', async () => {
  const caseRef = await registered('2010-11-01');
  const wrapper = intake.app.get<KeyWrapper>(KEY_WRAPPER, { strict: false });
  const unwrap = wrapper.unwrap.bind(wrapper);
  wrapper.unwrap = () => Promise.reject(new Error('the key service does not answer'));
  const meanwhile = await stateOnDay('2026-11-01', caseRef).finally(() => (wrapper.unwrap = unwrap));
  expect(meanwhile).toEqual([1, '12-15', 'yes']);
  expect(await stateOnDay('2026-11-01', caseRef)).toEqual([2, '16-17', 'yes']);
});

test('a return that an earlier version reviewed with invalid evidence or an invalid transfer is reviewed again, once', async () => {
  const changedThen = async (facts: object, change: object): Promise<string> => {
    const caseRef = await registered('2020-06-01', facts);
    await intake.outside.query(`
      BEGIN; SET LOCAL session_replication_role = replica;
      INSERT INTO return_revision (return_id, revision, facts, persons, destination_country, evidence_ends, salt, recorded_at, act_id)
        SELECT return_id, 2, revised, persons, revised ->> 'destinationCountry', evidence_ends, salt, recorded_at, act_id
          FROM return_revision JOIN planned_return USING (return_id, revision), jsonb_concat(facts, '${JSON.stringify(change)}') revised
         WHERE case_ref = '${caseRef}';
      UPDATE planned_return SET revision = 2 WHERE case_ref = '${caseRef}'; COMMIT`);
    return caseRef;
  };
  const throughSerbia = { transitCountries: ['RS'], nationalities: ['NG'], responsibleStateTransfer: 'yes' };
  const caseRefs = [
    await changedThen({}, { destinationCountry: 'NG' }),
    await changedThen({ escortType: 'medical' }, { escortType: 'none' }),
    await changedThen(throughSerbia, { nationalities: ['RS'] }),
    await changedThen(throughSerbia, { nationalities: ['GH'] }),
  ];
  const sql = `SELECT revision, additive, ARRAY(SELECT jsonb_object_keys(evidence_ends)) AS papers, facts ? 'responsibleStateTransfer' AS transfer
    FROM return_revision JOIN planned_return USING (return_id, revision) WHERE case_ref = ANY ($1) ORDER BY array_position($1, case_ref)`;
  for (const day of ['2026-11-02', '2026-11-03']) {
    await stateOnDay(day, caseRefs[0]!);
    expect((await intake.outside.query(sql, [caseRefs])).rows).toMatchObject([
      { revision: 3, additive: false, papers: [] },
      { revision: 3, additive: false, papers: ['EV-28'] },
      { revision: 3, additive: false, papers: ['EV-22', 'EV-28'], transfer: false },
      { revision: 2, transfer: true },
    ]);
  }
});

test('a removed guardian’s consent that an earlier version kept is cleared, but the next guardian’s consent is kept', async () => {
  const removedOn = async (day: string): Promise<string> => {
    const caseRef = await registered('2020-06-01', { shareWithOriginAuthorities: 'yes' });
    await intake.outside.query(`SET LOCAL session_replication_role = replica;
      INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id)
        SELECT return_id, gen_random_uuid(), 1, 'EV-19', 'adverse', 'shown', 'court', '${day}', act_id
          FROM return_revision JOIN planned_return USING (return_id, revision) WHERE case_ref = '${caseRef}'`);
    return caseRef;
  };
  const [removedGuardianCase, successors] = [await removedOn('2026-11-04'), await removedOn('2026-02-01')];
  expect(await stateOnDay('2026-11-04', successors)).toEqual([1, '0-11', 'yes']);
  const sql = `SELECT facts ? 'shareWithOriginAuthorities' AS agreed FROM return_revision JOIN planned_return USING (return_id, revision) WHERE case_ref = $1`;
  expect((await intake.outside.query(sql, [removedGuardianCase])).rows).toEqual([{ agreed: false }]);
});

test('a person who departs between the listing and the check of their case is not revised', async () => {
  const caseRef = await registered('2010-11-05');
  const files = intake.app.get(CaseFileService);
  const open = files.open.bind(files);
  files.open = async (...opening) => {
    files.open = open;
    await supertest(intake.app.getHttpServer())
      .post(`/api/returns/${caseRef}/departure-outside`)
      .set({ authorization: `Bearer ${await intake.issuer.token('olga.officer')}`, 'idempotency-key': randomUUID() })
      .send({ by: 'person', knownThrough: 'person', account: 'Left alone.' })
      .expect(200);
    return open(...opening);
  };
  expect(await stateOnDay('2026-11-05', caseRef)).toEqual([1, '12-15', 'yes']);
});

test('a case that cannot be revised does not block later ones, and is retried the next day', async () => {
  const broken = await registered('2010-12-01');
  // With TEST_FULL=1, there are more cases than fit in one batch.
  await Promise.all(Array.from({ length: process.env['TEST_FULL'] === '1' ? 100 : 3 }, () => registered('1990-06-01')));
  const last = await registered('2010-12-01');
  await intake.outside.query(`
    CREATE FUNCTION broken() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'broken'; END $$;
    CREATE TRIGGER broken BEFORE UPDATE OF revision ON planned_return FOR EACH ROW WHEN (OLD.case_ref = '${broken}') EXECUTE FUNCTION broken()`);
  expect(await stateOnDay('2026-12-01', last)).toEqual([2, '16-17', 'yes']);
  expect(await stateOnDay('2026-12-01', broken)).toEqual([1, '12-15', 'yes']);
  await intake.outside.query('DROP FUNCTION broken CASCADE');
  expect(await stateOnDay('2026-12-02', broken)).toEqual([2, '16-17', 'yes']);
});

test('unchanged cases are decrypted together, and an unreadable case does not cause a missed birthday in its batch', async () => {
  const [damaged, beside] = [await registered('1990-06-01'), await registered('2010-12-04')];
  const wrapper = intake.app.get<KeyWrapper>(KEY_WRAPPER, { strict: false });
  const unwrap = wrapper.unwrap.bind(wrapper);
  let asked = 0;
  wrapper.unwrap = (keys) => {
    asked += 1;
    return unwrap(keys);
  };
  await stateOnDay('2026-12-03', beside).finally(() => (wrapper.unwrap = unwrap));
  expect(asked).toBeLessThan(5);
  await intake.outside.query(`
    BEGIN; SET LOCAL session_replication_role = replica;
    UPDATE person_identity i SET sealed = i.sealed || 'x' FROM planned_return p WHERE p.return_id = i.return_id AND p.case_ref = '${damaged}';
    COMMIT`);
  expect(await stateOnDay('2026-12-04', beside)).toEqual([2, '16-17', 'yes']);
});

test('a case registered today, after the service started, is first scanned tomorrow', async () => {
  const scannedCount = async (days: number, meanwhile?: () => Promise<unknown>): Promise<number> => {
    await intake.moveTo(new Date(`${addDays(dayOf(testNow()), 3_650 + days)}T06:00:00Z`));
    await meanwhile?.();
    const ageing = intake.app.get(AgeingService);
    // Two pages cover all cases that this spec creates.
    return (await ageing.ageNext()) + (await ageing.ageNext());
  };
  const before = await scannedCount(0);
  expect([await scannedCount(1, () => registered('1990-01-01')), await scannedCount(2)]).toEqual([before, before + 1]);
});
