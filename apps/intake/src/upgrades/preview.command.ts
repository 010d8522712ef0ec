/** The part of `rulebook impact` that reads intake's database, of this or an earlier release. It changes nothing. */
import 'reflect-metadata';
import { caseNumberOf } from '@safeguard/contracts';
import { loadConfig } from '@safeguard/platform';
import { IsUrl } from 'class-validator';
import pg from 'pg';
import { forcedWithoutContent } from './forced-without-content.queries.js';

class PreviewConfig {
  @IsUrl({ protocols: ['postgres', 'postgresql'], require_tld: false }) readonly INTAKE_WORKER_DATABASE_URL!: string;
}

// With `--json`, the standard output holds only the rulebook's document.
const output = process.argv.includes('--json') ? process.stderr : process.stdout;
const database = new pg.Client(loadConfig(PreviewConfig).INTAKE_WORKER_DATABASE_URL);
try {
  await database.connect();
  const found = await forcedWithoutContent(database);
  const lines = found.map(
    ({ caseRef, authority, travelFrom, kinds }) =>
      `  ${caseNumberOf(caseRef)}  ${caseRef}  ${authority}  travel from ${travelFrom}  ${kinds.join(', ')}`,
  );
  const heading = `Approved forced returns whose risk assessment, safety plan or senior review has no file: ${String(found.length)}`;
  const advice = found.length === 0 ? [] : ['The upgrade suspends these approvals (G-15), unless officers attach the files first.'];
  output.write(`\n${[heading, ...lines, ...advice].join('\n')}\n`);
} catch (error) {
  process.stderr.write(`Intake's database could not be read: ${error instanceof Error ? error.message : 'failed'}\n`);
  process.exitCode = 1;
} finally {
  await database.end();
}
