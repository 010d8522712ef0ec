import { Injectable } from '@nestjs/common';
import { SYSTEM } from '@safeguard/persistence';
import type { Transactions, Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Received } from './delivery.js';

const INSERT_UNSEEN = `
  INSERT INTO inbox (message_id, handled_at) SELECT id, $2 FROM unnest($1::uuid[]) AS id
  ON CONFLICT DO NOTHING RETURNING message_id`;

/** Handles each message exactly once, by committing its inbox entry together with its effects. */
@Injectable()
export class Inbox {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /**
   * Runs `work` in one transaction with the inbox entries and any outgoing messages. It receives each unseen message once, in order of
   * arrival, and is not called if there are none.
   */
  async batch<T>(
    received: readonly Received<T>[],
    work: (tx: Tx, fresh: T[], freshReceived: readonly Received<T>[]) => Promise<void>,
  ): Promise<void> {
    if (received.length === 0) return;
    const byId = new Map<string, Received<T>>();
    for (const message of received) if (!byId.has(message.id.toLowerCase())) byId.set(message.id.toLowerCase(), message);
    await this.transactions.byKey.run(SYSTEM, async (tx) => {
      // Inserts in id order, so that two batches with shared messages wait for each other instead of deadlocking.
      const result: unknown = await tx.query(INSERT_UNSEEN, [[...byId.keys()].sort(), this.clock.now()]);
      const marked = new Set((result as { message_id: string }[]).map((row) => row.message_id));
      const fresh = [...byId].filter(([id]) => marked.has(id)).map(([, message]) => message);
      if (fresh.length > 0)
        await work(
          tx,
          fresh.map((message) => message.data),
          fresh,
        );
    });
  }
}
