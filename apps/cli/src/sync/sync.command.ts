import { Option } from 'commander';
import type { Command } from 'commander';
import type { SyncOptions } from './sync.service.js';

const required = (flags: string, description: string, variable: string): Option =>
  new Option(flags, description).env(variable).makeOptionMandatory();

export function addSyncCommand(program: Command): void {
  program
    .command('sync')
    .description('update cases from an export of your own register')
    .argument('<file>', 'CSV, XLSX or JSON Lines, with a file number in every row')
    .addOption(required('--url <address>', 'the installation’s public address', 'SAFEGUARD_URL'))
    .addOption(required('--source <name>', 'the source system, as named at the first import', 'SAFEGUARD_SOURCE'))
    .option('--new-source', 'accept a source that has never been used and has no saved mapping')
    .option('--mapping <name>', 'a saved mapping; by default the one saved for the source')
    .option('--encoding <name>', 'the encoding of a file that is not UTF-8, such as windows-1252; it is kept for the source')
    .option('--issuer <address>', 'the identity provider of the machine account')
    .option('--client-id <id>', 'the machine account; without it, the token in SAFEGUARD_TOKEN is used')
    .addOption(new Option('--key-file <file>', 'its private key as PEM, P-256 or RSA').conflicts('secretFile'))
    .option('--secret-file <file>', 'or its client secret')
    .option('--scope <scope>', 'the scope to ask for', 'returns')
    .option('--dry-run', 'print the summary and change nothing')
    .addHelpText('after', '\nExit codes: 0 applied, 1 failed, 2 applied, but rows were refused or a column of dangers is gone.')
    .action(async (file: string, options: SyncOptions) => {
      const { sync } = await import('./sync.service.js');
      process.exitCode = await sync(file, options, process.env['SAFEGUARD_TOKEN']);
    });
}
