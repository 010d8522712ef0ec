/** A RabbitMQ of our own: loopback only, its own epmd, everything inside one folder, ended with its parent's stop. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { claimPort, claimThisPort, releasePort } from '../runtime/ports.mjs';
import { ended, endProcess, isAlive, isOurs, pause, spawnServer, stopChild } from '../runtime/processes.mjs';
import { brokerPrograms } from './rabbitmq-packages.mjs';
import { makeKey } from '../runtime/atomic-file.mjs';

const run = promisify(execFile);
const NODE = 'rabbit@localhost';

/** Enough to reach a node without its management plugin; plain data, so that it travels in TEST_RABBIT_CONTROL. */
const controlOf = (programs, dataDir, epmdPort, user, node) => ({
  erlCall: programs.erlCall,
  erlangBin: programs.erlangBin,
  node,
  home: dataDir,
  epmdPort,
  user,
});

/** Evaluates an Erlang expression in the broker (0.02 s; `rabbitmqctl` would take 0.5 s). The cookie is read from HOME: no secret among arguments. */
export async function evaluate(control, expression) {
  const env = { ...process.env, HOME: control.home, ERL_EPMD_PORT: String(control.epmdPort), ERL_EPMD_ADDRESS: '127.0.0.1' };
  // -R asks for a unique node name. Under the fixed default name, one of two simultaneous calls fails.
  const call = run(control.erlCall, ['-R', '-n', control.node, '-e'], { env, timeout: 20_000 });
  // A program that gave up before it read the question says so by its exit, which fails `call`.
  call.child.stdin.on('error', () => undefined);
  call.child.stdin.end(`${expression}\n`);
  const { stdout } = await call;
  const answer = /^\{ok, ([\s\S]*)\}\s*$/.exec(stdout.trim());
  if (!answer) throw new Error(`The broker refused: ${stdout.trim()}`);
  return answer[1];
}

const binary = (text) => {
  if (!/^[\w.@/:+-]{1,200}$/.test(text)) throw new Error(`Not a name for a broker: ${text}`);
  return `<<"${text}">>`;
};

/** The control of the test broker, as the jest set-up left it. */
export function testControl(env = process.env) {
  if (!env.TEST_RABBIT_CONTROL) throw new Error('TEST_RABBIT_CONTROL is not set: see docs/development/testing.md, “Your own servers”.');
  return JSON.parse(env.TEST_RABBIT_CONTROL);
}

/** Creates a virtual host and lets the broker's user into it. */
export async function createVhost(name, control = testControl()) {
  if (control.managementUrl) return managementCall(control, 'PUT', name);
  const user = binary(control.user);
  const answer = await evaluate(
    control,
    `case rabbit_vhost:exists(${binary(name)}) of true -> ok; false -> rabbit_vhost:add(${binary(name)}, ${user}) end, ` +
      `rabbit_auth_backend_internal:set_permissions(${user}, ${binary(name)}, <<".*">>, <<".*">>, <<".*">>, ${user}).`,
  );
  if (answer !== 'ok') throw new Error(`Virtual host ${name}: ${answer}`);
}

export async function deleteVhost(name, control = testControl()) {
  if (control.managementUrl) return managementCall(control, 'DELETE', name);
  await evaluate(
    control,
    `case rabbit_vhost:exists(${binary(name)}) of true -> rabbit_vhost:delete(${binary(name)}, ${binary(control.user)}); false -> ok end.`,
  );
}

/** For a broker that is not ours: TEST_RABBIT_CONTROL='{"managementUrl":"http://user:password@host:15672"}'. */
async function managementCall({ managementUrl }, method, name) {
  const { origin, username, password } = new URL(managementUrl);
  const response = await fetch(`${origin}/api/vhosts/${encodeURIComponent(name)}`, {
    method,
    headers: {
      authorization: `Basic ${Buffer.from(`${decodeURIComponent(username)}:${decodeURIComponent(password)}`).toString('base64')}`,
    },
  });
  if (!response.ok && !(method === 'DELETE' && response.status === 404)) throw new Error(`${method} vhost ${name}: ${response.status}`);
}

/** A quorum queue declared just before a kill comes back without a leader on a single node; this elects one. */
export const healLeaderlessQueues = (control) =>
  evaluate(control, '[ra:trigger_election({N, node()}) || {N, S} <- ets:tab2list(ra_state), S =:= follower].');

function configuration(dataDir, { user, password, node, joins, managementPort }) {
  mkdirSync(dirname(dataDir), { recursive: true }); // its mode is not ours to close: others may live there
  mkdirSync(dataDir, { recursive: true, mode: 0o700 });
  mkdirSync(join(dataDir, 'log'), { recursive: true });
  const write = (name, text) => writeFileSync(join(dataDir, name), text, { mode: 0o600 });
  write('enabled_plugins', managementPort ? '[rabbitmq_management].\n' : '[].\n');
  write('advanced.config', '[].\n');
  write(
    'rabbitmq.conf',
    [
      `default_user = ${user}`,
      `default_pass = ${password}`,
      'raft.wal_max_size_bytes = 64000000', // 512 MB by default: the broker then grows past 760 MB under load
      'vm_memory_high_watermark.absolute = 1GB',
      'disk_free_limit.absolute = 200MB',
      'log.file.level = info',
      'log.file.rotation.size = 10485760',
      'log.file.rotation.count = 3',
      ...(managementPort ? ['management.tcp.ip = 127.0.0.1', `management.tcp.port = ${managementPort}`] : []),
      ...(joins ? [joins.node, node].map((each, index) => `cluster_formation.classic_config.nodes.${index + 1} = ${each}`) : []),
      '',
    ].join('\n'),
  );
  const cookie = () => (joins ? readFileSync(join(joins.home, '.erlang.cookie'), 'utf8') : randomBytes(16).toString('hex').toUpperCase());
  makeKey(join(dataDir, '.erlang.cookie'), cookie, 0o400);
}

/** The broker reads every plugin it is shown, enabled or not, and from then on looks among them first for each module. It needs only itself. */
function hidePlugins({ application }, dataDir) {
  const folder = join(dataDir, 'plugins');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  symlinkSync(application, join(folder, basename(application)));
}

/** Among the arguments of the broker of this folder. */
const markOf = (dataDir) => `-safeguard ${dataDir.replaceAll(/[^\w./-]/g, '_')}`;

function environment(programs, dataDir, ports, node, erlangFlags) {
  const file = (name) => join(dataDir, name);
  const clean = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(RABBITMQ_|ERL_|NOTIFY_SOCKET)/.test(name)));
  return {
    ...clean,
    ...programs.env,
    HOME: dataDir,
    PATH: `${programs.erlangBin}:${process.env.PATH}`,
    LC_ALL: 'C.UTF-8',
    ERL_EPMD_PORT: String(ports.epmd),
    ERL_EPMD_ADDRESS: '127.0.0.1',
    ERL_FLAGS: programs.largestLibraries.map((folder) => `-pa "${folder}"`).join(' '),
    RABBITMQ_NODENAME: node,
    RABBITMQ_NODE_IP_ADDRESS: '127.0.0.1',
    RABBITMQ_NODE_PORT: String(ports.amqp),
    RABBITMQ_DIST_PORT: String(ports.dist),
    RABBITMQ_MNESIA_BASE: file('mnesia'),
    RABBITMQ_LOG_BASE: file('log'),
    RABBITMQ_LOGS: file('log/rabbit.log'),
    RABBITMQ_CONFIG_FILE: file('rabbitmq.conf'),
    RABBITMQ_ADVANCED_CONFIG_FILE: file('advanced.config'),
    RABBITMQ_CONF_ENV_FILE: file('none'),
    RABBITMQ_PLUGINS_DIR: file('plugins'),
    RABBITMQ_ENABLED_PLUGINS_FILE: file('enabled_plugins'),
    RABBITMQ_FEATURE_FLAGS_FILE: file('feature_flags'),
    RABBITMQ_PID_FILE: file('pid'),
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: [...erlangFlags, '-kernel inet_dist_use_interface {127,0,0,1}', markOf(dataDir)].join(' '),
    RUNNING_UNDER_SYSTEMD: 'true', // the start script then becomes the Erlang VM: the child's pid is the broker's
  };
}

/** True when something accepts AMQP on the port (the broker opens its listeners last, so that means ready). */
const accepts = (port) =>
  new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1' });
    socket.setTimeout(1_000, () => socket.destroy());
    socket.once('connect', () => socket.write('AMQP\x00\x00\x09\x01'));
    socket.once('data', (data) => {
      socket.destroy();
      resolve(data.length > 0);
    });
    socket.once('error', () => resolve(false));
    socket.once('close', () => resolve(false));
  });

/** Cut off by a full disk or a power cut it names nobody, and holds up no later start. */
function readPid(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return {};
  }
}

/** Ends what an earlier, killed run left behind in this very folder. */
export async function endLeftoverBroker(dataDir) {
  for (const name of ['vm', 'epmd']) {
    const file = join(dataDir, `${name}.json`);
    if (!existsSync(file)) continue;
    const { pid, mark } = readPid(file);
    if (await isOurs(pid, name === 'vm' ? markOf(dataDir) : `epmd ${mark}`)) await endProcess(pid, { graceMs: 15_000 });
    rmSync(file, { force: true });
  }
}

/**
 * Starts a broker in `dataDir` (made when missing) and resolves when it takes connections.
 * `amqpPort` is taken when free, else another one (`samePort`: else it fails). stop() is clean, kill() is a crash.
 * To form a cluster, give each further `node` a name and the control of the first as `joins`. They all use the first one's epmd.
 */
export async function startBroker({
  dataDir,
  amqpPort = 0,
  epmdPort,
  user = 'guest',
  password = 'guest',
  samePort = false,
  onProgress,
  node = NODE,
  joins,
  erlangFlags = [],
  managementPort,
}) {
  const programs = await brokerPrograms({ onProgress });
  await endLeftoverBroker(dataDir);
  configuration(dataDir, { user, password, node, joins, managementPort });
  hidePlugins(programs, dataDir);
  const ports = {
    amqp: await (samePort ? claimThisPort : claimPort)(amqpPort),
    dist: await claimPort(),
    epmd: joins?.epmdPort ?? (await claimPort(epmdPort)),
  };
  const env = environment(programs, dataDir, ports, node, erlangFlags);
  if (managementPort) env.RABBITMQ_PLUGINS_DIR = dirname(programs.application);
  const output = openSync(join(dataDir, 'log', 'start.log'), 'a');
  const options = { env, cwd: dataDir, stdio: ['ignore', output, output], detached: true }; // detached: Ctrl-C is ours to hand on
  const epmd = spawnServer('TERM', programs.epmd, ['-port', String(ports.epmd), '-address', '127.0.0.1'], options);
  await writePid(dataDir, 'epmd', epmd, `-port ${ports.epmd}`);
  const vm = spawnServer('TERM', join(programs.sbin, 'rabbitmq-server'), [], options);
  await writePid(dataDir, 'vm', vm, markOf(dataDir));
  closeSync(output);
  void ended(vm).then(() => [ports.dist, ports.epmd].forEach(releasePort)); // a restart claims its own; only `amqp` is known to others
  const forget = () => ['vm', 'epmd'].forEach((name) => rmSync(join(dataDir, `${name}.json`), { force: true }));
  const stop = async () => {
    await stopChild(vm, { graceMs: 20_000 });
    await stopChild(epmd);
    forget();
  };
  try {
    await untilReady(vm, ports.amqp, join(dataDir, 'log', 'start.log'));
  } catch (error) {
    await stop();
    throw error;
  }
  return {
    process: vm,
    port: ports.amqp,
    url: `amqp://${user}:${password}@127.0.0.1:${ports.amqp}`,
    control: controlOf(programs, dataDir, ports.epmd, user, node),
    ended: ended(vm),
    stop,
    async kill() {
      vm.kill('SIGKILL');
      await ended(vm);
      await stopChild(epmd);
      forget();
    },
  };
}

async function writePid(dataDir, name, child, mark) {
  await new Promise((resolve, reject) => {
    child.once('spawn', resolve);
    child.once('error', reject);
  });
  // On a full disk it runs all the same, and has to be watched.
  await writeFile(join(dataDir, `${name}.json`), JSON.stringify({ pid: child.pid, mark }), { mode: 0o600 }).catch(() => undefined);
}

/** A busy or slow machine takes a minute; one that ends is noticed at once. */
const READY_WITHIN_S = 300;

async function untilReady(vm, port, log) {
  const deadline = Date.now() + READY_WITHIN_S * 1_000;
  while (!(await accepts(port))) {
    if (vm.exitCode !== null || vm.signalCode !== null || !isAlive(vm.pid)) {
      throw new Error(`RabbitMQ ended while starting:\n${readFileSync(log, 'utf8').slice(-2_000)}`);
    }
    if (Date.now() > deadline) throw new Error(`RabbitMQ did not take connections within ${READY_WITHIN_S} s.`);
    await pause(100);
  }
}
