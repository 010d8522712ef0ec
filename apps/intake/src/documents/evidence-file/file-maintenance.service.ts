import { readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { SYSTEM } from '@safeguard/persistence';
import type { Transactions, Tx } from '@safeguard/persistence';
import type { Clock } from '@safeguard/platform';
import { abandonedFiles, deleteAbandoned, erasedFiles, noteErased } from './evidence-file.queries.js';
import type { FileStore } from './file-store.js';

/** Longer than any request lives. */
const ABANDONED_MS = HOUR_MS;
/** Few at a time: a bucket may be slow, and the rows stay locked meanwhile. */
const BATCH = 20;

/** Removes files that nobody can use: left behind by a crash or an upload that broke off, or erased with the keys of their cases. */
@Injectable()
export class FileMaintenance {
  constructor(
    private readonly folder: string | undefined,
    private readonly store: FileStore,
    /** Of the role that crosses organisations and has no way in from HTTP. */
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  removeAbandoned(): Promise<number> {
    return this.remove((tx) => abandonedFiles(tx, this.longAgo(), BATCH), deleteAbandoned);
  }

  removeErased(): Promise<number> {
    return this.remove((tx) => erasedFiles(tx, BATCH), noteErased);
  }

  /** The bytes first: a row without bytes is found again, bytes without a row are not. */
  private remove(find: (tx: Tx) => Promise<string[]>, note: (tx: Tx, fileIds: readonly string[]) => Promise<void>): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const fileIds = await find(tx);
      for (const fileId of fileIds) await this.store.remove(fileId);
      if (fileIds.length > 0) await note(tx, fileIds);
      return fileIds.length;
    });
  }

  /** Files that were being written when their process died. */
  async sweepIncoming(): Promise<number> {
    if (this.folder === undefined) return 0;
    const path = join(this.folder, 'incoming');
    const names = await readdir(path).catch(() => []);
    let removed = 0;
    for (const name of names) {
      const found = await stat(join(path, name)).catch(() => undefined);
      if (found === undefined || found.mtime > this.longAgo()) continue;
      await rm(join(path, name), { force: true });
      removed += 1;
    }
    return removed;
  }

  private longAgo(): Date {
    return new Date(this.clock.now().getTime() - ABANDONED_MS);
  }
}
