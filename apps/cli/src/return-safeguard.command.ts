import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { REPOSITORY } from '#local/install.mjs';
import { addDemoCommands } from './demonstration/demo.command.js';
import { addStartCommand } from './start/start.command.js';
import { addToolCommands } from './tools/tools.command.js';

const { version, description } = JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8')) as Record<
  'version' | 'description',
  string
>;

const program = new Command('return-safeguard')
  .description(description)
  .version(version)
  .enablePositionalOptions()
  .showHelpAfterError('Add --help to see the options.')
  .addHelpText('after', '\nSet SAFEGUARD_DATA to use another data folder.');

addStartCommand(program);
addDemoCommands(program);
addToolCommands(program);

try {
  await program.parseAsync();
} catch (error) {
  console.error(process.env['LOG_LEVEL'] === 'debug' || !(error instanceof Error) ? error : error.message);
  process.exitCode ??= 1;
}
