/**
 * Reads hostile streams, one after another, in a process of its own, from the build: `node read-in-child.mjs <name>=<megabytes> ...`. Prints
 * a line for each: what came of it, and the most memory that was needed so far. The files are made as they are read; none is ever whole in
 * memory here. A workbook is a file: `workbook=<path>`.
 */
import { createReadStream, readFileSync } from 'node:fs';
import { createGzip } from 'node:zlib';
import { Readable } from 'node:stream';

const dist = new URL('../../../dist/apps/country-risk/src/', import.meta.url);
const load = (path) => import(new URL(path, dist).href);
const { loadSources } = await load('country-data/indicator/source/load-sources.js');
const { readFile } = await load('country-data/indicator/source/read-file.loader.js');
const { regionNames } = await load('country-data/indicator/source/region-names.loader.js');
const { loadRulebook } = await load('rulebook/load-rulebook.js');

let bytes = 0;
const TABLE = 'country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source\n';

function* repeated(text, first = '') {
  const chunk = Buffer.from(text.repeat(Math.max(1, Math.floor(65_536 / text.length))));
  if (first !== '') yield Buffer.from(first);
  for (let sent = 0; sent < bytes; sent += chunk.length) yield chunk;
}

function* closed(text, first, last) {
  yield* repeated(text, first);
  yield Buffer.from(last);
}

function* events() {
  yield Buffer.from('id,year,country,country_id,adm_1,where_prec,best\n');
  for (let sent = 0, id = 0; sent < bytes;) {
    let lines = '';
    for (let index = 0; index < 1_000; index += 1, id += 1)
      lines += `${String(id)},${String(1990 + (id % 30))},Myanmar,775,Shan State,2,1\n`;
    yield Buffer.from(lines);
    sent += lines.length;
  }
}

const GIVEN = { edition: 'invented' };
const STREAMS = {
  workbook: ['wgi', GIVEN, (path) => createReadStream(path)],
  'commas in one line': ['analyst-table', {}, () => Readable.from(repeated(','))],
  'commas in lines below a header': ['analyst-table', {}, () => Readable.from(repeated(`${','.repeat(9)}\n`, TABLE))],
  'commas in wide lines without a header': ['wgi', GIVEN, () => Readable.from(repeated(`${','.repeat(4_000)}\n`))],
  'one cell without end': ['analyst-table', {}, () => Readable.from(repeated('x', `${TABLE}"`))],
  'lines in one quoted cell': ['analyst-table', {}, () => Readable.from(repeated('x\n', `${TABLE}"`))],
  'blank lines': ['analyst-table', {}, () => Readable.from(repeated('\n'))],
  'events without end': ['ucdp-events', GIVEN, () => Readable.from(events())],
  'a gzip of blanks': ['wgi', GIVEN, () => Readable.from(repeated(' ')).pipe(createGzip())],
  'a gzip of lines of commas': ['analyst-table', {}, () => Readable.from(repeated(`${','.repeat(9)}\n`, TABLE)).pipe(createGzip())],
  'a list of lists': ['reliefweb', { ...GIVEN, asOf: '2026-10-01' }, () => Readable.from(closed('[],', '{"data":[', '[]]}'))],
  'tags without text': [
    'gdacs',
    { ...GIVEN, asOf: '2026-10-01' },
    () => Readable.from(closed('<item/>', '<rss><channel>', '</channel></rss>')),
  ],
};

const context = {
  today: '2026-11-25',
  rules: loadRulebook().content.destination,
  ...(({ codes }) => ({ codes }))(loadSources()),
  regions: regionNames(),
  onFile: () => 10_000_000,
};
/** The most memory a process had, as the kernel counts it. Not `maxRSS`, which on Linux begins at what the parent held when it forked. */
const peakKb = () =>
  process.platform === 'linux'
    ? Number(/VmHWM:\s+(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1])
    : process.resourceUsage().maxRSS;
for (const asked of process.argv.slice(2)) {
  const [name, size] = asked.split('=');
  bytes = Number(size) * 1024 * 1024;
  const [source, given, open] = STREAMS[name];
  let result;
  try {
    const read = await readFile(loadSources().byName.get(source), open(size), { ...context, given });
    result = { taken: read.rowsRead };
  } catch (error) {
    result = { refused: error.problems?.[0] ?? { detail: String(error) } };
  }
  const maxRssMb = Math.round(peakKb() / 1024);
  process.stdout.write(`${JSON.stringify({ ...result, maxRssMb })}\n`);
}
process.exit(0);
