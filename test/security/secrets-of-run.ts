import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** What a key is written as, and the key itself as programs print bytes. */
const writtenKey = (text: string): string[] => [text, Buffer.from(text, 'base64').toString('hex')];

/** The secret part of a file: a list of passwords, a key as JSON or PEM, or one line in base64. */
function secretsIn(name: string, text: string): string[] {
  if (name === 'passwords.json') {
    // Names of settings, which any log may say.
    const { 'started-with': _names, ...passwords } = JSON.parse(text) as Record<string, string>;
    return Object.values(passwords);
  }
  if (name.endsWith('.json')) return [(JSON.parse(text) as { d: string }).d];
  const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('-----'));
  return lines.flatMap((line) => writtenKey(line.trim()));
}

/** Where the system keeps its secrets: there, and nowhere else, they may be found. */
export const HOMES_OF_SECRETS = ['secrets', 'rabbitmq/rabbitmq.conf', 'rabbitmq/.erlang.cookie'];

/** Every secret that a system started by `npm start` was given: passwords of databases and broker, keys, the broker's cookie. */
export function secretsOfRun(folder: string): string[] {
  const files = readdirSync(join(folder, 'secrets')).map((name) => [name, readFileSync(join(folder, 'secrets', name), 'utf8')] as const);
  const cookie = readFileSync(join(folder, 'rabbitmq/.erlang.cookie'), 'utf8');
  return [...new Set([...files.flatMap(([name, text]) => secretsIn(name, text)), cookie])];
}
