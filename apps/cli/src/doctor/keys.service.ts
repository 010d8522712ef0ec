import { existsSync, readFileSync, statSync } from 'node:fs';
import { readLogKeys } from '@safeguard/audit';
import { KeyFileCipher } from '@safeguard/platform';
import { checkPersonKey } from '#local/provision.mjs';
import { auditKeyFile } from '#local/runtime/audit-keys.mjs';
import { SERVICES } from '#local/runtime/services.mjs';
import { reasonOf } from '../network.js';
import { failed, ok, failuresOrOk, skipped } from './finding.js';
import type { Finding } from './finding.js';
import type { Check } from './check.service.js';

const RESTORE = 'Restore the file from your keys archive. A new key would not open the stored data.';
const TIMEOUT_MS = 10_000;

function readEncryptionKeys(file: string): void {
  new KeyFileCipher({ file, variable: file, context: 'doctor' }).onModuleInit();
}

function problemsOf(file: string, read: (file: string) => unknown): Finding[] {
  if (!existsSync(file)) return [failed(`${file} is missing.`, RESTORE)];
  try {
    read(file);
  } catch {
    return [failed(`${file} is unreadable or damaged.`, RESTORE)];
  }
  return (statSync(file).mode & 0o077) === 0 ? [] : [failed(`Other users have access to ${file}.`, `Run: chmod 600 ${file}`)];
}

export const checkKeyFiles: Check = ({ layout }) => {
  const { personKeyFile, issuerKeyFile, sessionKeyFile, clientSecretFile, passwordsFile, settingsFile } = layout;
  const failures = [
    ...[personKeyFile, issuerKeyFile, sessionKeyFile].flatMap((file) => problemsOf(file, readEncryptionKeys)),
    ...SERVICES.flatMap((service) => problemsOf(auditKeyFile(layout.secrets, service), (file) => readLogKeys(file, service))),
    ...[clientSecretFile, passwordsFile, ...[settingsFile].filter(existsSync)].flatMap((file) => problemsOf(file, readFileSync)),
  ];
  return failuresOrOk(failures, 'All key files are valid, and private to their owner.');
};

export const checkWrappingKey: Check = async ({ layout, settings, servers }) => {
  const { INTAKE_TRANSIT_URL: url, INTAKE_TRANSIT_KEY: key, INTAKE_TRANSIT_TOKEN_FILE: tokenFile } = settings;
  if (settings['INTAKE_PERSON_KEYS']) return [skipped('The wrapping key is in INTAKE_PERSON_KEYS. Intake checks it when it starts.')];
  if (!url) {
    await checkPersonKey({ DATABASE_URL: await servers.databaseUrl(), INTAKE_PERSON_KEY_FILE: layout.personKeyFile });
    return [ok('The wrapping key belongs to the key store.')];
  }
  const fix =
    'Check INTAKE_TRANSIT_URL, INTAKE_TRANSIT_KEY and INTAKE_TRANSIT_TOKEN_FILE, and the token’s policy (docs/operations/keys.md).';
  if (!key || !tokenFile) return [failed('The transit settings are incomplete.', fix)];
  try {
    const { status } = await fetch(`${url.replace(/\/$/, '')}/keys/${key}`, {
      headers: { 'x-vault-token': readFileSync(tokenFile, 'utf8').trim(), 'x-vault-request': 'true' },
      signal: AbortSignal.timeout(TIMEOUT_MS),
      redirect: 'error',
    });
    return [status === 200 ? ok(`The transit engine has the key ${key}.`) : failed(`The transit engine answers ${String(status)}.`, fix)];
  } catch (error) {
    return [failed(`The transit engine cannot be reached: ${reasonOf(error)}.`, fix)];
  }
};
