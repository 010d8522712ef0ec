import { pagesReadBy, testDatabase } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import { act, approve, Connections, givenCase } from '../../test/case-file.js';
import { MIGRATIONS } from '../migrations/index.js';

const OTHERS = 'generate_series(1, 20000)';
const ID = 'gen_random_uuid()';

let database: TestDatabase;
let connections: Connections;
beforeAll(async () => {
  database = await testDatabase('intake', MIGRATIONS);
  connections = new Connections(database);
});
afterAll(async () => {
  await connections.close();
  await database.drop();
});

test('the standing of a case costs the same when thousands of others were stopped and suspended', async () => {
  const [acts, outside] = [await connections.open('intake_acts'), await connections.open('super')];
  const file = await givenCase(acts, await connections.open('intake_projections'));
  await approve(acts, file);
  await acts.query(
    `INSERT INTO stop (stop_id, return_id, stopped_by, stopped_role, stopped_at, act_id) VALUES (${ID}, $1, 'm', 'monitor', now(), $2)`,
    [file.returnId, await act(acts, file.returnId, 'stop')],
  );
  const pages = async (): Promise<number> => {
    const client = await connections.open('intake_projections');
    return pagesReadBy(client, () => client.query('SELECT FROM case_standing($1)', [[file.returnId]]));
  };
  const alone = await pages();
  await outside.query(`SET session_replication_role = replica;
    INSERT INTO stop_end (stop_end_id, stop_id, return_id, ended_by, ended_role, ended_at, act_id)
      SELECT ${ID}, ${ID}, ${ID}, 'm', 'senior-officer', now(), ${ID} FROM ${OTHERS};
    INSERT INTO approval_suspension (approval_id, return_id, causes, suspended_at) SELECT ${ID}, ${ID}, '{G-04}', now() FROM ${OTHERS};
    ANALYZE stop_end, approval_suspension`);
  expect((await pages()) - alone).toBeLessThan(40);
});
