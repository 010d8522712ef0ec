/** RabbitMQ without installing it. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { librariesIn, NotFetched, unpackedPackages } from './debian-packages.mjs';
import { runToEnd } from '../runtime/processes.mjs';

const PACKAGES = [
  'rabbitmq-server',
  ...['base', 'asn1', 'crypto', 'eldap', 'inets', 'mnesia', 'os-mon', 'parsetools', 'public-key'].map((part) => `erlang-${part}`),
  ...['runtime-tools', 'ssl', 'syntax-tools', 'tools', 'xmerl'].map((part) => `erlang-${part}`),
];

const one = (folder, pattern) => {
  const found = existsSync(folder) ? readdirSync(folder).find((name) => pattern.test(name)) : undefined;
  if (!found) throw new NotFetched(`The unpacked packages have no ${pattern} in ${folder}.`);
  return join(folder, found);
};

/** A start loads 900 modules and looks for each in up to ninety folders, one after another; three in four are in these. */
const LARGEST = /^(rabbit|rabbit_common|ra|cuttlefish|kernel|stdlib|ssl|inets|compiler|xmerl|mnesia)-[\d.]+$/;
const largestIn = (folders) =>
  folders.flatMap((folder) => readdirSync(folder).flatMap((name) => (LARGEST.test(name) ? [join(folder, name, 'ebin')] : [])));

/** The programs inside an unpacked root; versions are found, not assumed (Debian and Ubuntu releases differ). */
function programs(root) {
  const erlang = join(root, 'usr/lib/erlang');
  const erts = one(erlang, /^erts-/);
  const server = one(join(root, 'usr/lib/rabbitmq/lib'), /^rabbitmq_server-/);
  return {
    root,
    erlangBin: join(erlang, 'bin'),
    epmd: join(erts, 'bin/epmd'),
    erlCall: join(erts, 'bin/erl_call'),
    sbin: join(server, 'sbin'),
    application: one(join(server, 'plugins'), /^rabbit-/),
    largestLibraries: largestIn([join(server, 'plugins'), join(erlang, 'lib')]),
  };
}

/** The broker's programs, fetched on the first call on this machine. */
export async function brokerPrograms({ onProgress = () => undefined, env = process.env } = {}) {
  const complete = (root) => {
    makeRelocatable(join(root, 'usr/lib/erlang/bin/erl'));
    bearSpaces(join(programs(root).sbin, 'rabbitmq-env'));
  };
  const root = await unpackedPackages(
    { name: 'rabbitmq', title: 'RabbitMQ (about 32 MB)', packages: PACKAGES, complete },
    { onProgress, env },
  );
  return { ...programs(root), env: await withOpenSsl(root, { onProgress, env }) };
}

/** The environment in which Erlang finds OpenSSL, the one library it needs that a minimal Debian 12 lacks. */
async function withOpenSsl(root, options) {
  const crypto = join(one(join(root, 'usr/lib/erlang/lib'), /^crypto-/), 'priv/lib/crypto.so');
  if (!(await runToEnd('ldd', [crypto])).includes('not found')) return {};
  const openSsl = { name: 'openssl', title: 'OpenSSL (about 2 MB)', packages: ['libssl3'], withDependencies: true };
  return { LD_LIBRARY_PATH: librariesIn(await unpackedPackages(openSsl, options)) };
}

/** Debian's `erl` insists on /usr/lib/erlang; this one line lets the folder lie, and later move, anywhere. */
function makeRelocatable(erl) {
  const script = readFileSync(erl, 'utf8');
  writeFileSync(erl, script.replace(/^( *)ROOTDIR=\/usr\/lib\/erlang/gm, '$1ROOTDIR="$dyn_rootdir"'), { mode: 0o755 });
}

/** Made for /usr/lib, the script leaves its own place unquoted; the name of a home folder may have a space. */
function bearSpaces(script) {
  const unquoted = /(?<=dirname )\$SCRIPT_PATH|(?<=^\. )\$\{RABBITMQ_SCRIPTS_DIR\}/gm;
  writeFileSync(script, readFileSync(script, 'utf8').replace(unquoted, '"$&"'));
}
