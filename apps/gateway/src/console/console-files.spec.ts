import { fastify } from 'fastify';
import type { FastifyInstance } from 'fastify';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { ConsoleFiles } from './console-files.service.js';

describe('the files of the console', () => {
  let folder: string;
  let server: FastifyInstance;
  let address: string;
  const ask = async (path: string, headers: Record<string, string> = {}): Promise<{ body: string; headers: Record<string, string> }> => {
    const answer = await fetch(`${address}${path}`, { headers });
    return { body: await answer.text(), headers: Object.fromEntries(answer.headers) };
  };

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'console-'));
    mkdirSync(join(folder, 'assets'));
    writeFileSync(join(folder, 'index.html'), '<script nonce="NONCE-OF-THIS-PAGE" src="/assets/a.js"></script>');
    writeFileSync(join(folder, 'assets/a.js'), 'let a = 1;');
    writeFileSync(join(folder, 'assets/a.js.br'), brotliCompressSync('let a = 1;'));
    writeFileSync(join(folder, '.sources'), 'nobody needs to see this');
    server = fastify();
    new ConsoleFiles(folder).register(server);
    address = await server.listen({ port: 0, host: '127.0.0.1' });
  });
  afterAll(async () => {
    await server.close();
    rmSync(folder, { recursive: true });
  });

  test('every page has its own nonce, is never cached, and has a policy that forbids inline scripts', async () => {
    const [one, other] = [await ask('/'), await ask('/returns/new')];
    const nonce = /nonce="([\w+/=]{24})"/.exec(one.body)?.[1] ?? 'none';
    expect(one.headers['cache-control']).toBe('no-store');
    expect(one.headers['content-security-policy']).toContain(`style-src 'self' 'nonce-${nonce}'`);
    expect(one.headers['content-security-policy']).not.toMatch(/unsafe|\*|data:/);
    expect(other.body).not.toContain(nonce);
  });

  test.each(['/', '/returns/new', '/assets/a.js'])('clickjacking: %s cannot be framed', async (path) => {
    expect((await ask(path)).headers['content-security-policy']).toContain("frame-ancestors 'none'");
  });

  test('assets are cached indefinitely, and compressed for clients that accept it', async () => {
    const plain = await ask('/assets/a.js');
    expect(plain).toMatchObject({ body: 'let a = 1;', headers: { 'cache-control': 'public, max-age=31536000, immutable' } });
    // Without `connect-src 'self'`, the service worker that caches the assets could not fetch them.
    expect(plain.headers['content-security-policy']).toContain("connect-src 'self'");
    const compressed = await ask('/assets/a.js', { 'accept-encoding': 'gzip, br' });
    expect(compressed.headers).toMatchObject({ 'content-encoding': 'br', vary: 'accept-encoding' });
  });

  test.each(['/assets/b.js', '/api/nothing', '/auth', '/metrics'])('%s does not serve the console page', async (path) => {
    expect((await ask(path)).body).not.toContain('script');
  });

  test.each(['/.sources', '/assets/../.sources', '/assets/%2e%2e/.sources'])('%s does not expose a hidden file', async (path) => {
    expect((await ask(path)).body).not.toContain('nobody');
  });
});
