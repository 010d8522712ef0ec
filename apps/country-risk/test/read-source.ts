import { createReadStream } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { RefusedImport } from '../src/country-data/indicator/import-format.js';
import type { ImportProblem, ParsedEdition } from '../src/country-data/indicator/import-format.js';
import { loadSources } from '../src/country-data/indicator/source/load-sources.js';
import { readFile } from '../src/country-data/indicator/source/read-file.loader.js';
import type { Given } from '../src/country-data/indicator/source/read-period.js';
import { SourceReader } from '../src/country-data/indicator/source/read-source.js';
import type { ReadingContext } from '../src/country-data/indicator/source/reading-context.js';
import { regionNames } from '../src/country-data/indicator/source/region-names.loader.js';
import type { SourceDescription } from '../src/country-data/indicator/source/source-description.js';
import { sourceRows } from '../src/country-data/indicator/source/source-rows.loader.js';
import { loadRulebook, shippedRulebook } from '../src/rulebook/load-rulebook.js';

/** The folder with the publishers' real files. It lies outside the repository and may be absent. */
export const SHARED_DATA = join(dirname(dirname(dirname(shippedRulebook()))), '../shared/data');
export const TODAY = '2026-11-25';
/** The default population of every country. */
const TEN_MILLION = 10_000_000;

const sources = loadSources();
const regions = regionNames();
const rules = loadRulebook().content.destination;

export function description(name: string): SourceDescription {
  const found = sources.byName.get(name);
  if (found === undefined) throw new Error(`no source ${name}`);
  return found;
}

const contextOf = (given: Given, population?: ReadonlyMap<string, number>): ReadingContext => ({
  today: TODAY,
  given,
  rules,
  codes: sources.codes,
  regions,
  onFile: (_, country) => (population === undefined ? TEN_MILLION : population.get(country)),
});

/** Reads a shared data file, or the given bytes, with a source description. */
export async function readAs(
  source: string | SourceDescription,
  file: string | Buffer | AsyncIterable<Uint8Array>,
  given: Given = {},
  population?: ReadonlyMap<string, number>,
): Promise<ParsedEdition> {
  const bytes = typeof file === 'string' ? createReadStream(join(SHARED_DATA, file)) : Buffer.isBuffer(file) ? Readable.from([file]) : file;
  return readFile(typeof source === 'string' ? description(source) : source, bytes, contextOf(given, population));
}

/** Reads sheets as if they had come out of a workbook. */
export async function readSheetsAs(
  name: string,
  sheets: ReadonlyMap<string, readonly (readonly unknown[])[]>,
  given: Given = {},
): Promise<ParsedEdition> {
  const source = description(name);
  const reader = new SourceReader(source, contextOf(given), sheets);
  for await (const row of sourceRows(source, { format: 'xlsx', sheets: sheets as never })) reader.read(row);
  return reader.end();
}

/** Returns the problems for which a file is rejected, and fails if it is accepted. */
export async function refusalOf(reading: Promise<ParsedEdition>): Promise<readonly ImportProblem[]> {
  try {
    await reading;
  } catch (error) {
    if (error instanceof RefusedImport) return error.problems;
    throw error;
  }
  throw new Error('the file was taken');
}
