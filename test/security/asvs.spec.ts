import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { GatewayConfig } from '../../apps/gateway/src/gateway.config.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const document = readFileSync(`${ROOT}docs/reference/asvs.md`, 'utf8');

/** The number of level 1 and 2 requirements in each section of OWASP ASVS 5.0.0. They come first in their section. */
const SECTIONS: Readonly<Record<string, readonly number[]>> = {
  1: [2, 9, 11, 3, 2],
  2: [3, 3, 4, 1],
  3: [0, 2, 4, 6, 5, 0, 2],
  4: [3, 1, 2, 4],
  5: [1, 3, 2, 3],
  6: [3, 12, 4, 4, 5, 3, 0, 4],
  7: [3, 4, 2, 5, 2, 2],
  8: [2, 3, 1, 1],
  9: [3, 4],
  10: [2, 2, 4, 11, 5, 2, 3],
  11: [2, 3, 3, 4, 1, 1, 0],
  12: [3, 2, 4],
  13: [1, 5, 2, 5],
  14: [2, 4, 3],
  15: [3, 3, 7, 0],
  16: [1, 5, 4, 3, 3],
  17: [1, 4, 2],
};
const required = Object.entries(SECTIONS).flatMap(([chapter, sections]) =>
  sections.flatMap((count, index) => Array.from({ length: count }, (_, item) => `${chapter}.${String(index + 1)}.${String(item + 1)}`)),
);

const lines = [...document.matchAll(/^\| (\d+\.\d+)\.(\d+)(?:–(\d+))? +\| (\S+) +\|(.*)\|(.*)\|$/gm)].map((match) => {
  const [, section = '', first = '', last = first, state = '', , test = ''] = match;
  const ids = Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => `${section}.${String(Number(first) + index)}`);
  return { ids, state, test };
});

test('every requirement of ASVS levels 1 and 2 is listed exactly once', () => {
  expect(required).toHaveLength(253);
  expect(lines.flatMap(({ ids }) => ids)).toEqual(required);
  for (const { ids, state } of lines) expect({ ids, known: ['met', 'part', 'open', '–'].includes(state) }).toEqual({ ids, known: true });
  const withoutProof = lines.filter(({ state, test: proof }) => state !== '–' && !/`[^`]+\.ts`|not ours to test/.test(proof));
  expect(withoutProof.map(({ ids }) => ids)).toEqual([]);
});

test('every file that the document names exists', () => {
  const named = [...document.matchAll(/`((?:apps|libs|test|deploy)\/[\w./-]+)`/g)].map(([, path]) => path ?? '');
  expect(named.length).toBeGreaterThan(50);
  expect([...new Set(named)].filter((path) => !existsSync(ROOT + path))).toEqual([]);
});

test('every test that the document quotes by name exists', () => {
  const lines = [...document.matchAll(/^\|[^|]+\|(.*“.*)\|$/gm)].map(([, proofs]) => proofs ?? '');
  const named = lines.flatMap((proofs) => {
    let file = '';
    return [...proofs.matchAll(/`([^`]+\.ts)`|“([^”]+)”/g)].flatMap(([, path, title]) => {
      file = path ?? file;
      return title === undefined ? [] : [{ file, title }];
    });
  });
  expect(named.length).toBeGreaterThan(80);
  expect(named.filter(({ file, title }) => !readFileSync(ROOT + file, 'utf8').includes(title))).toEqual([]);
});

test('7.1.1: the session timeouts match the operators’ documentation', () => {
  const operators = readFileSync(`${ROOT}docs/operations/sign-in.md`, 'utf8');
  const { GATEWAY_SESSION_IDLE_SECONDS: idle, GATEWAY_SESSION_ABSOLUTE_SECONDS: absolute } = new GatewayConfig();
  expect(operators).toContain(`\`GATEWAY_SESSION_IDLE_SECONDS\` (${String(idle)})`);
  expect(operators).toContain(`\`GATEWAY_SESSION_ABSOLUTE_SECONDS\` (${String(absolute)})`);
});

test('15.3.2: no outgoing call follows a redirect or waits without a timeout', () => {
  const sources = ['apps', 'libs'].flatMap((folder) =>
    readdirSync(ROOT + folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => /\/src\/.*(?<!\.spec)\.ts$/.test(name) && !/^(console|testing)\//.test(name))
      .map((name) => `${folder}/${name}`),
  );
  const calls = sources.flatMap((name) =>
    [...readFileSync(ROOT + name, 'utf8').matchAll(/(?:await|return) fetch\([^]{0,500}/g)].map(([call]) => ({ name, call })),
  );
  expect(calls.length).toBeGreaterThan(4);
  // The feed client follows redirects within one origin and has its own deadlines. feed-http.client.spec.ts tests both.
  const feeds = 'apps/country-risk/src/country-data/feed/feed-http.client.ts';
  expect(calls.filter(({ call }) => !call.includes("redirect: 'error'")).map(({ name }) => name)).toEqual([feeds]);
  // The bucket's timeout ends when its response begins (file-store.spec.ts), so that a slow reader does not lose the download.
  expect(calls.filter(({ call }) => !call.includes('signal: AbortSignal.timeout(')).map(({ name }) => name)).toEqual([
    feeds,
    'apps/intake/src/documents/evidence-file/s3.store.ts',
  ]);
});
