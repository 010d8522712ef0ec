/** The init job of the compose file: keys, then roles, databases, tables, exchanges, queues. */
import { provision } from '../local/provision.mjs';
import { prepareKeys } from './keys.mjs';

try {
  prepareKeys(process.env);
  await provision(process.env);
  process.exit(0);
} catch (error) {
  console.error(`Provisioning failed: ${error.message}`);
  process.exit(1);
}
