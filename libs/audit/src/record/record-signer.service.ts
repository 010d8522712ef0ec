import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { latestCosigned, latestWitnessedCheckpoint, noteOf } from '../log/audit-log.queries.js';
import { entryBytes } from '../log/entry-bytes.js';
import { KnownHashes } from '../log/known-hashes.js';
import type { LogKeys } from '../log/log-keys.js';
import { inclusionProof } from '../merkle/tree-reader.js';
import { signText, writeNote } from '../note/note.js';
import { writeTlogProof } from '../note/tlog-proof.js';
import { encodeVerifierKey } from '../note/verifier-key.js';
import { manifestText } from './manifest.js';
import type { RecordFiles } from '@safeguard/contracts';
import { entriesOfActions } from './record.queries.js';

export interface ProvenEntry {
  readonly entry: number;
  /** Exactly what the log hashed. */
  readonly bytes: Buffer;
  readonly detail: Readonly<Record<string, unknown>>;
  /** C2SP tlog-proof. */
  readonly proof: string;
}

/** Proves audit entries to users who may not read the log, and signs the accompanying files. */
export class RecordSigner {
  private readonly hashes = new KnownHashes();

  constructor(private readonly keys: LogKeys) {}

  get verifierKey(): string {
    return encodeVerifierKey(this.keys.verifiers[0]);
  }

  /**
   * Returns the entries of these actions, by action id, proven under one checkpoint. A cosigned checkpoint is preferred if it covers them.
   * The caller must have checked the reader's access. Throws `entry-not-logged` (409) if an entry is not yet in the log, which takes about
   * a second.
   */
  prove(tx: Tx, subject: string, actIds: readonly string[]): Promise<ReadonlyMap<string, ProvenEntry>> {
    return asSystem(tx, async () => {
      const rows = await entriesOfActions(tx, subject, actIds);
      const size = Math.max(0, ...rows.map(({ leafIndex }) => (leafIndex === null ? Infinity : Number(leafIndex) + 1)));
      const checkpoint = [await latestCosigned(tx), await latestWitnessedCheckpoint(tx)].find(
        (each) => each !== undefined && each.size >= size,
      );
      if (checkpoint === undefined)
        throw new Problem('entry-not-logged', 409, 'The decision has not been added to the audit log yet. Try again in a moment.');
      const proven = new Map<string, ProvenEntry>();
      for (const { actId, leafIndex, ...row } of rows) {
        const index = Number(leafIndex);
        const path = await inclusionProof(index, checkpoint.size, (parts) => this.hashes.read(tx, parts));
        const proof = writeTlogProof({ index, path, note: noteOf(checkpoint) });
        proven.set(actId, {
          entry: Number(row.entry),
          bytes: entryBytes(row),
          detail: JSON.parse(row.detail) as ProvenEntry['detail'],
          proof,
        });
      }
      return proven;
    });
  }

  /** The signed list of these files. */
  manifestOf(files: RecordFiles): Buffer {
    const text = manifestText(files);
    return Buffer.from(writeNote(text, [signText(text, this.keys.verifiers[0], this.keys.signing)]));
  }
}
