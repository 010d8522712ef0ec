import { createService, loadConfig } from '@safeguard/platform';
import type { Override } from '@safeguard/platform';
import { randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { claimPort } from '../../../deploy/local/runtime/ports.mjs';
import type { INestApplication } from '@nestjs/common';
import { testAuditKeyFile } from './audit-key.js';
import { testDatabase } from './database.js';
import type { TestDatabase } from './database.js';

export interface LocalIssuer {
  readonly address: string;
  readonly database: TestDatabase;
  readonly app: INestApplication;
  /** Holds its keys. */
  readonly folder: string;
  /** Restarts the issuer with the same address and data. */
  restart(changes?: Readonly<Record<string, string>>): Promise<void>;
  close(): Promise<void>;
}

/**
 * Starts our own issuer with the demonstration's users, for browser sign-in. `settings` override its defaults. Users of the `trusted`
 * issuers may invite others.
 */
export async function testSignInIssuer(
  settings: Readonly<Record<string, string>> = {},
  overrides: readonly Override[] = [],
  trusted: readonly object[] = [],
): Promise<LocalIssuer> {
  // Loaded on demand, because most tests do not sign in.
  const { IssuerConfig } = await import('../../../apps/issuer/src/issuer.config.js');
  const { issuerOptions } = await import('../../../apps/issuer/src/issuer.service-options.js');
  const { SCHEMA } = await import('../../../apps/issuer/src/database/index.js');
  const database = await testDatabase('issuer', SCHEMA);
  const folder = await mkdtemp(join(tmpdir(), 'safeguard-issuer-'));
  await writeFile(join(folder, 'issuer.key'), `${randomBytes(32).toString('base64')}\n`, { mode: 0o600 });
  const port = await claimPort();
  const address = `http://localhost:${String(port)}`;
  const environment = {
    DATABASE_URL: database.url('issuer_app'),
    AUDIT_KEY_FILE: testAuditKeyFile(),
    OIDC_ISSUERS: JSON.stringify([{ issuer: address, audience: 'safeguard' }, ...trusted]),
    ISSUER_URL: address,
    ISSUER_KEY_FILE: join(folder, 'issuer.key'),
    ISSUER_REDIRECT_URIS: 'http://127.0.0.1:8080/auth/callback/demonstration',
    ISSUER_INTAKE_URL: 'http://127.0.0.1:1',
    ISSUER_SMTP_URL: 'smtp://127.0.0.1:1',
    ISSUER_MAIL_FROM: 'issuer@safeguard.invalid',
    ISSUER_TOKEN_SECONDS: '3600',
    ISSUER_ATTEMPTS_PER_MINUTE: '10000',
    ISSUER_DEMONSTRATION: 'true',
    ISSUER_DEMONSTRATION_KEY_FILE: join(folder, 'demo-machine-key.json'),
    ...settings,
  };
  const start = async (changes: Readonly<Record<string, string>> = {}) => {
    const app = await createService(issuerOptions(loadConfig(IssuerConfig, { ...environment, ...changes })), overrides);
    await app.listen(port, '127.0.0.1');
    return app;
  };
  let app = await start();
  return {
    address,
    database,
    get app() {
      return app;
    },
    folder,
    restart: async (changes) => {
      await app.close();
      app = await start(changes);
    },
    close: async () => {
      await app.close();
      await database.drop();
      await rm(folder, { recursive: true });
    },
  };
}
