import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

let file: string | undefined;

/** Returns a key file for signing audit logs, created once per process. */
export function testAuditKeyFile(): string {
  if (file === undefined) {
    file = join(mkdtempSync(join(tmpdir(), 'audit-')), 'audit.key');
    writeFileSync(file, generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
  }
  return file;
}
