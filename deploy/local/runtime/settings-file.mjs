/** The settings file of an installation: `NAME=value` lines, as Node's `--env-file` reads them. */
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';

export function readSettingsFile({ settingsFile }) {
  if (!existsSync(settingsFile)) return {};
  const bytes = readFileSync(settingsFile);
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)] ?? 'utf-8';
  return parseEnv(new TextDecoder(encoding).decode(bytes).replaceAll('\r\n', '\n'));
}

/** The file's settings, overridden by the environment. An empty variable does not override. */
export function settingsOf(layout, env = process.env) {
  const fromFile = Object.entries(readSettingsFile(layout)).filter(([name]) => !env[name]);
  const settings = { ...env, ...Object.fromEntries(fromFile) };
  // The services run in another working directory.
  for (const name of ['NODE_EXTRA_CA_CERTS', 'INTAKE_CONTACTS_FILE', 'INTAKE_REFERRAL_FOLDER'])
    if (settings[name]) settings[name] = resolve(env[name] ? '.' : layout.root, settings[name]);
  return settings;
}
