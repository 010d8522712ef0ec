/** A real kube-apiserver and etcd on loopback. There is no controller and no node, so no pod ever runs. */
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '@safeguard/testing';
import { Agent, request } from 'undici';
import { claimPort } from '../../deploy/local/runtime/ports.mjs';
import { runToEnd, spawnServer, stopChild } from '../../deploy/local/runtime/processes.mjs';
import type { KubernetesPrograms } from './programs.js';

export interface ApiServer {
  /** Resolves with the response body, and rejects with it unless the status is a success. */
  call<T = unknown>(method: 'GET' | 'POST' | 'PATCH' | 'DELETE', path: string, body?: object): Promise<T>;
  helm(...args: string[]): Promise<string>;
  stop(): Promise<void>;
}

const flags = (values: Record<string, string | number>): string[] => Object.entries(values).map(([name, value]) => `--${name}=${value}`);

export async function startApiServer(programs: KubernetesPrograms, folder: string): Promise<ApiServer> {
  const at = (name: string): string => join(folder, name);
  const [port, client, peer] = [await claimPort(), `http://127.0.0.1:${await claimPort()}`, `http://127.0.0.1:${await claimPort()}`];
  const [server, token, certificate] = [`https://127.0.0.1:${port}`, randomUUID(), at('certificates/apiserver.crt')];
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  writeFileSync(at('accounts.key'), privateKey.export({ type: 'sec1', format: 'pem' }));
  writeFileSync(at('tokens.csv'), `${token},test,test,system:masters\n`);
  writeFileSync(
    at('kubeconfig'),
    JSON.stringify({
      clusters: [{ name: 'test', cluster: { server, 'certificate-authority': certificate } }],
      users: [{ name: 'test', user: { token } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
      'current-context': 'test',
    }),
    { mode: 0o600 },
  );

  // Passes none of the developer's environment, so that Helm can never find another cluster.
  const env = { HOME: folder, KUBECONFIG: at('kubeconfig') };
  const log = openSync(at('servers.log'), 'a');
  const start = (program: string, values: Record<string, string | number>) =>
    spawnServer('KILL', program, flags(values), { env: { ...env, PATH: process.env['PATH'] }, stdio: ['ignore', log, log] });
  const children = [
    start(programs.etcd, {
      'data-dir': at('etcd'),
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': `default=${peer}`,
    }),
    start(programs.apiServer, {
      'etcd-servers': client,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none',
      'secure-port': port,
      'cert-dir': at('certificates'),
      'token-auth-file': at('tokens.csv'),
      'authorization-mode': 'RBAC',
      'service-cluster-ip-range': '10.96.0.0/24',
      'service-account-issuer': server,
      'service-account-key-file': at('accounts.key'),
      'service-account-signing-key-file': at('accounts.key'),
    }),
  ];

  let dispatcher: Agent | undefined;
  const api: ApiServer = {
    async call<T>(method: string, path: string, body?: object) {
      const ca = readFileSync(certificate);
      if (ca.length === 0) throw new Error('The certificate is still being written.');
      dispatcher ??= new Agent({ connect: { ca } });
      const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
      const headers = { authorization: `Bearer ${token}`, 'content-type': type };
      const response = await request(server + path, { method, headers, dispatcher, body: body ? JSON.stringify(body) : null });
      const text = await response.body.text();
      if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${text}`);
      return (text.startsWith('{') ? JSON.parse(text) : text) as T;
    },
    helm: (...args) => runToEnd(programs.helm, args, { env }),
    async stop() {
      await dispatcher?.destroy();
      await Promise.all(children.map((child) => stopChild(child, { signal: 'SIGKILL' })));
    },
  };
  try {
    await until(async () => {
      if (children.some(({ exitCode }) => exitCode !== null)) throw new Error('A server has exited.');
      return existsSync(certificate) && (await api.call('GET', '/readyz').catch(() => false));
    }, 300_000);
  } catch (cause) {
    await api.stop();
    throw new Error(`The API server did not start:\n${readFileSync(at('servers.log'), 'utf8').slice(-3_000)}`, { cause });
  }
  return api;
}
