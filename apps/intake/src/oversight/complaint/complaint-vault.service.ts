import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Problem } from '@safeguard/platform';
import { newOwnKey } from '../../vault/identity-vault/case-keys.js';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import { KeyStore } from '../../vault/key-store/key-store.service.js';
import { codeFrom, digitsIn } from './codes.js';
import type { EntryContent } from './complaint-kinds.js';

/**
 * Encrypts each complaint with its own key, so a case key cannot decrypt a complaint and erasing a case does not erase it. Codes are stored
 * as keyed digests.
 */
@Injectable()
export class ComplaintVault {
  constructor(
    private readonly keys: KeyStore,
    private readonly vault: IdentityVault,
  ) {}

  newCode(): string {
    return codeFrom(randomBytes(32).toString('hex'));
  }

  /** Returns the keyed digest of a card or receipt code. */
  digestOf(code: string): string {
    return this.vault.keyedDigests('page-codes')(digitsIn(code));
  }

  /** Creates the complaint's key if it has none. Call it before the transaction: it may wait for a key service. */
  async encrypt(complaintId: string, entryId: string, content: EntryContent): Promise<Buffer> {
    await this.keys.save([{ id: complaintId, bytes: newOwnKey() }]);
    const key = (await this.keys.open([complaintId])).get(complaintId);
    if (key === undefined) throw new Problem('identity-unreadable', 503, 'The key of this complaint was destroyed a moment ago.');
    return this.vault.encryptRow(key, `complaint:${entryId}`, content);
  }

  /** Returns a function that decrypts one entry, or gives undefined if its key is lost. */
  async decryptorFor(complaintId: string): Promise<(entryId: string, sealed: Buffer) => EntryContent | undefined> {
    const key = (await this.keys.open([complaintId])).get(complaintId);
    return (entryId, sealed) => key && unlessLost(() => this.vault.decryptRow(key, `complaint:${entryId}`, sealed) as EntryContent);
  }

  destroy(complaintIds: readonly string[]): Promise<void> {
    return this.vault.destroyKeys(complaintIds);
  }
}
