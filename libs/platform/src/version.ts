import { existsSync, readFileSync } from 'node:fs';

/** Returns the version from the nearest package.json that has one. Sources and build lie at different depths below it. */
function versionAbove(folder: URL): string {
  const file = new URL('package.json', folder);
  const { version } = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as { readonly version?: string }) : {};
  const parent = new URL('..', folder);
  return version ?? (parent.href === folder.href ? 'unknown' : versionAbove(parent));
}

export const VERSION = versionAbove(new URL('.', import.meta.url));
