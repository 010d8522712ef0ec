import type { Command } from 'commander';
import { runProgram } from '../run-program.js';

/** Both commands run plain Node scripts, because a clone used with Docker Compose has no build. */
export function addDemoCommands(program: Command): void {
  program
    .command('demo')
    .description('take invented cases through the running demonstration')
    .action(async () => {
      process.exitCode = await runProgram('deploy/local/demo.mjs', []);
    });
  program
    .command('token')
    .description('print a bearer token for the running demonstration')
    .argument('[user]', 'a demonstration user or system', 'olga.officer')
    .argument('[scopes...]', 'the scopes of a system')
    .action(async (user: string, scopes: string[]) => {
      process.exitCode = await runProgram('deploy/local/token.mjs', [user, ...scopes]);
    });
}
