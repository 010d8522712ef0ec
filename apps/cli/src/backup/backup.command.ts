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

const backupCommand = (parent: Command): Command =>
  parent
    .command('backup')
    .description('write an encrypted data archive and a key archive, and verify them')
    .argument('<folder>', 'the archives go into its subfolders "data" and "keys"')
    .option('--keys-to <folder>', 'write the key archive here instead')
    .option('--keep-keys <days>', 'delete key archives that are older', days, KEEP_KEYS_DAYS)
    .option('--keep-data <days>', 'delete data archives that are older (default: keep all)', days);

const restoreCommand = (parent: Command, target: string, defaultKey: string): Command =>
  parent
    .command('restore')
    .description(`restore a backup into ${target}`)
    .argument('<data-archive>')
    .option('--keys-from <path>', 'a key archive, or a folder whose newest is used (default: "keys" beside the data archive\'s folder)')
    .option('--backup-key <file>', `the age identity that encrypted the archives (default: ${defaultKey})`)
    .option('--accept-older-keys', 'restore although the key archive is older than the data')
    .option('--check', 'only verify the archives');

function addContainerCommands(container: Command): void {
  backupCommand(container)
    .option('--daily', 'keep running, and back up whenever the last backup is a day old')
    .action(async (folder: string, options: BackupOptions & { readonly daily?: boolean }) => {
      const { backUpVolumes, backUpVolumesDaily } = await import('./container.service.js');
      await (options.daily === true ? backUpVolumesDaily : backUpVolumes)(process.env, folder, options, console.log);
    });
  restoreCommand(container, 'empty volumes', 'BACKUP_KEY_FILE').action(async (dataArchive: string, options: RestoreOptions) => {
    const { restoreVolumes } = await import('./container.service.js');
    await restoreVolumes(process.env, dataArchive, options, console.log);
  });
}

export function addBackupCommands(program: Command): void {
  backupCommand(program)
    .option('--backup-key <file>', 'the age identity that encrypts the archives (default: secrets/backup.key, created if missing)')
    .action(async (folder: string, options: BackupOptions) => {
      const { backUp } = await import('./backup.service.js');
      await backUp(findInstallation(), folder, options, console.log);
    });
  restoreCommand(program, 'an empty data folder', 'secrets/backup.key').action(async (dataArchive: string, options: RestoreOptions) => {
    const { restore } = await import('./restore.service.js');
    await restore(locateInstallation(), dataArchive, options, console.log);
  });
  addContainerCommands(program.command('container').description('back up and restore inside a Compose or Kubernetes container'));
}
