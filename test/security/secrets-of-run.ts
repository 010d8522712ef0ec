import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Returns a key as it is stored, and in hex, as programs print bytes. */
const keyEncodings = (text: string): string[] => [text, Buffer.from(text, 'base64').toString('hex')];

/** Extracts the secrets from a password list, a JSON or PEM key, or a line of base64. */
function secretsIn(name: string, text: string): string[] {
  if (name === 'passwords.json') {
    // This entry holds only setting names, which may appear in any log.
    const { 'started-with': _names, ...passwords } = JSON.parse(text) as Record<string, string>;
    return Object.values(passwords);
  }
  if (name.endsWith('.json')) return [(JSON.parse(text) as { d: string }).d];
  const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('-----'));
  return lines.flatMap((line) => keyEncodings(line.trim()));
}

/** The only places where the system's secrets may be found. */
export const SECRET_LOCATIONS = ['secrets', 'rabbitmq/rabbitmq.conf', 'rabbitmq/.erlang.cookie'];

/** Returns every secret of a system started by `npm start`: database and broker passwords, keys and the broker's cookie. */
export function secretsOfRun(folder: string): string[] {
  const files = readdirSync(join(folder, 'secrets')).map((name) => [name, readFileSync(join(folder, 'secrets', name), 'utf8')] as const);
  const cookie = readFileSync(join(folder, 'rabbitmq/.erlang.cookie'), 'utf8');
  return [...new Set([...files.flatMap(([name, text]) => secretsIn(name, text)), cookie])];
}
