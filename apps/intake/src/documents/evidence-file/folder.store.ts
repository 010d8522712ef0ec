import { constants } from 'node:fs';
import { access, mkdir, open, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { syncFolder } from '@safeguard/platform';
import { FileStore } from './file-store.js';

/** Stores files in a local folder, or in one that all replicas share. Subfolders are named after the end of the id, which is random. */
export class FolderStore extends FileStore {
  constructor(private readonly folder: string) {
    super();
  }

  async save(fileId: string, path: string): Promise<void> {
    const to = this.pathOf(fileId);
    await mkdir(dirname(to), { recursive: true, mode: 0o700 });
    await rename(path, to);
    await syncFolder(dirname(to));
  }

  async open(fileId: string): Promise<Readable | undefined> {
    const path = this.pathOf(fileId);
    const isThere = await access(path, constants.R_OK).then(
      () => true,
      () => false,
    );
    return isThere ? (await open(path, 'r')).createReadStream() : undefined;
  }

  async remove(fileId: string): Promise<void> {
    await rm(this.pathOf(fileId), { force: true });
  }

  private pathOf(fileId: string): string {
    if (!/^[0-9a-f-]{36}$/.test(fileId)) throw new Error('no id of a file');
    return join(this.folder, 'kept', fileId.slice(-2), fileId);
  }
}
