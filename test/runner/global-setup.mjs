/**
 * One PostgreSQL and one RabbitMQ for the whole test run, side by side, in a folder that goes with it. With
 * TEST_DATABASE_URL (a superuser) and TEST_AMQP_URL set, those are used and left alone.
 */
import { chmodSync, mkdtempSync, rmSync, statfsSync } from 'node:fs';
import { tmpdir, totalmem } from 'node:os';
import { join } from 'node:path';
import { newPassword, startPostgres } from '../../deploy/local/servers/postgres.mjs';
import { startBroker } from '../../deploy/local/servers/rabbitmq.mjs';

const IN_MEMORY = '/dev/shm';
/** In bytes; the write-ahead log alone may take a gigabyte. */
const ROOM_NEEDED = 4e9;
/**
 * PostgreSQL plans a prepared statement six times before it keeps a plan, and a connection of a test seldom lives longer: that was a
 * third of its time. Autovacuum would discard those plans at random moments.
 * The full run, fault tests and benchmarks leave it the choice, as an installation does.
 */
const PLANS = process.env.TEST_FULL === '1' ? {} : { plan_cache_mode: 'force_generic_plan', autovacuum: 'off', jit: 'off' };
/** While the tests keep every core busy, one Erlang scheduler uses a fifth less processor time. The full run keeps the default. */
const ERLANG_FLAGS = process.env.TEST_FULL === '1' ? [] : ['+S 1:1', '+SDcpu 1:1', '+SDio 2'];

/** Hundreds of databases and thousands of queues come and go in a run: in memory where there is plenty of it. */
function throwAwayPlace() {
  try {
    const { bavail, bsize } = statfsSync(IN_MEMORY);
    return Math.min(bavail * bsize, totalmem() / 3) >= ROOM_NEEDED ? IN_MEMORY : tmpdir();
  } catch {
    return tmpdir();
  }
}

export default async function setUp() {
  if (process.env.TEST_DATABASE_URL && process.env.TEST_AMQP_URL) return;
  const folder = mkdtempSync(join(throwAwayPlace(), 'safeguard-test-'));
  chmodSync(folder, 0o711); // as root, user `postgres` has to pass through
  const started = { folder };
  globalThis.__safeguardTestServers = started;
  const [database, broker] = await Promise.allSettled([
    process.env.TEST_DATABASE_URL
      ? undefined
      : startPostgres({
          dataDir: join(folder, 'postgres'),
          password: newPassword(),
          durable: false,
          settings: PLANS,
          onProgress: console.log,
        }),
    process.env.TEST_AMQP_URL
      ? undefined
      : startBroker({ dataDir: join(folder, 'rabbitmq'), erlangFlags: ERLANG_FLAGS, onProgress: console.log }),
  ]);
  started.database = database.value;
  started.broker = broker.value;
  const failed = [database, broker].find((result) => result.status === 'rejected');
  if (failed) {
    await tearDown();
    throw failed.reason;
  }
  if (started.database) process.env.TEST_DATABASE_URL = started.database.url;
  if (started.broker) {
    process.env.TEST_AMQP_URL = started.broker.url;
    process.env.TEST_RABBIT_CONTROL = JSON.stringify(started.broker.control);
  }
  for (const signal of ['SIGINT', 'SIGTERM']) {
    process.once(signal, () => {
      void tearDown().finally(() => process.exit(signal === 'SIGINT' ? 130 : 143));
    });
  }
}

export async function tearDown() {
  const started = globalThis.__safeguardTestServers;
  if (!started) return;
  globalThis.__safeguardTestServers = undefined;
  await Promise.all([started.database?.stop(), started.broker?.kill()]); // throw-away data: no clean stop needed
  rmSync(started.folder, { recursive: true, force: true });
}
