/** Which database and broker `npm start` uses: yours where a URL is given, else its own, kept running and healed. */
import { Keeper } from '../runtime/supervisor.mjs';
import { PORTS } from '../runtime/services.mjs';
import { startPostgres } from './postgres.mjs';
import { pause } from '../runtime/processes.mjs';
import { say } from '../runtime/progress.mjs';
import { createVhost, evaluate, healLeaderlessQueues, startBroker } from './rabbitmq.mjs';
import { NotFetched } from './debian-packages.mjs';

export const VHOST = 'safeguard';
export const BROKER_USER = 'safeguard';

export class NothingToRunOn extends Error {
  constructor(cause) {
    super(
      `${cause.message}\n\nTwo ways out:\n` +
        '  1. Docker Compose:      sh deploy/docker/make-env.sh && docker compose up --build --wait\n' +
        '  2. servers of your own: DATABASE_URL=postgres://<role that may create roles and databases> AMQP_URL=amqp://<user>@<host>/<vhost> npm start',
      { cause },
    );
  }
}

/** Crashes are told with the wait before the next start; later starts keep the port, which the services know. */
function keeper(name, first, again, onRestarted) {
  let port;
  return new Keeper({
    name,
    start: async () => {
      const server = port === undefined ? await first() : await again(port);
      port = server.port;
      return server;
    },
    onCrash: (delay, { failure }) =>
      say(`${name} ended unexpectedly${failure ? ` (${failure.message})` : ''}; starting it again in ${delay / 1000} s.`),
    onRestarted: async (server) => {
      say(`${name} is back.`);
      await onRestarted?.(server);
    },
  });
}

export async function ownDatabase(layout, password, onProgress) {
  const common = { dataDir: layout.postgres, password, onProgress };
  const kept = keeper(
    'PostgreSQL',
    () => startPostgres({ ...common, port: PORTS.postgres }),
    (port) => startPostgres({ ...common, port, samePort: true }),
  );
  try {
    await kept.up();
  } catch (error) {
    throw error instanceof NotFetched ? new NothingToRunOn(error) : error;
  }
  return { keeper: kept, url: kept.current.url };
}

export async function ownBroker(layout, password, onProgress) {
  const common = { dataDir: layout.rabbitmq, user: BROKER_USER, password };
  const kept = keeper(
    'RabbitMQ',
    () => startBroker({ ...common, amqpPort: PORTS.amqp, onProgress }),
    (amqpPort) => startBroker({ ...common, amqpPort, samePort: true }),
    heal,
  );
  try {
    await kept.up();
  } catch (error) {
    throw error instanceof NotFetched ? new NothingToRunOn(error) : error;
  }
  const { control, url } = kept.current;
  // The configuration's password counts only when the broker's folder is made; this holds whenever the two come apart.
  await evaluate(control, `rabbit_auth_backend_internal:change_password(<<"${BROKER_USER}">>, <<"${password}">>, <<"npm start">>).`);
  await createVhost(VHOST, control);
  await healLeaderlessQueues(control);
  return { keeper: kept, url: `${url}/${VHOST}`, control };
}

/** After a crash a young queue may be without a leader and refuse everything until an election is asked for. */
async function heal({ control }) {
  for (const wait of [1_000, 3_000, 10_000]) {
    await pause(wait);
    await healLeaderlessQueues(control).catch(() => undefined); // crashed again: its next restart heals
  }
}
