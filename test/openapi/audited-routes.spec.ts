import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { AUDITED, NOT_AUDITED, SHARED } from './audited-routes.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const SERVICES = /(?<=\/api\/(?:audit|dead-letters)\/)(?:intake|country-risk|reintegration-partner|notification|issuer|gateway)/;

/** Whatever is kept about cases, in every service. */
const OF_PERSONS =
  /^\/api\/(?:returns|referrals|journeys|suspensions|erasures|document-calls|document-samples|evidence-links|jobs\/intake|risk-reviews|support-requests|answers|follow-ups|alerts|dead-letters\/[^/]+\/\{)/;

interface Route {
  readonly route: string;
  /** Shows something about persons: one case, or a list of them. */
  readonly isOfPersons: boolean;
  readonly changes: boolean;
}

/** Kept up to date by its own test. */
const document = JSON.parse(readFileSync(join(ROOT, 'docs/openapi.json'), 'utf8')) as { paths: Record<string, Record<string, object>> };
const routes: Route[] = Object.entries(document.paths).flatMap(([path, methods]) =>
  Object.keys(methods).map((method) => ({
    route: `${method.toUpperCase()} ${path.replace(SERVICES, '*')}`,
    changes: method !== 'get',
    isOfPersons: OF_PERSONS.test(path),
  })),
);

function sourcesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((file) => file.isFile() && file.name.endsWith('.ts') && !file.name.endsWith('.spec.ts'))
    .map((file) => readFileSync(join(file.parentPath, file.name), 'utf8'));
}

const known = { ...AUDITED, ...NOT_AUDITED, ...SHARED };

test('every call that changes something or shows something about persons says what it leaves in the audit log', () => {
  const silent = routes.filter(({ route, changes, isOfPersons }) => (changes || isOfPersons) && !(route in known));
  expect([...new Set(silent.map(({ route }) => route))]).toEqual([]);
});

test('the table names no call that is gone', () => {
  const there = new Set(routes.map(({ route }) => route));
  expect(Object.keys(known).filter((route) => !there.has(route))).toEqual([]);
});

test('every action it names is written somewhere', () => {
  const sources = ['apps', 'libs/messaging'].flatMap((folder) => sourcesBelow(join(ROOT, folder))).join('\n');
  const actions = [...Object.values(AUDITED), ...Object.values(SHARED)].flatMap((each) => (typeof each === 'string' ? [] : each));
  const isWritten = (action: string): boolean =>
    sources.includes(`'${action}'`) || (action.startsWith('dead-letters.') && sources.includes(`'${action.replace('dead-letters.', '')}'`));
  expect(actions.filter((action) => !isWritten(action))).toEqual([]);
});
