import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import pg from 'pg';
import { runToEnd } from '../../deploy/local/runtime/processes.mjs';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import type { PostgresServer } from '../../deploy/local/servers/postgres.mjs';
import { evaluate, startBroker } from '../../deploy/local/servers/rabbitmq.mjs';
import type { Broker } from '../../deploy/local/servers/rabbitmq.mjs';
import { condaPrefix } from './programs.js';

const folder = mkdtempSync(join(tmpdir(), 'safeguard-newest-'));
let database: PostgresServer;
let broker: Broker;
const stops: (() => Promise<void>)[] = [];

/** `startBroker` looks for Debian's layout in the cache folder, so this links conda's programs into one. */
async function startBrokerFrom(prefix: string): Promise<Broker> {
  const unpacked = join(folder, `rabbitmq-${process.arch}`);
  for (const [from, to] of Object.entries({ erlang: 'erlang', rabbitmq: 'rabbitmq/lib/rabbitmq_server-conda' })) {
    const link = join(unpacked, 'root/usr/lib', to);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(prefix, 'lib', from), link);
  }
  writeFileSync(join(unpacked, 'complete'), '');
  const { env } = process;
  process.env = { ...env, SAFEGUARD_CACHE: folder };
  return startBroker({ dataDir: join(folder, 'broker') }).finally(() => (process.env = env));
}

beforeAll(async () => {
  const prefix = await condaPrefix('newest-servers', ['rabbitmq-server=4.2', 'postgresql=18']);
  const programs = { bin: join(prefix, 'bin') };
  database = await startPostgres({ dataDir: join(folder, 'postgres'), password: newPassword(), durable: false, programs });
  stops.push(() => database.stop());
  broker = await startBrokerFrom(prefix);
  stops.push(() => broker.kill());
}, 1_200_000);
afterAll(async () => {
  await Promise.all(stops.map((stop) => stop()));
  rmSync(folder, { recursive: true, force: true });
});

test('the end-to-end tests pass on RabbitMQ 4 and PostgreSQL 18', async () => {
  const client = new pg.Client(database.url);
  await client.connect();
  const { rows } = await client.query('SHOW server_version');
  await client.end();
  expect(rows[0].server_version).toMatch(/^18\./);
  expect(await evaluate(broker.control, 'rabbit_misc:version().')).toMatch(/^"4\./);

  const report = join(folder, 'report.json');
  const servers = { TEST_DATABASE_URL: database.url, TEST_AMQP_URL: broker.url, TEST_RABBIT_CONTROL: JSON.stringify(broker.control) };
  const env = { ...process.env, ...servers };
  const jest = ['node_modules/jest/bin/jest.js', '--ci', '--forceExit', '--runInBand', '--json', `--outputFile=${report}`, 'test/e2e/'];
  const onLine = (line: string) => /^(PASS|FAIL|Tests:)/.test(line) && process.stderr.write(`newest servers: ${line}\n`);
  const failure = await runToEnd(process.execPath, jest, { env, onLine }).then(() => undefined, String);
  const { testResults, numPassedTests } = JSON.parse(readFileSync(report, 'utf8'));
  expect(testResults.flatMap(({ name, status, message }) => (status === 'failed' ? [`${name}\n${message}`] : []))).toEqual([]);
  expect(failure).toBeUndefined();
  expect(numPassedTests).toBeGreaterThan(0);
}, 3_600_000);
