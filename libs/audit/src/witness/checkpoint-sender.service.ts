import { Logger } from '@nestjs/common';
import type { Transactions } from '@safeguard/persistence';
import { SYSTEM } from '@safeguard/persistence';
import { insertCosignature, latestCheckpoint, readParts } from '../log/audit-log.queries.js';
import type { CheckpointRow } from '../log/audit-log.queries.js';
import { consistencyProof } from '../merkle/tree-reader.js';
import { cosignerOf } from '../note/cosignature.js';
import { parseNote, parseSignatureLine } from '../note/note.js';
import type { VerifierKey } from '../note/verifier-key.js';
import { writeSubmission } from './submission.js';

const TIMEOUT_MS = 10_000;
/** The statuses by which a witness reports that it has seen a different history (C2SP tlog-witness). */
const CONFLICT_STATUSES = [409, 422];
/** The statuses of a witness that does not know the log or its key. Retrying does not help. */
const REJECTION_STATUSES = [400, 401, 403, 404];

/** Sends the newest checkpoint to witnesses (C2SP tlog-witness) and stores their cosignatures. */
export class CheckpointSender {
  private readonly logger = new Logger('AuditLog');
  /** The size of each witness's latest checkpoint, as far as this process knows. */
  private readonly sizes = new Map<string, number>();

  constructor(
    private readonly transactions: Transactions,
    private readonly witnesses: readonly VerifierKey[],
    private readonly addresses: readonly string[],
  ) {}

  /**
   * Sends the newest checkpoint to every witness. Always returns 0, because an unreachable witness gets the newest checkpoint in the next
   * round. Throws if a witness refuses, so that operators are alerted (AL-43).
   */
  async send(): Promise<number> {
    const head = await this.transactions.run(SYSTEM, latestCheckpoint);
    if (head === undefined) return 0;
    const behind = this.addresses.filter((address) => this.sizes.get(address) !== head.size);
    const refusals: string[] = [];
    await Promise.all(
      behind.map(async (address) => {
        const witness = new URL(address).host;
        try {
          const status = await this.offer(address, head);
          if (status !== undefined) refusals.push(`witness ${witness} answered ${String(status)}`);
        } catch (error) {
          this.logger.warn({ witness, err: error }, 'a checkpoint did not reach a witness');
        }
      }),
    );
    if (refusals.length > 0) throw new Error(refusals.join(', '));
    return 0;
  }

  /** Sends the checkpoint to one witness. Returns the HTTP status if the witness refused it. */
  private async offer(address: string, head: CheckpointRow): Promise<number | undefined> {
    // A truncated log cannot give a proof, so it sends size 0 and the witness replies with its own size.
    const sent = this.sizes.get(address) ?? 0;
    let answer = await this.post(address, sent > head.size ? 0 : sent, head);
    const known = answer.headers.get('content-type') === 'text/x.tlog.size' ? Number(await answer.text()) : undefined;
    if (known !== undefined && known <= head.size) answer = await this.post(address, known, head);
    if (!answer.ok) {
      const { status } = answer;
      if (REJECTION_STATUSES.includes(status)) return status;
      if (!CONFLICT_STATUSES.includes(status)) throw new Error(`answered ${String(status)}`);
      this.logger.error({ witness: new URL(address).host, status, known }, 'a witness does not take the audit log for what it was');
      return status;
    }
    await this.storeCosignatures(head, await answer.text());
    this.sizes.set(address, head.size);
    return undefined;
  }

  private async post(address: string, old: number, { size, note }: CheckpointRow): Promise<Response> {
    const path = await this.transactions.run(SYSTEM, (tx) => consistencyProof(old, size, (parts) => readParts(tx, parts)));
    return fetch(`${address.replace(/\/$/, '')}/add-checkpoint`, {
      method: 'POST',
      body: writeSubmission({ old, path, note }),
      headers: { 'content-type': 'text/plain; charset=utf-8' },
      redirect: 'error',
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
  }

  /** Stores only the cosignatures of configured witnesses. */
  private async storeCosignatures({ size, note }: CheckpointRow, answer: string): Promise<void> {
    const text = parseNote(note)?.text ?? '';
    const cosigned = answer.split('\n').flatMap((line) => {
      const parsed = parseSignatureLine(line);
      const cosigner = parsed && cosignerOf(text, parsed, this.witnesses);
      return cosigner === undefined ? [] : [{ witness: cosigner.key.name, line }];
    });
    await this.transactions.run(SYSTEM, async (tx) => {
      for (const { witness, line } of cosigned) await insertCosignature(tx, size, witness, line);
    });
  }
}
