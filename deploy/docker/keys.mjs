/** The keys that seal personal data, sessions and accounts, and those that sign audit logs, in the volumes of the compose file. */
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { auditKeyFile, auditKeyFiles, LOGS, makeAuditKey, makeAuditKeys } from '../local/runtime/audit-keys.mjs';
import { makeKey, replaceFile } from '../local/runtime/atomic-file.mjs';

/** By which the issuer knows the gateway. */
const CLIENT_SECRET = 'gateway-client.secret';

/** Makes what a new installation lacks, and hands each service its audit key. Throws where only some were restored from a backup. */
export function prepareKeys({ INTAKE_PERSON_KEY_FILE, GATEWAY_SESSION_KEY_FILE, ISSUER_KEY_FILE, AUDIT_KEYS, AUDIT_KEY_COPIES }) {
  const lost = existsSync(INTAKE_PERSON_KEY_FILE) && [...auditKeyFiles(AUDIT_KEYS), ISSUER_KEY_FILE].find((file) => !existsSync(file));
  if (lost) throw new Error(`There is a key of persons, but ${lost} is gone. Restore it from your backup.`);
  makeAuditKeys(AUDIT_KEYS, 0o400);
  makeAuditKey(auditKeyFile(dirname(GATEWAY_SESSION_KEY_FILE), 'gateway'), 0o400);
  const clientSecret = join(dirname(ISSUER_KEY_FILE), CLIENT_SECRET);
  // That of persons last: it says that all others were there.
  for (const file of [clientSecret, GATEWAY_SESSION_KEY_FILE, ISSUER_KEY_FILE, INTAKE_PERSON_KEY_FILE])
    makeKey(file, () => `${randomBytes(32).toString('base64')}\n`, 0o400);
  for (const service of LOGS) handOut(auditKeyFile(AUDIT_KEYS, service), auditKeyFile(join(AUDIT_KEY_COPIES, service), service));
  handOut(clientSecret, join(dirname(GATEWAY_SESSION_KEY_FILE), CLIENT_SECRET));
}

const handOut = (file, copy) => replaceFile(copy, readFileSync(file), 0o400);
