import { join } from 'node:path';
import { REPOSITORY } from '#local/install.mjs';
import { ProgramFailed, runToEnd } from '#local/runtime/processes.mjs';
import type { Installation } from '../installation.js';
import type { Servers } from '../servers.js';

const PROGRAM = 'dist/apps/issuer/src/account/invitation/operator-link.command.js';

/** A one-time link that creates an operator's account. */
export async function createOperatorLink({ layout, settings }: Installation, servers: Servers): Promise<string> {
  if (!settings['ISSUER_STAFF'] || !settings['ISSUER_URL'])
    throw new Error(`Staff do not use the built-in sign-in here. To allow it, set ISSUER_URL and ISSUER_STAFF in ${layout.settingsFile}.`);
  const env = { ...settings, DATABASE_URL: await servers.roleUrl('issuer_app'), ISSUER_KEY_FILE: layout.issuerKeyFile };
  const output = await runToEnd(process.execPath, [join(REPOSITORY, PROGRAM)], { env }).catch((error: unknown) => {
    throw error instanceof ProgramFailed ? new Error(`No link was created. ${error.output}`) : error;
  });
  const [link] = /^\S+\/invitation\/\S+$/m.exec(output) ?? [];
  if (link === undefined) throw new Error(`No link was created. ${output}`);
  return link;
}
