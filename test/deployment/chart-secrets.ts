import { execFileSync } from 'node:child_process';

export interface Secret {
  readonly metadata: { readonly name: string };
  readonly data: Readonly<Record<string, string>>;
}

/** Nothing connects to these. */
export const SERVERS = {
  DATABASE_URL: 'postgres://admin:admin-password@db.invalid:5432/postgres?sslmode=verify-full',
  AMQP_URL: 'amqps://safeguard:broker-password@broker.invalid/safeguard',
  AMQP_MANAGEMENT_URL: 'https://broker.invalid:15671',
  NOTIFICATION_SMTP_URL: 'smtps://mail:mail-password@mail.invalid',
};

/** Runs deploy/helm/secrets.mjs for the release `safeguard`. */
export function chartSecrets(args: readonly string[], env: NodeJS.ProcessEnv = SERVERS): Secret[] {
  const printed = execFileSync(process.execPath, ['deploy/helm/secrets.mjs', 'safeguard', ...args], {
    env,
    encoding: 'utf8',
    stdio: 'pipe',
  });
  return (JSON.parse(printed) as { items: Secret[] }).items;
}

export function contentOf(secrets: readonly Secret[], name: string): Record<string, string> {
  const secret = secrets.find(({ metadata }) => metadata.name === name);
  if (secret === undefined) throw new Error(`There is no Secret ${name}.`);
  return Object.fromEntries(Object.entries(secret.data).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]));
}
