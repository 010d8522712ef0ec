import { Injectable } from '@nestjs/common';
import { SYSTEM } from '@safeguard/persistence';
import type { Transactions, Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Received } from './delivery.js';

const MARK = `
  INSERT INTO inbox (message_id, handled_at) SELECT id, $2 FROM unnest($1::uuid[]) AS id
  ON CONFLICT DO NOTHING RETURNING message_id`;

/** Every message once: its mark and its effects commit together. */
@Injectable()
export class Inbox {
  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /**
   * One transaction for marks, effects and what leaves: `work` gets the messages not seen before, in order of arrival, each
   * once; it is not called when there are none. Everything of it rolls back together.
   */
  async batch<T>(
    received: readonly Received<T>[],
    work: (tx: Tx, fresh: T[], freshReceived: readonly Received<T>[]) => Promise<void>,
  ): Promise<void> {
    if (received.length === 0) return;
    const byId = new Map<string, Received<T>>();
    for (const message of received) if (!byId.has(message.id.toLowerCase())) byId.set(message.id.toLowerCase(), message);
    await this.transactions.byKey.run(SYSTEM, async (tx) => {
      // In order of id: two batches that share messages wait for each other instead of dying of each other.
      const result: unknown = await tx.query(MARK, [[...byId.keys()].sort(), this.clock.now()]);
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
