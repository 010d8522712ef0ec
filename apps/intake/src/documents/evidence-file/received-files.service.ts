import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { Injectable, Logger } from '@nestjs/common';
import type { Act } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, isOutOfDiskSpace, newId, Problem } from '@safeguard/platform';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { isUnfiled } from './evidence-file.queries.js';
import { loadFile, refusedFile } from './file-content.loader.js';
import type { FileKind } from './file-kind.js';
import { FileDamaged, newFileKey, decryptFile } from './file-encryption.js';
import { FileStore } from './file-store.js';
import { fullDiskAlert } from './full-disk-alert.js';
import { StoredFile } from './stored-file.entity.js';
import { VirusScanner } from './virus-scanner.client.js';

/** A fully received file, encrypted with its own key. It has no owner until `EvidenceFileService` files it. */
export interface ReceivedFile {
  readonly fileId: string;
  readonly key: Buffer;
  readonly kind: FileKind;
  readonly bytes: number;
  /** A keyed digest of the content. It is equal for equal files and reveals nothing else. */
  readonly mark: string;
  readonly state: 'clean' | 'not-scanned';
}

/** How the audit log names a refused upload. */
interface Attempt {
  readonly action: Act;
  readonly subject: string;
}

type EncryptedFile = Pick<ReceivedFile, 'fileId' | 'key'>;

/**
 * Receives uploads. A row is written before the first byte is stored. Crash leftovers are found through that row, or by their age in the
 * folder, and are removed.
 */
@Injectable()
export class ReceivedFiles {
  private readonly logger = new Logger(ReceivedFiles.name);

  constructor(
    /** Undefined if no folder is configured. */
    private readonly folder: string | undefined,
    private readonly store: FileStore,
    private readonly scanner: VirusScanner,
    private readonly transactions: Transactions,
    private readonly vault: IdentityVault,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Throws `file-refused` (422), `too-large` (413), or `scanner-unavailable` or `files-not-configured` (503). Nothing of the file is stored
   * then.
   */
  async receive(
    context: AccessContext,
    subject: string,
    content: AsyncIterable<Uint8Array>,
    action: Act = 'return.evidence',
  ): Promise<ReceivedFile> {
    try {
      return await this.save(context, { action, subject }, content);
    } catch (error) {
      if (isOutOfDiskSpace(error)) await this.transactions.run(context, (tx) => this.outbox.add(tx, [fullDiskAlert(this.clock.now())]));
      throw error;
    }
  }

  private async save(context: AccessContext, attempt: Attempt, content: AsyncIterable<Uint8Array>): Promise<ReceivedFile> {
    const path = await this.incoming();
    const fileId = newId();
    await this.transactions.run(context, (tx) =>
      tx.getRepository(StoredFile).insert({ fileId, receivedBy: context.userId, state: 'receiving', receivedAt: this.clock.now() }),
    );
    try {
      const received = await this.load(context, attempt, fileId, join(path, fileId), content);
      await this.store.save(fileId, join(path, fileId));
      return received;
    } catch (error) {
      await rm(join(path, fileId), { force: true });
      // If removal fails now, maintenance finds the file later through its row.
      await this.discard(context, fileId).catch(() => undefined);
      throw error;
    }
  }

  /**
   * Removes a received file that is not needed. A file that was already filed is kept, because a commit may have succeeded although its
   * response was lost.
   */
  async discard(context: AccessContext, fileId: string): Promise<void> {
    if (!(await this.transactions.run(context, (tx) => isUnfiled(tx, fileId)))) return;
    await this.store.remove(fileId);
    await this.transactions.run(context, (tx) => tx.getRepository(StoredFile).delete({ fileId, state: 'receiving' }));
  }

  /**
   * Restores a lost or damaged file from a `copy` with the same digest. It reuses the file's own key, which other cases may hold too. The
   * same content gives the same ciphertext, so no nonce is reused for different plaintexts.
   */
  async restore(context: AccessContext, stored: EncryptedFile, copy: ReceivedFile, holdKey: (tx: Tx) => Promise<boolean>): Promise<void> {
    if (await this.isIntact(stored)) return;
    const path = join(await this.incoming(), newId());
    try {
      await loadFile(this.decrypt(copy), stored.key, path);
      await this.transactions.run(context, async (tx) => {
        // Locks the key during the restore, because bytes restored after an erasure would never be removed.
        if (!(await holdKey(tx))) return;
        await this.store.save(stored.fileId, path);
        this.logger.warn({ fileId: stored.fileId }, 'a lost or damaged file was restored from an upload');
      });
    } finally {
      await rm(path, { force: true });
    }
  }

  private async isIntact(file: EncryptedFile): Promise<boolean> {
    try {
      await finished(Readable.from(this.decrypt(file)).resume());
      return true;
    } catch (error) {
      if (error instanceof FileDamaged) return false;
      throw error;
    }
  }

  private async *decrypt({ fileId, key }: EncryptedFile): AsyncGenerator<Buffer> {
    const encrypted = await this.store.open(fileId);
    if (encrypted === undefined) throw new FileDamaged('The store does not have the file.');
    yield* decryptFile(key, encrypted);
  }

  private async load(
    context: AccessContext,
    attempt: Attempt,
    fileId: string,
    path: string,
    content: AsyncIterable<Uint8Array>,
  ): Promise<ReceivedFile> {
    const scan = await this.scanner.begin();
    const key = newFileKey();
    try {
      const { kind, bytes, digest } = await loadFile(content, key, path, scan);
      if (scan !== undefined && !(await scan.isClean())) {
        await this.refuse(context, attempt, fileId);
        throw refusedFile('file-infected', 'must pass the virus scan');
      }
      const mark = this.vault.keyedDigests('evidence-files')(digest);
      return { fileId, key, kind, bytes, mark, state: scan === undefined ? 'not-scanned' : 'clean' };
    } finally {
      scan?.abandon();
    }
  }

  /** Logs the attempted upload. The file itself is not stored. */
  private async refuse(context: AccessContext, attempt: Attempt, fileId: string): Promise<void> {
    await this.transactions.run(context, async (tx) => {
      const now = this.clock.now();
      await tx.getRepository(StoredFile).update({ fileId }, { state: 'refused' });
      await recordAudit(tx, { ...attempt, caller: context, detail: { fileId, refused: 'file-infected' } }, now);
    });
  }

  private async incoming(): Promise<string> {
    if (this.folder === undefined) {
      throw new Problem(
        'files-not-configured',
        503,
        'File uploads are not enabled in this installation. Give a document reference instead.',
      );
    }
    const path = join(this.folder, 'incoming');
    await mkdir(path, { recursive: true, mode: 0o700 });
    return path;
  }
}
