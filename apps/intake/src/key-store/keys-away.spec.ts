import supertest from 'supertest';
import { until } from '@safeguard/testing';
import { ActingIntake } from '../../test/acting-intake.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

test('while the database of the keys is away intake says so, stays ready, and takes a stop', async () => {
  const health = async (): Promise<unknown[]> => {
    const { status, body } = await supertest(intake.app.getHttpServer()).get('/health/ready');
    return [status, body.checks];
  };
  const person = { persons: [{ identity: { birthDate: '2001-05-06' } }] };
  const { body: registered } = await intake.post('olga.officer', '/api/returns', person);
  expect(await health()).toEqual([200, { database: 'up', keys: 'up', messaging: 'up' }]);

  const keys = new URL(intake.keys.superUrl).pathname.slice(1);
  await intake.outside.query(`ALTER DATABASE ${keys} CONNECTION LIMIT 0`);
  await intake.outside.query('SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = $1', [keys]);
  expect(await health()).toEqual([200, { database: 'up', keys: 'down', messaging: 'up' }]);
  expect((await intake.post('olga.officer', '/api/returns', person)).status).toBe(503);
  const stop = await intake.post('olga.officer', `/api/returns/${registered.caseRef}/stop`, { reasons: 'She is being followed.' });
  expect(stop.status).toBe(201);

  await intake.outside.query(`ALTER DATABASE ${keys} CONNECTION LIMIT -1`);
  await until(async () => (await intake.post('olga.officer', '/api/returns', person)).status === 201);
  expect(await health()).toEqual([200, { database: 'up', keys: 'up', messaging: 'up' }]);
});
