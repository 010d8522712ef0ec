import { ACTS, SEPARATIONS } from '@safeguard/identity';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { format } from 'oxfmt';
import { OPERATIONS } from './operations.js';
import { rightsDocument } from './rights-document.js';

const FILE = fileURLToPath(new URL('../../docs/reference/generated/permissions.md', import.meta.url));

test('docs/reference/generated/permissions.md matches the policy (UPDATE_DOCS=1 writes it)', async () => {
  const { code: text } = await format(FILE, rightsDocument(), { printWidth: 140 });
  if (process.env['UPDATE_DOCS'] === '1') writeFileSync(FILE, text);
  expect(readFileSync(FILE, 'utf8') === text ? 'up to date' : 'out of date: npm run rights').toBe('up to date');
});

test('every permission is required by at least one operation', () => {
  const asked = new Set(OPERATIONS.map(({ act }) => act));
  expect(ACTS.filter((act) => !asked.has(act))).toEqual([]);
});

test('every separation of duties has a database guard and a documented problem type', () => {
  const sql = readdirSync('apps', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.includes('/src/database/') && file.endsWith('.sql'))
    .map((file) => readFileSync(`apps/${file}`, 'utf8'));
  const problems = readFileSync('docs/reference/problems.md', 'utf8');
  for (const { guard, problem } of SEPARATIONS) {
    const isMade = sql.some((text) => text.includes(`CREATE TRIGGER ${guard} `) || text.includes(`CONSTRAINT ${guard} CHECK`));
    expect({ guard, isMade, problem, isDescribed: problems.includes(`\`${problem}\``) }).toEqual({
      ...{ guard, isMade: true },
      ...{ problem, isDescribed: true },
    });
  }
});
