import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DatabaseSource } from './database-source.js';
import type { LogSource } from './log-source.js';
import { TiledSource } from './tiled-source.js';
import type { Fetch } from './tiled-source.js';

export interface SourceAddress {
  readonly database?: string | undefined;
  /** The log's prefix: https://…/api/audit/intake */
  readonly url?: string | undefined;
  readonly folder?: string | undefined;
}

const TIMEOUT_MS = 30_000;

/** Reads from a folder that holds the output of `export`, or any copy of a tiled log. */
const fromFolder =
  (folder: string): Fetch =>
  async (path) => {
    try {
      return await readFile(join(folder, path));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
      throw error;
    }
  };

export const fromHttp =
  (prefix: string, token: string | undefined): Fetch =>
  async (path) => {
    const response = await fetch(`${prefix.replace(/\/$/, '')}/${path}`, {
      headers: token === undefined ? {} : { authorization: `Bearer ${token}` },
      signal: AbortSignal.timeout(TIMEOUT_MS),
      redirect: 'error',
    });
    if (response.status === 404) return undefined;
    if (!response.ok) throw new Error(`${path} was answered with ${String(response.status)}`);
    return Buffer.from(await response.arrayBuffer());
  };

/** Opens the source. Exactly one of the addresses must be given. */
export async function openSource({ database, url, folder }: SourceAddress, token: string | undefined): Promise<LogSource> {
  if ([database, url, folder].filter((each) => each !== undefined).length !== 1) throw new Error('name one of --database, --url, --folder');
  if (database !== undefined) return DatabaseSource.open(database);
  return new TiledSource(url === undefined ? fromFolder(folder as string) : fromHttp(url, token));
}
