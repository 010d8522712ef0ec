/**
 * Sorts the spec files into Jest's projects by what they and their helpers use. A `unit` file needs nothing, a `service` file needs
 * PostgreSQL or RabbitMQ, and a `system` file also needs the build or Chromium.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../../', import.meta.url));
export const FOLDERS = ['apps', 'libs', 'test', 'deploy'];
export const PROJECTS = ['unit', 'service', 'system'];

const SPEC = /\.(e2e-)?spec\.ts$/;
const NEEDS_SERVERS = /\b(testDatabase|testVhost|testSignInIssuer|TEST_DATABASE_URL|TEST_AMQP_URL|startPostgres|startBroker)\b/;
const NEEDS_BUILD = /['"`/]dist[/'"`]|\bchromium\(|\b(start|return-safeguard)\.mjs/;
const RELATIVE_IMPORT = /^(?:import|export)\s+(?!type\b)(?:[^;'"]*\sfrom\s+)?'(\.[^']+)'/gm;
/** Test helpers and scripts. The services' sources start nothing when they are imported. */
const HELPER = /(^|\/)(test|deploy)\//;

const read = new Map();

/** A file's own need, as an index into `PROJECTS`, and the helpers that it imports. */
function inspect(file) {
  if (!read.has(file)) {
    const text = readFileSync(join(ROOT, file), 'utf8');
    const imported = [...text.matchAll(RELATIVE_IMPORT)].map(([, path]) => join(dirname(file), path).replace(/\.js$/, '.ts'));
    const helpers = imported.filter((path) => HELPER.test(path) && existsSync(join(ROOT, path)));
    read.set(file, { need: NEEDS_BUILD.test(text) ? 2 : Number(NEEDS_SERVERS.test(text)), helpers });
  }
  return read.get(file);
}

/** The spec file and every helper that it imports, directly or not. Paths are relative to the repository. */
export function withHelpers(spec) {
  const files = new Set([spec]);
  for (const file of files) for (const helper of inspect(file).helpers) files.add(helper);
  return [...files];
}

export const projectOf = (spec) => PROJECTS[Math.max(...withHelpers(spec).map((file) => inspect(file).need))];

/** `*.full.spec.ts` files run in `npm run test:full` only. */
export function specFiles(isFull = process.env.TEST_FULL === '1') {
  const all = FOLDERS.flatMap((folder) => readdirSync(join(ROOT, folder), { recursive: true }).map((path) => join(folder, path)));
  return all.filter((path) => SPEC.test(path) && (isFull || !path.includes('.full.')));
}

/** What `npm test` runs besides the unit tests: the guards, the review, and the main job through the API and in a browser. */
const CORE = [
  'apps/intake/src/database/guard-',
  'apps/intake/src/case/clearance/',
  'apps/intake/src/decision/approval/',
  'apps/intake/src/travel/departure/departure.',
  'apps/country-risk/src/review/',
  'apps/country-risk/src/country-risk.service.spec',
  'test/database/schema-files',
  'test/e2e/approval-flow',
  'test/security/canary',
  'test/browser/simple-return',
];

/** `npm test` runs the `core` suite, and `npm run test:extended` the other. */
export const suiteOf = (spec) => (projectOf(spec) === 'unit' || CORE.some((start) => spec.startsWith(start)) ? 'core' : 'extended');

export const inRepository = (path) => relative(ROOT, path);
