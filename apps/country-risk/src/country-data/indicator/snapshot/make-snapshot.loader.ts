import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { loadRulebook } from '../../../rulebook/load-rulebook.js';
import { RefusedImport } from '../import-format.js';
import { loadSources } from '../source/load-sources.js';
import { readFile } from '../source/read-file.loader.js';
import type { Given } from '../source/read-period.js';
import { regionNames } from '../source/region-names.loader.js';
import { keyOf, seriesOf } from './snapshot.js';
import type { Figure, Snapshot } from './snapshot.js';

/** One entry of embedded/snapshot-sources.yaml. */
export interface SnapshotInput extends Pick<Given, 'edition' | 'asOf'> {
  readonly file: string;
  readonly source: string;
  readonly origin: string;
  /** Countries for which the file is known to be out of date. */
  readonly leaveOut?: readonly string[];
}

/** Licences that allow redistribution with attribution. Plain `facts`, such as the parties to a treaty, need none. */
const OPEN_LICENCES: readonly string[] = ['CC BY 4.0', 'CC BY 3.0 IGO', 'CC0', 'public domain', 'OGL-Canada', 'OGL v3.0', 'facts'];

export class SnapshotError extends Error {}

/** Reads the publishers' files with the ordinary importers and keeps the newest figure of each country and indicator. */
export async function makeSnapshot(inputs: readonly SnapshotInput[], folder: string, today: string): Promise<Snapshot> {
  const { byName, codes } = loadSources();
  const newest = new Map<string, Figure>();
  const onFile = (indicator: string, country: string): number | undefined => {
    const value = newest.get(keyOf({ country, indicator }))?.value;
    return typeof value === 'number' ? value : undefined;
  };
  const context = { today, codes, onFile, rules: loadRulebook().content.destination, regions: regionNames() };
  const files: Snapshot['files'][number][] = [];
  for (const { file, source, origin, leaveOut = [], ...given } of inputs) {
    const description = byName.get(source);
    if (description === undefined) throw new SnapshotError(`${file}: the source must be one of ${[...byName.keys()].join(', ')}`);
    if (origin !== 'original' && origin !== 'transcribed') throw new SnapshotError(`${file}: the origin must be original or transcribed`);
    if (!existsSync(join(folder, file))) throw new SnapshotError(`${file} is not in ${folder}: put it there or edit snapshot-sources.yaml`);
    const bytes = readFileSync(join(folder, file));
    const { values } = await readFile(description, Readable.from([bytes]), { ...context, given }).catch((error: unknown) => {
      if (!(error instanceof RefusedImport)) throw error;
      throw new SnapshotError(error.problems.map(({ pointer, detail }) => `${file}, ${pointer}: ${detail}`).join('\n'));
    });
    for (const value of values.filter(({ country, region }) => region === null && !leaveOut.includes(country))) {
      if (!OPEN_LICENCES.includes(value.licence))
        throw new SnapshotError(`${file}: "${value.licence}" is not a known open licence (${OPEN_LICENCES.join(', ')})`);
      const isNewest = value.referenceEnd >= (newest.get(keyOf(value))?.referenceEnd ?? '');
      if (isNewest) newest.set(keyOf(value), { ...value, origin: value.origin ?? origin });
    }
    files.push({ file, sha256: createHash('sha256').update(bytes).digest('hex') });
  }
  return { files, series: seriesOf([...newest.values()]) };
}
