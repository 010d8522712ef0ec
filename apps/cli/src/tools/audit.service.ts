import { parseArgs } from 'node:util';
import { auditKeyFile } from '#local/runtime/audit-keys.mjs';
import { DATABASES, SERVICES } from '#local/runtime/services.mjs';
import { findInstallation } from '../installation.js';
import type { Installation } from '../installation.js';
import { runProgram } from '../run-program.js';
import { withServers } from '../servers.js';

const AUDIT_PROGRAM = 'dist/libs/audit/src/verify/audit.command.js';
const INCOMPLETE = 2;

async function ownKeys({ layout, settings }: Installation, service: string): Promise<string[]> {
  const { AuditLogConfig, encodeVerifierKey, readLogKeys } = await import('@safeguard/audit');
  const origin = settings['AUDIT_ORIGIN'] || new AuditLogConfig().AUDIT_ORIGIN;
  return readLogKeys(auditKeyFile(layout.secrets, service), `${origin}/${service}`).verifiers.map(
    (key) => `--key=${encodeVerifierKey(key)}`,
  );
}

function auditLocally(services: readonly string[], args: readonly string[], needsKeys: boolean): Promise<number> {
  const installation = findInstallation();
  if (needsKeys) console.error('Using the installation’s own keys. For an independent check, add --service, --key and --kept.');
  return withServers(installation, async (servers) => {
    const statuses: number[] = [];
    for (const service of services) {
      if (services.length > 1) console.log(`\n${service}`);
      const url = new URL(await servers.roleUrl(DATABASES.find((each) => each.service === service)?.roles[0] ?? ''));
      // The password goes in the environment, because every user of the machine can read a command line.
      const env = { PGPASSWORD: decodeURIComponent(url.password) };
      url.password = '';
      const keys = needsKeys ? await ownKeys(installation, service) : [];
      statuses.push(await runProgram(AUDIT_PROGRAM, [...args, '--database', url.href, ...keys], env));
    }
    return statuses.includes(1) ? 1 : Math.max(...statuses);
  });
}

/** Runs the audit tool. Reads the local installation's logs if the arguments name no log. */
export async function audit(args: readonly string[]): Promise<number> {
  const { values, tokens } = parseArgs({ args: [...args], strict: false, tokens: true, options: { service: { type: 'string' } } });
  const [command = ''] = args;
  if (!['verify', 'checkpoint', 'export'].includes(command) || ['url', 'database', 'folder'].some((name) => name in values))
    return runProgram(AUDIT_PROGRAM, args);
  const own = tokens.flatMap((token) =>
    token.kind === 'option' && token.name === 'service' ? [token.index, token.index + (token.inlineValue === true ? 0 : 1)] : [],
  );
  const rest = args.filter((_, index) => !own.includes(index));
  // Only `verify` without arguments covers all services, because keys and checkpoints belong to a single log.
  const isForAll = command === 'verify' && args.length === 1;
  const services = isForAll ? SERVICES : [String(values.service ?? 'intake')];
  try {
    if (services.some((service) => !SERVICES.includes(service))) throw new Error(`--service must be one of ${SERVICES.join(', ')}.`);
    return await auditLocally(services, rest, command === 'verify' && !('key' in values));
  } catch (error) {
    // Avoid exit status 1, which would mean that a log was tampered with.
    process.exitCode = INCOMPLETE;
    throw error;
  }
}
