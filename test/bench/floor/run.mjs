/** `node test/bench/floor/run.mjs [cases]`: the floor alone, as fast as it can, on a database and a broker of its own. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newPassword, startPostgres } from '../../../deploy/local/servers/postgres.mjs';
import { createVhost, startBroker } from '../../../deploy/local/servers/rabbitmq.mjs';
import { cpuSeconds, perCase } from '../cpu.mjs';
import { drive } from '../load.mjs';
import { completeFile } from '../complete-file.mjs';
import { startFloor } from './floor.mjs';

const count = Number(process.argv[2] ?? 6_000);
const folder = mkdtempSync(join(tmpdir(), 'safeguard-floor-'));
const database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword() });
const broker = await startBroker({ dataDir: join(folder, 'rabbitmq') });
await createVhost('floor', broker.control);
try {
  const payload = Buffer.from(JSON.stringify(completeFile()));
  console.log(`payload ${String(payload.length)} bytes`);
  const system = await startFloor({ adminUrl: database.url, amqpUrl: `${broker.url}/floor`, payload });
  for (const load of JSON.parse(process.argv[3] ?? 'null') ?? [{ count: 1_000 }, { count }, { count: 1_000, perSecond: 100 }]) {
    const roots = { ...system.pids, database: database.process.pid, broker: broker.process.pid, load: process.pid };
    const before = cpuSeconds(roots);
    console.log(JSON.stringify(load), JSON.stringify(await drive({ system, ...load })));
    console.log('CPU ms a case', JSON.stringify(perCase(before, cpuSeconds(roots), load.count)));
  }
  await system.stop();
} finally {
  await database.stop();
  await broker.kill();
  rmSync(folder, { recursive: true, force: true });
}
