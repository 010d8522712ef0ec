/**
 * Software bill of materials (CycloneDX) of what runs in production, from the lock file. Debian's npm has no `npm sbom`, and with
 * `--omit dev` that of others loses packages which production needs too.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { neededBy } from './build/lock-file.mjs';

const { packages } = JSON.parse(readFileSync(new URL('../../package-lock.json', import.meta.url), 'utf8'));
const shipped = Object.keys(packages).filter((path) => !packages[path].dev && !packages[path].link);

const nameOf = (path) => packages[path].name ?? path.split('node_modules/').at(-1);
const refOf = (path) => `${nameOf(path)}@${packages[path].version}`;

function component(path) {
  const { version, license, integrity = '' } = packages[path];
  const [, digest] = /sha512-(\S+)/.exec(integrity) ?? [];
  return {
    'bom-ref': refOf(path),
    type: path === '' ? 'application' : 'library',
    name: nameOf(path),
    version,
    purl: `pkg:npm/${refOf(path).replace(/^@/, '%40')}`,
    hashes: digest && [{ alg: 'SHA-512', content: Buffer.from(digest, 'base64').toString('hex') }],
    licenses: license && [{ expression: license }],
  };
}

const dependenciesOf = (path) =>
  neededBy(packages, path)
    .filter((each) => shipped.includes(each))
    .map(refOf);

/** One version may lie in several places. The project itself comes first. */
const copies = [...new Set(shipped.map(refOf))].map((ref) => shipped.filter((path) => refOf(path) === ref));
const [application, ...components] = copies.map(([path]) => component(path));
const bom = {
  bomFormat: 'CycloneDX',
  specVersion: '1.5',
  serialNumber: `urn:uuid:${randomUUID()}`,
  version: 1,
  metadata: { timestamp: new Date().toISOString(), component: application },
  components,
  dependencies: copies.map((paths) => ({ ref: refOf(paths[0]), dependsOn: [...new Set(paths.flatMap(dependenciesOf))] })),
};
console.log(JSON.stringify(bom, null, 2));
