/** `npm start`: the same as `return-safeguard start`, but it also works in a new clone, where nothing is installed yet. */
import './build/check-node.mjs';
import { start } from './runtime/launcher.mjs';
import { say } from './runtime/progress.mjs';

const HELP = `npm start [-- options]
  --reset   delete all data first (asks)      --yes  do not ask      --help  this text
Environment: SAFEGUARD_DATA, SAFEGUARD_DEMO_CASES, DATABASE_URL, AMQP_URL, OIDC_ISSUERS, LOG_LEVEL; docs/operations/install.md explains them.`;

const args = process.argv.slice(2);
const unknown = args.find((arg) => !['--reset', '--yes', '--help'].includes(arg));
if (unknown || args.includes('--help')) {
  say(unknown ? `Unknown option ${unknown}\n${HELP}` : HELP);
  process.exit(unknown ? 2 : 0);
}
await start({ reset: args.includes('--reset'), yes: args.includes('--yes') });
