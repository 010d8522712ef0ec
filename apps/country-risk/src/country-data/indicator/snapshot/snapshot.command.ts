import 'reflect-metadata';
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { dayOf } from '@safeguard/contracts';
import { loadConfig, SystemClock } from '@safeguard/platform';
import { IsString } from 'class-validator';
import { parse } from 'yaml';
import { makeSnapshot, SnapshotError } from './make-snapshot.loader.js';
import type { SnapshotInput } from './make-snapshot.loader.js';
import { figuresOf } from './snapshot.js';

/** The path in the source tree, not in the build output. It is relative to the repository's root, where `npm run` starts. */
const EMBEDDED = 'apps/country-risk/embedded';

class Invocation {
  /** Set by npm: the folder in which the command was typed. */
  @IsString() readonly INIT_CWD: string = '';
}

const [folder, ...rest] = process.argv.slice(2);
if (folder === undefined || folder.startsWith('-') || rest.length > 0) {
  process.stderr.write(
    `npm run snapshot -- FOLDER    regenerates snapshot.json from the files listed in ${EMBEDDED}/snapshot-sources.yaml\n`,
  );
  process.exit(2);
}

try {
  const inputs = parse(readFileSync(`${EMBEDDED}/snapshot-sources.yaml`, 'utf8'), { schema: 'failsafe' }) as SnapshotInput[];
  const snapshot = await makeSnapshot(inputs, resolve(loadConfig(Invocation).INIT_CWD, folder), dayOf(new SystemClock().now()));
  writeFileSync(`${EMBEDDED}/snapshot.json`, `${JSON.stringify(snapshot, null, 2)}\n`);
  const figures = figuresOf(snapshot);
  const countries = new Set(figures.map(({ country }) => country));
  process.stdout.write(`${EMBEDDED}/snapshot.json: ${String(figures.length)} figures for ${String(countries.size)} destinations\n`);
} catch (error) {
  if (!(error instanceof SnapshotError)) throw error;
  process.stderr.write(`${error.message}\nThe snapshot is unchanged.\n`);
  process.exitCode = 1;
}
