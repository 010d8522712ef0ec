import { recordAudit, SYSTEM } from '@safeguard/persistence';
import type { Transactions, Tx } from '@safeguard/persistence';
import type { Clock } from '@safeguard/platform';
import { leafHash, rootOfRow } from '../merkle/hash.js';
import { includes } from '../merkle/proof.js';
import { TILE_WIDTH } from '../merkle/tile.js';
import { inclusionProof } from '../merkle/tree-reader.js';
import { expiryNoteText } from '../note/expiry-note.js';
import { signText, writeNote } from '../note/note.js';
import { deleteExpiredEntries, oldestExpiredTile, readParts, tryLockLog } from './audit-log.queries.js';
import { entryBytes } from './entry-bytes.js';
import { keptSince } from './entry-retention.js';
import type { LogKeys } from './log-keys.js';
import { signedHead } from './sequencer.service.js';

const TILE_HEIGHT = 8;

/**
 * Deletes entries older than ten years, one full tile at a time. Their hashes stay, so proofs for the other entries still work (C2SP
 * tlog-tiles, Pruning).
 */
export class EntryRetention {
  constructor(
    private readonly transactions: Transactions,
    private readonly keys: LogKeys,
    private readonly clock: Clock,
  ) {}

  /**
   * Deletes the oldest expired tile and returns the number of entries. A signed note in the log distinguishes this from tampering. Entries
   * that do not match the tree are kept, so that backdating an entry cannot get it deleted.
   */
  async deleteOldestTile(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      if (!(await tryLockLog(tx))) return 0;
      const now = this.clock.now();
      const { first, entries } = await oldestExpiredTile(tx, keptSince(now));
      if (entries.length < TILE_WIDTH) return 0;
      await this.requireInTree(tx, first, entries.map(entryBytes));
      const below = first + TILE_WIDTH;
      const newest = new Date(Math.max(...entries.map(({ recordedAt }) => Date.parse(recordedAt))));
      await deleteExpiredEntries(tx, below);
      const text = expiryNoteText({ origin: this.keys.origin, below, newest });
      const note = writeNote(text, [signText(text, this.keys.verifiers[0], this.keys.signing)]);
      await recordAudit(tx, { action: 'audit.end', caller: SYSTEM, subject: 'audit-log', detail: { note } }, now);
      return entries.length;
    });
  }

  /** Verifies the first entry with siblings computed from the other entries, which proves the whole tile. */
  private async requireInTree(tx: Tx, first: number, entries: readonly Buffer[]): Promise<void> {
    const head = await signedHead(tx, this.keys);
    const hashes = entries.map(leafHash);
    const siblings = Array.from({ length: TILE_HEIGHT }, (_, height) =>
      rootOfRow(Buffer.concat(hashes.slice(2 ** height, 2 ** (height + 1)))),
    );
    const above = head && (await inclusionProof(first, head.size, (parts) => readParts(tx, parts))).slice(TILE_HEIGHT);
    if (!head || !above || !includes(head.root, head.size, first, entries[0] as Buffer, [...siblings, ...above]))
      throw new Error('the oldest entries of the audit log are not those it was signed over: they do not end');
  }
}
