import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { AUDITED, NOT_AUDITED, SHARED } from './audited-routes.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const SERVICES = /(?<=\/api\/(?:audit|dead-letters)\/)(?:intake|country-risk|reintegration-partner|notification|issuer|gateway)/;

/** Matches the routes, in every service, that expose data about cases. */
const PERSONAL_DATA_ROUTES =
  /^\/api\/(?:returns|referrals|journeys|suspensions|erasures|document-calls|document-samples|evidence-links|jobs\/intake|risk-reviews|support-requests|answers|follow-ups|alerts|dead-letters\/[^/]+\/\{)/;

interface Route {
  readonly route: string;
  /** Whether the route shows data about persons, for one case or a list. */
  readonly showsPersonalData: boolean;
  readonly changes: boolean;
}

/** Another test keeps this document up to date. */
const document = JSON.parse(readFileSync(join(ROOT, 'docs/openapi.json'), 'utf8')) as { paths: Record<string, Record<string, object>> };
const routes: Route[] = Object.entries(document.paths).flatMap(([path, methods]) =>
  Object.keys(methods).map((method) => ({
    route: `${method.toUpperCase()} ${path.replace(SERVICES, '*')}`,
    changes: method !== 'get',
    showsPersonalData: PERSONAL_DATA_ROUTES.test(path),
  })),
);

function sourcesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((file) => file.isFile() && file.name.endsWith('.ts') && !file.name.endsWith('.spec.ts'))
    .map((file) => readFileSync(join(file.parentPath, file.name), 'utf8'));
}

const known = { ...AUDITED, ...NOT_AUDITED, ...SHARED };

test('every route that changes data or shows personal data declares its audit entries', () => {
  const silent = routes.filter(({ route, changes, showsPersonalData }) => (changes || showsPersonalData) && !(route in known));
  expect([...new Set(silent.map(({ route }) => route))]).toEqual([]);
});

test('the table of audited routes names no route that no longer exists', () => {
  const there = new Set(routes.map(({ route }) => route));
  expect(Object.keys(known).filter((route) => !there.has(route))).toEqual([]);
});

test('every action in the table is written somewhere in the source', () => {
  const sources = ['apps', 'libs/messaging'].flatMap((folder) => sourcesBelow(join(ROOT, folder))).join('\n');
  const actions = [...Object.values(AUDITED), ...Object.values(SHARED)].flatMap((each) => (typeof each === 'string' ? [] : each));
  const isWritten = (action: string): boolean =>
    sources.includes(`'${action}'`) || (action.startsWith('dead-letters.') && sources.includes(`'${action.replace('dead-letters.', '')}'`));
  expect(actions.filter((action) => !isWritten(action))).toEqual([]);
});
