import type { Command } from 'commander';
import { start } from '#local/runtime/launcher.mjs';

export function addStartCommand(program: Command): void {
  program
    .command('start')
    .description('start the installation; without "init", a demonstration')
    .option('--reset', 'delete all data first')
    .option('--yes', 'do not ask before deleting')
    .action(start);
}
