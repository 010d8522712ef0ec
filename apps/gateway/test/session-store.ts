import { testAuditKeyFile, testDatabase } from '@safeguard/testing';
import { randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestDatabase } from '@safeguard/testing';
import { SCHEMA } from '../src/database/index.js';

export interface SessionStore {
  readonly database: TestDatabase;
  readonly folder: string;
  /** The settings that a gateway needs to store sessions. */
  readonly environment: Record<'DATABASE_URL' | 'AUDIT_KEY_FILE' | 'GATEWAY_SESSION_KEY_FILE' | 'GATEWAY_PUBLIC_URL', string>;
  remove(): Promise<void>;
}

/** Creates a session database and key for one test file. */
export async function sessionStore(publicUrl = 'http://127.0.0.1:8080'): Promise<SessionStore> {
  const database = await testDatabase('gateway', SCHEMA);
  const folder = await mkdtemp(join(tmpdir(), 'safeguard-gateway-'));
  const keyFile = join(folder, 'session.key');
  await writeFile(keyFile, `${randomBytes(32).toString('base64')}\n`, { mode: 0o600 });
  return {
    database,
    folder,
    environment: {
      DATABASE_URL: database.url('gateway_app'),
      AUDIT_KEY_FILE: testAuditKeyFile(),
      GATEWAY_SESSION_KEY_FILE: keyFile,
      GATEWAY_PUBLIC_URL: publicUrl,
    },
    remove: async () => {
      await database.drop();
      await rm(folder, { recursive: true });
    },
  };
}
