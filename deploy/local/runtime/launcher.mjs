/** Starts and supervises a whole installation on one machine. Plain Node: in a new clone, nothing is installed when this file loads. */
import { createInterface } from 'node:readline/promises';
import {
  clearDataFolder,
  dataLayout,
  ForgottenSettings,
  IgnoredSettings,
  makeDataFolder,
  MissingSecrets,
  MovedFolder,
  refuseForgottenSettings,
  refuseIgnoredSettings,
  refuseMovedFolder,
  rememberSettings,
  secretsOf,
} from './data-folder.mjs';
import { loadDemoCases, planDemoCases } from './demo-cases.mjs';
import { compressConsole } from '../build/console-bundle.mjs';
import { build, buildIsCurrent, install, InstallRefused, installIsCurrent, IS_PACKAGE, REPOSITORY, WITHOUT_TOOLS } from '../install.mjs';
import { AlreadyRunning, takeLock } from './lock.mjs';
import { brokerAccounts, PORTS, SERVICES } from './services.mjs';
import { claimPort } from './ports.mjs';
import { claimPublicPorts, PortRefused } from './public-ports.mjs';
import { abandonPrograms, allEnded, killServers, pause, ProgramFailed } from './processes.mjs';
import { asTyped, paint, say, step } from './progress.mjs';
import { endLeftoverBroker } from '../servers/rabbitmq.mjs';
import { dataFolder, endLeftoverPostgres } from '../servers/postgres.mjs';
import { NothingToRunOn, ownBroker, ownDatabase } from '../servers/servers.mjs';
import { endLeftoverService, ServiceNotStarted } from './service-process.mjs';
import { prepareDatabases, prepareQueues } from './prepare-servers.mjs';
import { settingsOf } from './settings-file.mjs';
import { Undo } from './shutdown.mjs';

/** npm hands on the signal that the terminal has sent to both of us: what follows this soon is the same Ctrl-C. */
const ECHO_MS = 1_000;
const BROKER_ADMINISTRATION = new URL('../../../dist/libs/messaging/src/broker-administration.js', import.meta.url).href;

class UserError extends Error {}

async function confirmReset(layout, { yes, databaseUrl }) {
  const what = databaseUrl ? `the databases at ${new URL(databaseUrl).host} and ${layout.root}` : layout.root;
  if (yes) return;
  if (!process.stdin.isTTY) throw new UserError(`--reset deletes ${what} and needs confirmation; without a terminal add --yes.`);
  const prompt = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await prompt.question(`Delete everything in ${what}? Type "delete" to continue: `);
  prompt.close();
  if (answer.trim() !== 'delete') throw new UserError('Nothing was deleted.');
}

async function reset(layout, options, goOn) {
  await confirmReset(layout, options);
  await endLeftoverPostgres(dataFolder(layout.postgres));
  await endLeftoverBroker(layout.rabbitmq);
  goOn();
  if (options.databaseUrl) await (await import('../provision.mjs')).dropDatabases(options.databaseUrl);
  if (options.amqpUrl) await (await import(BROKER_ADMINISTRATION)).clearQueues(options.amqpUrl);
  clearDataFolder(layout);
  makeDataFolder(layout);
  say('  All data is deleted.');
}

async function prepare(goOn) {
  goOn();
  if (IS_PACKAGE) return;
  if (!installIsCurrent(REPOSITORY, WITHOUT_TOOLS)) await step('Installing dependencies', () => install(REPOSITORY, WITHOUT_TOOLS));
  goOn();
  if (!buildIsCurrent()) await step('Building', () => build());
  goOn();
}

/** Starts database and broker beside the installation and the build, then prepares each. What has started is undone if anything fails. */
async function startServers(layout, secrets, undo, goOn) {
  const { DATABASE_URL, AMQP_URL } = process.env;
  const built = prepare(goOn);
  let lost;
  const own = async (name, work) => {
    const server = await step(`Starting ${name}`, work).catch((error) => {
      lost ??= error;
      throw error;
    });
    undo.add(name, () => server.keeper.stop(), { kill: () => server.keeper.kill() });
    return server;
  };
  const prepareServer = async (title, work) => {
    await built;
    goOn();
    if (lost) throw lost; // without the other this one is not prepared: what is missing is told at once
    await step(title, work);
  };
  const database = async () => {
    const url = DATABASE_URL || (await own('PostgreSQL', (doing) => ownDatabase(layout, secrets.postgres, doing))).url;
    await prepareServer('Preparing the databases', () => prepareDatabases(layout, url));
    return url;
  };
  const broker = async () => {
    const { url, control } = AMQP_URL ? { url: AMQP_URL } : await own('RabbitMQ', (doing) => ownBroker(layout, secrets.broker, doing));
    const accounts = control && brokerAccounts(url, secrets);
    await prepareServer('Preparing the queues', () => prepareQueues(url, accounts, control));
    return { amqpUrl: url, amqpAccounts: accounts };
  };
  const [databaseUrl, amqp] = await allEnded([database(), broker(), built]);
  return { databaseUrl, ...amqp };
}

async function claimPorts(layout) {
  const ports = await claimPublicPorts(layout, process.env, (message) => say(`${paint(33, 'Warning:')} ${message}`));
  for (const name of ['intake', 'country-risk', 'reintegration-partner', 'notification', 'mail'])
    ports[name] = await claimPort(PORTS[name]);
  return ports;
}

async function run(undo, flags, goOn) {
  const began = Date.now();
  const layout = dataLayout();
  Object.assign(process.env, settingsOf(layout));
  refuseIgnoredSettings(layout, process.env);
  makeDataFolder(layout);
  const lock = await takeLock(layout.root);
  undo.add('The lock', async () => lock.release(), { kill: () => undefined }); // also in a hurry it goes last
  // Before a reset too, which would delete the keys and leave what they sealed on the server that was forgotten.
  refuseForgottenSettings(layout, process.env);
  await Promise.all(SERVICES.map((name) => endLeftoverService(name, layout.logs)));
  const options = { yes: flags.yes, databaseUrl: process.env.DATABASE_URL, amqpUrl: process.env.AMQP_URL };
  if (flags.reset) {
    if (options.databaseUrl || options.amqpUrl) await prepare(goOn); // to clear servers of yours their drivers are needed
    await reset(layout, options, goOn);
  }
  refuseMovedFolder(layout, process.env);
  planDemoCases(layout, process.env);
  const secrets = secretsOf(layout);
  const ports = await claimPorts(layout);
  const servers = await startServers(layout, secrets, undo, goOn);
  const { startMesh } = await import('./start-services.mjs');
  goOn();
  rememberSettings(layout, process.env);
  const mesh = await startMesh({ layout, secrets, ports, undo, goOn, ...servers });
  const [postgres, amqp] = [servers.databaseUrl, servers.amqpUrl].map((url) => Number(new URL(url).port));
  lock.announce({ address: mesh.address, issuer: mesh.issuer, ports: { ...ports, postgres, amqp } });
  await mesh.summary(Date.now() - began);
  goOn();
  loadDemoCases(layout, process.env, mesh, undo);
  compressConsole(REPOSITORY, { atOnce: 1 }).catch((error) =>
    say(`${paint(33, 'Warning:')} The console was not compressed: ${error.message}`),
  );
}

class Stopped extends Error {}

/** One signal stops in order, the second at once; in the middle of a start too. */
function stopOnSignals(undo, startUp) {
  let firstAt;
  const stop = async (signal) => {
    if (firstAt === undefined) {
      firstAt = performance.now();
      say(`\n${paint(33, 'Stopping')} (${signal}); press Ctrl-C again to stop immediately.`);
      abandonPrograms();
      await Promise.race([startUp().catch(() => undefined), pause(30_000)]);
      await undo.run();
      say('Stopped.');
      process.exit(signal === 'SIGINT' ? 130 : 143);
    } else if (performance.now() - firstAt > ECHO_MS) {
      say('Stopping at once.');
      abandonPrograms('SIGKILL');
      undo.hurry();
      killServers();
    }
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void stop(signal));
  return () => firstAt !== undefined;
}

/** Resolves when the services are ready. They keep running until a signal stops this process. */
export async function start(flags) {
  process.once('exit', killServers);
  const undo = new Undo();
  let starting;
  const stopping = stopOnSignals(undo, () => starting);
  starting = run(undo, flags, () => {
    if (stopping()) throw new Stopped();
  });
  try {
    await starting;
  } catch (error) {
    if (stopping()) return; // what failed, failed because of the stop, which goes on
    const expected = [
      UserError,
      PortRefused,
      AlreadyRunning,
      NothingToRunOn,
      MissingSecrets,
      MovedFolder,
      ForgottenSettings,
      IgnoredSettings,
      ProgramFailed,
      ServiceNotStarted,
      InstallRefused,
    ].some((kind) => error instanceof kind);
    say(`\n${paint(31, 'Not started.')} ${expected ? asTyped(error.message) : error.stack}`);
    await undo.run();
    process.exit(1);
  }
}
