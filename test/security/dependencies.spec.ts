import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const run = promisify(execFile);

interface Locked {
  readonly version?: string;
  readonly license?: string;
  readonly dev?: boolean;
  readonly link?: boolean;
  readonly integrity?: string;
}
const lock = JSON.parse(readFileSync(`${ROOT}package-lock.json`, 'utf8')) as { readonly packages: Readonly<Record<string, Locked>> };
const manifest = JSON.parse(readFileSync(`${ROOT}package.json`, 'utf8')) as { readonly dependencies: Readonly<Record<string, string>> };
const nameOf = (path: string): string => path.slice(path.lastIndexOf('node_modules/') + 13);
const inProduction = Object.entries(lock.packages).filter(([path, { dev, link }]) => path !== '' && dev !== true && link !== true);

interface Component {
  readonly 'bom-ref': string;
  readonly type: string;
  readonly name: string;
  readonly version: string;
  readonly purl: string;
  readonly hashes?: readonly { readonly alg: string; readonly content: string }[];
}
interface Bom {
  readonly bomFormat: string;
  readonly specVersion: string;
  readonly serialNumber: string;
  readonly components: readonly Component[];
  readonly dependencies: readonly { readonly ref: string; readonly dependsOn: readonly string[] }[];
}

test('npm run sbom writes CycloneDX that lists exactly the production packages, with version and digest', async () => {
  const { stdout } = await run('npm', ['run', '-s', 'sbom'], { cwd: ROOT, maxBuffer: 1 << 26 });
  const bom = JSON.parse(stdout) as Bom;
  expect(bom).toMatchObject({ bomFormat: 'CycloneDX', specVersion: expect.stringMatching(/^1\.[5-9]$/) });
  expect(bom.serialNumber).toMatch(/^urn:uuid:[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
  const named = bom.components.map(({ name, version }) => `${name}@${version}`);
  expect([...new Set(named)].toSorted()).toEqual(
    [...new Set(inProduction.map(([path, { version = '' }]) => `${nameOf(path)}@${version}`))].toSorted(),
  );
  for (const [name, version] of Object.entries(manifest.dependencies)) expect(named).toContain(`${name}@${version}`);
  const refs = bom.components.map((component) => component['bom-ref']);
  expect(new Set(refs).size).toBe(refs.length);
  const wrong = bom.components.filter(
    ({ type, purl, hashes = [] }) =>
      type !== 'library' ||
      !/^pkg:npm\/\S+@\S+$/.test(purl) ||
      !hashes.some(({ alg, content }) => alg === 'SHA-512' && /^[0-9a-f]{128}$/.test(content)),
  );
  expect(wrong.map(({ name }) => name)).toEqual([]);
  const danglingRefs = bom.dependencies.flatMap(({ dependsOn }) => dependsOn).filter((ref) => !refs.includes(ref));
  expect(danglingRefs).toEqual([]);
  const needed = new Set(bom.dependencies.flatMap(({ dependsOn }) => dependsOn));
  expect(refs.filter((ref) => !needed.has(ref))).toEqual([]);
});

test('ASVS 11.2.1: cryptography comes only from Node and the listed packages', () => {
  const named = /crypt|cipher|hash|sodium|forge|elliptic|noble|nacl|jose|jw[st]|sha\d|ed25519|secp|pbkdf|argon|scrypt|x509|asn1/;
  const found = new Set(
    inProduction.map(([path]) => nameOf(path).replace(/^(@peculiar)\/.*/, '$1')).filter((name) => named.test(name) || name === '@peculiar'),
  );
  // These provide token signatures, passkey certificates and one-time codes.
  const ofServices = ['@noble/hashes', '@peculiar', 'asn1js', 'jose'];
  const ofBackups = ['age-encryption', '@noble/ciphers', '@noble/curves', '@noble/post-quantum'];
  expect([...found].toSorted()).toEqual([...ofServices, ...ofBackups].toSorted());
});

describe('npm run licences', () => {
  const licences = async (...more: string[]): Promise<{ readonly code: number; readonly stdout: string }> => {
    try {
      return { code: 0, ...(await run(process.execPath, [`${ROOT}deploy/local/licences.mjs`, ...more])) };
    } catch (error) {
      return error as { code: number; stdout: string };
    }
  };

  test('lists every production package, and all their licences allow distribution', async () => {
    const { code, stdout } = await licences();
    expect({ code, marked: stdout.includes('NOT ON THE LIST') }).toEqual({ code: 0, marked: false });
    for (const [path, { version = '' }] of inProduction) expect(stdout).toContain(`${nameOf(path)}@${version}`);
  });

  test.each([
    ['GPL-3.0-only', 1],
    ['(MIT AND SSPL-1.0)', 1],
    [undefined, 1],
    ['(GPL-2.0 OR MIT)', 0],
  ])('a package under %s gives exit code %i', async (license, expected) => {
    const folder = mkdtempSync(join(tmpdir(), 'licences-'));
    const planted = { version: '1.0.0', ...(license === undefined ? {} : { license }) };
    writeFileSync(join(folder, 'lock.json'), JSON.stringify({ packages: { ...lock.packages, 'node_modules/planted': planted } }));
    const { code, stdout } = await licences(join(folder, 'lock.json'));
    rmSync(folder, { recursive: true });
    expect({ code, isMarked: /NOT ON THE LIST.*\n.*\bplanted@1\.0\.0/.test(stdout) }).toEqual({ code: expected, isMarked: expected === 1 });
  });
});
