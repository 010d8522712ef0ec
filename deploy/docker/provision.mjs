/** The init job of the compose file: keys, then roles, databases, tables, exchanges, queues. */
import { checkPersonKey, provision } from '../local/provision.mjs';
import { prepareKeys } from './keys.mjs';

try {
  await checkPersonKey(process.env); // first: keys made in the place of lost ones would pass for them at the next start
  prepareKeys(process.env);
  await provision(process.env);
  process.exit(0);
} catch (error) {
  console.error(`Provisioning failed: ${error.message}`);
  process.exit(1);
}
