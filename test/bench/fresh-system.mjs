/** An empty installation as `npm start` runs it, with its own PostgreSQL and RabbitMQ, removed afterwards. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import { databaseUrl } from '../../deploy/local/provision.mjs';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { createVhost, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import { baselineOf, completeFile } from './complete-file.mjs';
import { startMesh } from './mesh.mjs';

const CASE_DATABASES = ['intake', 'country_risk', 'reintegration_partner', 'notification'];

/**
 * Calls `work` with the result of `startMesh`, plus `database`, superuser `pools` by service, and the process ids of services and servers.
 * `repository` is the checkout to run, and `settings` are PostgreSQL's.
 */
export async function withFreshSystem({ repository, settings, nodeOptions = '' }, work) {
  const folder = mkdtempSync(join(tmpdir(), 'safeguard-bench-'));
  const cleanUps = [() => rmSync(folder, { recursive: true, force: true })];
  try {
    const database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword(), settings });
    cleanUps.push(() => database.stop());
    const broker = await startBroker({ dataDir: join(folder, 'rabbitmq') });
    cleanUps.push(() => broker.kill());
    await createVhost('safeguard', broker.control);
    mkdirSync(join(folder, 'data'));
    const system = await startMesh({
      repository,
      nodeOptions,
      adminUrl: database.url,
      amqpUrl: `${broker.url}/safeguard`,
      folder: join(folder, 'data'),
      payload: Buffer.from(JSON.stringify(completeFile(repository && (await baselineOf(repository))))),
    });
    cleanUps.push(() => system.stop());
    const poolOf = (name) => new pg.Pool({ connectionString: databaseUrl(database.url, `safeguard_${name}`) });
    const pools = Object.fromEntries(CASE_DATABASES.map((name) => [name, poolOf(name)]));
    cleanUps.push(() => Promise.all(Object.values(pools).map((pool) => pool.end())));
    const processes = { ...system.pids, database: database.process.pid, broker: broker.process.pid };
    return await work({ ...system, database, pools, processes });
  } finally {
    for (const cleanUp of cleanUps.reverse()) await cleanUp();
  }
}
