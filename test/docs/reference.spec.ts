import { readFileSync, writeFileSync } from 'node:fs';
import { format } from 'oxfmt';
import { backgroundTasksPage } from './background-tasks-page.js';
import { codesPage } from './codes-page.js';
import { filesIn } from './repository-files.js';
import { rulebookPage } from './rulebook-page.js';
import { settingsPage } from './settings-page.js';

const FOLDER = 'docs/reference/generated';

test.each([
  ['background-tasks.md', backgroundTasksPage],
  ['codes.md', codesPage],
  ['rulebook.md', rulebookPage],
  ['settings.md', settingsPage],
])('%s matches the source (npm run reference writes it)', async (name, page) => {
  const file = `${FOLDER}/${name}`;
  const { code } = await format(file, page(), { printWidth: 140 });
  if (process.env['UPDATE_DOCS'] === '1') writeFileSync(file, code);
  expect(readFileSync(file, 'utf8') === code ? 'up to date' : 'out of date: npm run reference').toBe('up to date');
});

test('every code that the source uses has a row or heading in the reference', () => {
  const text = (files: string[]) => files.map((file) => readFileSync(file, 'utf8')).join('\n');
  const defined = new Set(text(filesIn([FOLDER], /\.md$/)).match(/(?<=^\| |^#+ )[A-Z]+-\d\d\b/gm));
  const sources = filesIn(['apps', 'libs'], /\/(src|rules|catalogue|core)\/.*(?<!\.spec)\.(tsx?|yaml)$/);
  // These files hold ISO region codes such as SV-CA or SG-01, which look like the project's own.
  const used = new Set(
    text(sources.filter((file) => !/\/(regions|region-parents)\.ts$/.test(file))).match(/(?<![\w-])(SG|RF|EV|SV|CN|AL|G|T)-\d\d\b/g),
  );
  expect(used.size).toBeGreaterThan(200);
  expect([...used].filter((code) => !defined.has(code))).toEqual([]);
});
