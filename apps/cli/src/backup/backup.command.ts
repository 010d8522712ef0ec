import { InvalidArgumentError } from 'commander';
import type { Command } from 'commander';
import { findInstallation, locateInstallation } from '../installation.js';
import type { BackupOptions } from './backup.service.js';
import type { RestoreOptions } from './restore.service.js';

const KEEP_KEYS_DAYS = 7;

function days(value: string): number {
  if (!/^[1-9]\d{0,3}$/.test(value)) throw new InvalidArgumentError('Give a whole number of days, such as 7.');
  return Number(value);
}

export function addBackupCommands(program: Command): void {
  program
    .command('backup')
    .description('write an encrypted data archive and a key archive, and verify them')
    .argument('<folder>', 'the archives go into its subfolders "data" and "keys"')
    .option('--keys-to <folder>', 'write the key archive here instead')
    .option('--keep-keys <days>', 'delete key archives that are older', days, KEEP_KEYS_DAYS)
    .option('--backup-key <file>', 'the age identity that encrypts the archives (default: secrets/backup.key, created if missing)')
    .action(async (folder: string, options: BackupOptions) => {
      const { backUp } = await import('./backup.service.js');
      await backUp(findInstallation(), folder, options, console.log);
    });
  program
    .command('restore')
    .description('restore a backup into an empty data folder')
    .argument('<data-archive>')
    .option('--keys-from <path>', 'a key archive, or a folder whose newest is used (default: "keys" beside the data archive\'s folder)')
    .option('--backup-key <file>', 'the age identity that encrypted the archives (default: secrets/backup.key)')
    .option('--accept-older-keys', 'restore although the key archive is older than the data')
    .option('--check', 'only verify the archives')
    .action(async (dataArchive: string, options: RestoreOptions) => {
      const { restore } = await import('./restore.service.js');
      await restore(locateInstallation(), dataArchive, options, console.log);
    });
}
