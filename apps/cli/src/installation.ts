import { existsSync } from 'node:fs';
import { dataLayout, readPasswords } from '#local/runtime/data-folder.mjs';
import type { Environment, Layout } from '#local/runtime/data-folder.mjs';
import { settingsOf } from '#local/runtime/settings-file.mjs';

export interface Installation {
  readonly layout: Layout;
  /** The settings file, overridden by the environment. */
  readonly settings: Environment;
}

/** The installation that this command belongs to. Its data folder may not exist yet. */
export function locateInstallation(env: Environment = process.env): Installation {
  const layout = dataLayout(env);
  return { layout, settings: settingsOf(layout, env) };
}

export const isInstalled = ({ layout }: Installation): boolean => existsSync(layout.passwordsFile);

/** Returns the installation that this command belongs to, or throws if nothing is installed. */
export function findInstallation(env: Environment = process.env): Installation {
  const installation = locateInstallation(env);
  if (isInstalled(installation)) return installation;
  throw new Error(
    `There is no installation in ${installation.layout.root}. ` +
      'Run this as its owner, set SAFEGUARD_DATA to its data folder, or create one with "return-safeguard init".',
  );
}

/** The password of a database role, or of the bundled `postgres` or `broker`. */
export function passwordOf({ layout }: Installation, name: string): string {
  const password = readPasswords(layout)[name];
  if (password === undefined) throw new Error(`${layout.passwordsFile} has no password for ${name}. Restore it from your backup.`);
  return password;
}
