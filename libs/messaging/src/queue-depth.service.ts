import { SERVICES_OF_THE_MESH } from '@safeguard/contracts';
import type { ServiceName } from '@safeguard/contracts';
import type { DueTask } from '@safeguard/platform';
import type { DataSource } from 'typeorm';
import type { BrokerConnection } from './connection.js';
import { KeptChannel } from './kept-channel.js';
import type { MessagingTuning } from './messaging.options.js';
import { outboxDepth, outboxHolds } from './outbox.queries.js';
import { pause } from './pause.js';
import type { QueuesView } from './queues.dto.js';
import { lanesOf, topologyOf } from './topology.js';
import { within } from './within.js';

/** A broker that blocks publishers reads nothing of their connection, questions included. */
const ANSWER_WITHIN_MS = 4_000;

/** Messages that may wait for the broker, or for any service, before whoever has many more waits too: a withdrawal or an alert stands behind them. */
const MOST_WAITING = 300;
const LONGEST_WAIT_MS = 2_000;
const LOOK_EVERY_MS = 100;

/** What waits on its way to a service, and out of it. */
export class QueueDepth {
  private readonly channel: KeptChannel;
  private readonly names: readonly string[];

  constructor(
    private readonly connection: BrokerConnection,
    private readonly tables: DataSource,
    service: ServiceName,
    tuning: Pick<MessagingTuning, 'ladderMs' | 'deliveryLimit'>,
  ) {
    // Of its own: asking after a queue that is gone closes the channel it was asked on.
    this.channel = new KeptChannel(connection, { name: 'look', prepare: () => Promise.resolve(), lost: () => undefined });
    this.names = topologyOf(tuning, [service]).queues.map(({ name }) => name);
  }

  async read(): Promise<QueuesView> {
    const { rows, ageSeconds, deadLetters } = await outboxDepth(this.tables);
    return { queues: await this.queues(this.names), unsent: rows, unsentForSeconds: Math.round(ageSeconds), deadLetters };
  }

  /** For who has much to say and is in no hurry: a service that does not keep up, or the broker. */
  async whoIsBehind(): Promise<ServiceName | 'broker' | undefined> {
    const queues = await this.queues(SERVICES_OF_THE_MESH.flatMap(lanesOf));
    if (queues === null) return 'broker';
    const full = queues.filter(({ waiting }) => waiting >= MOST_WAITING).map(({ name }) => name);
    const behind = SERVICES_OF_THE_MESH.find((service) => lanesOf(service).some((lane) => full.includes(lane)));
    return behind ?? ((await outboxHolds(this.tables, MOST_WAITING)) ? 'broker' : undefined);
  }

  /**
   * For due work of which there may be thousands of cases at once: after a portion it waits while somebody is behind, but for two
   * seconds at most. Its backlog then stays in its table, where nothing stands behind it, and no service that is down stops it.
   */
  unhurried(run: DueTask['run']): DueTask['run'] {
    return async (portions) => {
      const done = await run(portions);
      const until = performance.now() + LONGEST_WAIT_MS;
      while (done > 0 && performance.now() < until && (await this.whoIsBehind()) !== undefined) await pause(LOOK_EVERY_MS);
      return done;
    };
  }

  private async queues(names: readonly string[]): Promise<QueuesView['queues']> {
    const channel = this.channel.current;
    // Asked all the same, a broker that blocks would leave the questions to pile up here.
    if (channel === undefined || this.connection.blocked) return null;
    try {
      const asked = Promise.all(names.map((name) => channel.checkQueue(name)));
      const found = await within(ANSWER_WITHIN_MS, asked);
      return (
        found?.map(({ queue, messageCount, consumerCount }) => ({ name: queue, waiting: messageCount, consumers: consumerCount })) ?? null
      );
    } catch {
      return null;
    }
  }
}
