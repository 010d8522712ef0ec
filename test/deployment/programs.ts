/** The programs that check the deployment files: from the PATH, or installed once into this machine's cache. */
import { accessSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { runToEnd } from '../../deploy/local/runtime/processes.mjs';
import { cacheFolder, unpackedPackages } from '../../deploy/local/servers/debian-packages.mjs';

export interface KubernetesPrograms {
  readonly helm: string;
  readonly apiServer: string;
  readonly etcd: string;
}

const CONDA_PACKAGES = ['kubernetes-helm=4.2', 'kubernetes-server=1.34', 'etcd'];

const onPath = (name: string): string | undefined =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .map((folder) => join(folder, name))
    .find((file) => existsSync(file));

/** Returns the folder of these conda-forge packages, installing them on first use. */
export async function condaPrefix(name: string, packages: readonly string[]): Promise<string> {
  // Uses a shared cache folder when running as root. PostgreSQL then runs as the user `postgres`, who cannot read root's home.
  const cache = cacheFolder(process.getuid?.() === 0 ? { SAFEGUARD_CACHE: '/var/cache/return-safeguard' } : process.env);
  const prefix = join(cache, `${name}-${process.arch}`);
  const complete = join(prefix, 'complete');
  if (existsSync(complete)) return prefix;
  const installer = onPath('micromamba') ?? onPath('mamba') ?? onPath('conda');
  if (installer === undefined)
    throw new Error(`This test needs ${packages.join(', ')} from conda-forge. Install micromamba to fetch them.`);
  rmSync(prefix, { recursive: true, force: true });
  await runToEnd(installer, ['create', '--yes', '--prefix', prefix, '--override-channels', '-c', 'conda-forge', ...packages]);
  writeFileSync(complete, packages.join('\n'));
  return prefix;
}

/** Debian has neither Helm nor the API server, so these come from conda-forge. */
export async function kubernetesPrograms(): Promise<KubernetesPrograms> {
  const [helm, apiServer, etcd] = ['helm', 'kube-apiserver', 'etcd'].map(onPath);
  if (helm !== undefined && apiServer !== undefined && etcd !== undefined) return { helm, apiServer, etcd };
  const prefix = await condaPrefix('kubernetes', CONDA_PACKAGES);
  return { helm: join(prefix, 'bin/helm'), apiServer: join(prefix, 'bin/kube-apiserver'), etcd: join(prefix, 'bin/etcd') };
}

export async function promtoolProgram(): Promise<string> {
  const inside = (root: string): string => join(root, 'usr/bin/promtool');
  const unpack = (name: string): Promise<string> =>
    unpackedPackages(
      { name: 'promtool', title: 'promtool', packages: [name], complete: (root) => accessSync(inside(root)) },
      { onProgress: () => undefined, env: process.env },
    );
  // Debian 12 ships `promtool` in the Prometheus package. Later releases have a separate package.
  return onPath('promtool') ?? inside(await unpack('prometheus').catch(() => unpack('promtool')));
}
