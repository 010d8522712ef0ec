import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const REPOSITORY = fileURLToPath(new URL('../../../../', import.meta.url));

function sourcesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return sourcesBelow(path);
    return entry.name.endsWith('.ts') && !entry.name.endsWith('spec.ts') ? [path] : [];
  });
}

/**
 * Matches `new Problem('slug', 409, …)`, `{ slug: 'slug', status: 409 }` and the status table's rows `409: ['slug', …]`. Also matches the
 * policy's state refusals, which are always 409.
 */
const USES = [
  /\bnew Problem\(\s*'([a-z0-9-]+)',\s*(\d{3})/g,
  /\bslug: '([a-z0-9-]+)',\s*status: (\d{3})/g,
  /^ {2}(?<status>\d{3}): \['(?<slug>[a-z0-9-]+)'/gm,
  /\b(?:during: \w+\(|states: .*refusal: )'(?<slug>[a-z0-9-]+)'/g,
];

function used(): Map<string, Set<string>> {
  const slugs = new Map<string, Set<string>>();
  for (const file of ['apps', 'libs'].flatMap((folder) => sourcesBelow(join(REPOSITORY, folder)))) {
    const text = readFileSync(file, 'utf8');
    for (const use of USES.flatMap((pattern) => [...text.matchAll(pattern)])) {
      const slug = use.groups?.['slug'] ?? use[1] ?? '';
      const status = use.groups?.['status'] ?? use[2] ?? '409';
      slugs.set(slug, (slugs.get(slug) ?? new Set()).add(status));
    }
  }
  slugs.set('invalid-fields', new Set(['422']));
  return slugs;
}

/** Rows `| slug | statuses | when | what to do |`, padded or not. */
function documented(): Map<string, Set<string>> {
  const rows = readFileSync(join(REPOSITORY, 'docs/reference/problems.md'), 'utf8').matchAll(
    /^\| *`([a-z0-9-]+)` *\| *([\d, ]+?) *\| *\S.*\| *\S.*\|$/gm,
  );
  return new Map([...rows].map((row) => [row[1] ?? '', new Set((row[2] ?? '').split(',').map((status) => status.trim()))]));
}

test('every problem that the code returns is explained in docs/reference/problems.md, with its statuses', () => {
  const known = documented();
  const missing = [...used()].flatMap(([slug, statuses]) =>
    [...statuses].filter((status) => !known.get(slug)?.has(status)).map((status) => `${slug} (${status})`),
  );
  expect(missing).toEqual([]);
});

test('docs/reference/problems.md lists no problem that does not exist', () => {
  const exists = used();
  expect([...documented().keys()].filter((slug) => !exists.has(slug))).toEqual([]);
});
