import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { REPOSITORY } from '#local/install.mjs';
import { addBackupCommands } from './backup/backup.command.js';
import { addResendCommand } from './broker/resend.command.js';
import { addDemoCommands } from './demonstration/demo.command.js';
import { addDoctorCommand } from './doctor/doctor.command.js';
import { addInitCommands } from './init/init.command.js';
import { locateInstallation } from './installation.js';
import { runProgram } from './run-program.js';
import { addStartCommand } from './start/start.command.js';
import { addSyncCommand } from './sync/sync.command.js';
import { addToolCommands } from './tools/tools.command.js';
import { addTranslationCommands } from './translations/translations.command.js';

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

addInitCommands(program);
addStartCommand(program);
addDoctorCommand(program);
addDemoCommands(program);
addBackupCommands(program);
addResendCommand(program);
addSyncCommand(program);
addToolCommands(program);
addTranslationCommands(program);

/**
 * Runs the command, in a new process if the settings file sets NODE_EXTRA_CA_CERTS, which Node reads only at startup. `start` passes the
 * value to its own child processes.
 */
async function run(args: readonly string[]): Promise<void> {
  const { NODE_EXTRA_CA_CERTS } = locateInstallation().settings;
  if (NODE_EXTRA_CA_CERTS && !process.env['NODE_EXTRA_CA_CERTS'] && args[0] !== 'start')
    process.exitCode = await runProgram('deploy/local/return-safeguard.mjs', args, { NODE_EXTRA_CA_CERTS });
  else await program.parseAsync(args, { from: 'user' });
}

try {
  await run(process.argv.slice(2));
} catch (error) {
  console.error(process.env['LOG_LEVEL'] === 'debug' || !(error instanceof Error) ? error : error.message);
  process.exitCode ??= 1;
}
