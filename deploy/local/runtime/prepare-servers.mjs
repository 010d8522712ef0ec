/** Runs provision.mjs as a separate process, which keeps the database driver and the messaging library out of the supervisor. */
import { join } from 'node:path';
import { REPOSITORY } from '../install.mjs';
import { ProgramFailed, runToEnd } from './processes.mjs';

async function provision(env) {
  const { DATABASE_URL: _database, AMQP_URL: _broker, ...inherited } = process.env;
  try {
    await runToEnd(process.execPath, [join(REPOSITORY, 'deploy/local/provision.mjs')], { cwd: REPOSITORY, env: { ...inherited, ...env } });
  } catch (error) {
    throw error.output ? new ProgramFailed(error.output, error.output) : error;
  }
}

/** Creates the roles and databases, and runs the migrations. */
export const prepareDatabases = (layout, url) =>
  provision({ DATABASE_URL: url, DATABASE_PASSWORDS_FILE: layout.passwordsFile, INTAKE_PERSON_KEY_FILE: layout.personKeyFile });

/** Declares the exchanges and queues. With the `control` of the bundled broker, it also creates the services' `accounts`. */
export const prepareQueues = (url, accounts, control) =>
  provision({ AMQP_URL: url, AMQP_ACCOUNTS: JSON.stringify(accounts), AMQP_CONTROL: JSON.stringify(control) });
