import { readFileSync, writeFileSync } from 'node:fs';
import { documentedNames, offeredNames } from './published-names.js';
import type { Names } from './published-names.js';

const RELEASED = new URL('released-manual.json', import.meta.url);
const release = process.env['RELEASE_FOLDER'];
if (release !== undefined) writeFileSync(RELEASED, `${JSON.stringify(documentedNames(release), null, 2)}\n`);

const released: Names = JSON.parse(readFileSync(RELEASED, 'utf8'));
const offered = offeredNames('.');
const upgradeSteps = readFileSync('CHANGELOG.md', 'utf8').split(/^## \d/m)[0]!;

test.each(Object.keys(released) as (keyof Names)[])(
  'the %s in the released manual still exist, or the changelog says what to do',
  (kind) => {
    expect(released[kind].length).toBeGreaterThan(0);
    expect(released[kind].filter((name) => !offered[kind].includes(name) && !upgradeSteps.includes(`\`${name}\``))).toEqual([]);
  },
);
