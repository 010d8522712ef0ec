import { execFileSync, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { install, installIsCurrent, WITHOUT_TOOLS } from '../install.mjs';
import { abandonPrograms } from '../runtime/processes.mjs';

const NAME = '@some/part';
const USUAL = '/@some/part/-/part-1.0.0.tgz';

describe('installing locked packages', () => {
  const usualEnvironment = { ...process.env };
  const served = new Map<string, Buffer | string>();
  const asked: string[] = [];
  const registry = createServer(({ url = '' }, response) => {
    const path = decodeURIComponent(url);
    asked.push(path);
    response.writeHead(served.has(path) ? 200 : 404).end(served.get(path));
  });
  let root: string;
  let archive: Buffer;
  let lock: string;

  function pack(description: string): Buffer {
    writeFileSync(join(root, 'package/package.json'), JSON.stringify({ name: NAME, version: '1.0.0', description }));
    return execFileSync('tar', ['-cz', 'package'], { cwd: root });
  }

  function publish(path: string, content: Buffer): void {
    const dist = { tarball: `${process.env['npm_config_registry'] ?? ''}${path}` };
    served
      .set(path, content)
      .set(`/${NAME}`, JSON.stringify({ name: NAME, versions: { '1.0.0': { name: NAME, version: '1.0.0', dist } } }));
  }

  beforeEach(async () => {
    await once(registry.listen(0, '127.0.0.1'), 'listening');
    root = mkdtempSync(join(tmpdir(), 'locked-'));
    for (const name of Object.keys(process.env)) if (/^npm_config_|_proxy$/i.test(name)) Reflect.deleteProperty(process.env, name);
    Object.assign(process.env, {
      npm_config_registry: `http://127.0.0.1:${String((registry.address() as AddressInfo).port)}`,
      npm_config_noproxy: '127.0.0.1',
      npm_config_cache: join(root, 'npm'),
      npm_config_update_notifier: 'false',
      npm_config_fetch_retries: '0',
    });
    mkdirSync(join(root, 'package'));
    archive = pack('as locked');
    const integrity = `sha512-${createHash('sha512').update(archive).digest('base64')}`;
    const own = { dependencies: { [NAME]: '1.0.0' } };
    lock = JSON.stringify({ lockfileVersion: 3, packages: { '': own, [`node_modules/${NAME}`]: { version: '1.0.0', integrity } } });
    writeFileSync(join(root, 'package.json'), JSON.stringify(own));
    writeFileSync(join(root, 'package-lock.json'), lock);
  });
  afterEach(async () => {
    for (const name of Object.keys(process.env)) if (!(name in usualEnvironment)) Reflect.deleteProperty(process.env, name);
    Object.assign(process.env, usualEnvironment);
    served.clear();
    asked.length = 0;
    rmSync(root, { recursive: true });
    await once(registry.close(), 'close');
  });

  test('requests only the packages, and writes no registry URL to the lock file', async () => {
    publish(USUAL, archive);
    await install(root);
    expect(installIsCurrent(root)).toBe(true);
    expect(asked).toEqual([USUAL]);
    expect(readFileSync(join(root, 'package-lock.json'), 'utf8')).toBe(lock);
  });

  test('installs no tools for a start, and adds them while that start is running', async () => {
    publish(USUAL, archive);
    const { [`node_modules/${NAME}`]: part } = (JSON.parse(lock) as { packages: Record<string, object> }).packages;
    const own = { dependencies: { [NAME]: '1.0.0' }, devDependencies: { jest: `npm:${NAME}@1.0.0` } };
    const packages = { '': own, [`node_modules/${NAME}`]: part, 'node_modules/jest': { ...part, name: NAME, dev: true } };
    writeFileSync(join(root, 'package.json'), JSON.stringify(own));
    writeFileSync(join(root, 'package-lock.json'), JSON.stringify({ lockfileVersion: 3, packages }));
    await install(root, WITHOUT_TOOLS);
    expect([installIsCurrent(root, WITHOUT_TOOLS), installIsCurrent(root)]).toEqual([true, false]);

    const running = spawn(process.execPath, ['-e', "setInterval(() => undefined, 1e6); console.log('up')", 'deploy/local/start.mjs']);
    await once(running.stdout, 'data');
    mkdirSync(join(root, '.data'));
    writeFileSync(join(root, '.data/start.lock'), JSON.stringify({ pid: running.pid }));
    await install(root).finally(() => running.kill('SIGKILL'));
    expect([installIsCurrent(root, WITHOUT_TOOLS), installIsCurrent(root)]).toEqual([true, true]);
  });

  test('finds packages in a registry that uses other download paths', async () => {
    publish('/downloads/1.tgz', archive);
    await install(root);
    expect(installIsCurrent(root)).toBe(true);
  });

  test('ends at once and does not retry when it is stopped while unpacking', async () => {
    publish(USUAL, archive);
    registry.prependOnceListener('request', () => {
      abandonPrograms();
    });
    await expect(install(root)).rejects.toThrow('SIGKILL');
    expect(asked).toEqual([USUAL]);
  });

  test('rejects content that differs from the lock file', async () => {
    publish(USUAL, pack('changed since'));
    await expect(install(root)).rejects.toThrow('EINTEGRITY');
    expect(existsSync(join(root, 'node_modules', NAME, 'package.json'))).toBe(false);
  });
});
