import { readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { SYSTEM } from '@safeguard/persistence';
import type { Transactions, Tx } from '@safeguard/persistence';
import type { Clock } from '@safeguard/platform';
import { abandonedFiles, deleteAbandoned, erasedFiles, markErased } from './evidence-file.queries.js';
import type { FileStore } from './file-store.js';

/** The age at which an upload counts as abandoned. It is longer than any request can last. */
const ABANDONED_MS = HOUR_MS;
/** Batches are small, because a bucket may be slow and the rows stay locked meanwhile. */
const BATCH = 20;

/** Removes unusable files: leftovers of a crash or an aborted upload, and files whose case keys were erased. */
@Injectable()
export class FileMaintenance {
  constructor(
    private readonly folder: string | undefined,
    private readonly store: FileStore,
    /** Runs as the database role that spans organisations and cannot be reached through HTTP. */
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  removeAbandoned(): Promise<number> {
    return this.remove((tx) => abandonedFiles(tx, this.abandonedBefore(), BATCH), deleteAbandoned);
  }

  removeErased(): Promise<number> {
    return this.remove((tx) => erasedFiles(tx, BATCH), markErased);
  }

  /** Deletes the bytes before updating the row. After a crash, a row without bytes is found again, but bytes without a row are not. */
  private remove(find: (tx: Tx) => Promise<string[]>, note: (tx: Tx, fileIds: readonly string[]) => Promise<void>): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const fileIds = await find(tx);
      for (const fileId of fileIds) await this.store.remove(fileId);
      if (fileIds.length > 0) await note(tx, fileIds);
      return fileIds.length;
    });
  }

  /** Removes files that were still being written when their process died. */
  async sweepIncoming(): Promise<number> {
    if (this.folder === undefined) return 0;
    const path = join(this.folder, 'incoming');
    const names = await readdir(path).catch(() => []);
    let removed = 0;
    for (const name of names) {
      const found = await stat(join(path, name)).catch(() => undefined);
      if (found === undefined || found.mtime > this.abandonedBefore()) continue;
      await rm(join(path, name), { force: true });
      removed += 1;
    }
    return removed;
  }

  private abandonedBefore(): Date {
    return new Date(this.clock.now().getTime() - ABANDONED_MS);
  }
}
