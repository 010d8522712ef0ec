import { SERVICE_NAMES } from '@safeguard/contracts';
import type { ServiceName } from '@safeguard/contracts';
import type { DueTask } from '@safeguard/platform';
import type { DataSource } from 'typeorm';
import type { BrokerConnection } from './connection.js';
import { RecoveringChannel } from './recovering-channel.js';
import type { MessagingTuning } from './messaging.options.js';
import { outboxDepth, outboxHasAtLeast } from './outbox.queries.js';
import { pause } from './pause.js';
import type { QueuesView } from './queues.dto.js';
import { lanesOf, topologyOf } from './topology.js';
import { within } from './within.js';

/** The timeout for queue-depth queries. A broker that blocks publishers reads nothing from their connection, including these queries. */
const ANSWER_WITHIN_MS = 4_000;

/**
 * The number of queued messages, for the broker or any service, at which bulk senders pause. A withdrawal or an alert would wait behind
 * them.
 */
const MAX_WAITING = 300;
const LONGEST_WAIT_MS = 2_000;
const POLL_EVERY_MS = 100;

/** Reports the backlog of a service's incoming and outgoing messages. */
export class QueueDepth {
  private readonly channel: RecoveringChannel;
  private readonly names: readonly string[];

  constructor(
    private readonly connection: BrokerConnection,
    private readonly tables: DataSource,
    service: ServiceName,
    tuning: Pick<MessagingTuning, 'ladderMs' | 'deliveryLimit'>,
  ) {
    // Uses its own channel, because querying a deleted queue closes the channel.
    this.channel = new RecoveringChannel(connection, { name: 'look', prepare: () => Promise.resolve(), lost: () => undefined });
    this.names = topologyOf(tuning, [service]).queues.map(({ name }) => name);
  }

  async read(): Promise<QueuesView> {
    const { rows, ageSeconds, deadLetters } = await outboxDepth(this.tables);
    return { queues: await this.queues(this.names), unsent: rows, unsentForSeconds: Math.round(ageSeconds), deadLetters };
  }

  /** Returns a service that is not keeping up, or the broker, so that bulk senders can wait. */
  async findLagging(): Promise<ServiceName | 'broker' | undefined> {
    const queues = await this.queues(SERVICE_NAMES.flatMap(lanesOf));
    if (queues === null) return 'broker';
    const full = queues.filter(({ waiting }) => waiting >= MAX_WAITING).map(({ name }) => name);
    const behind = SERVICE_NAMES.find((service) => lanesOf(service).some((lane) => full.includes(lane)));
    return behind ?? ((await outboxHasAtLeast(this.tables, MAX_WAITING)) ? 'broker' : undefined);
  }

  /**
   * Throttles due work that may cover thousands of cases. After each batch, it waits up to two seconds while a consumer is behind. The
   * backlog thus stays in its table, where it delays nothing, and a service that is down cannot stop the work.
   */
  throttled(run: DueTask['run']): DueTask['run'] {
    return async (portions) => {
      const done = await run(portions);
      const until = performance.now() + LONGEST_WAIT_MS;
      while (done > 0 && performance.now() < until && (await this.findLagging()) !== undefined) await pause(POLL_EVERY_MS);
      return done;
    };
  }

  private async queues(names: readonly string[]): Promise<QueuesView['queues']> {
    const channel = this.channel.current;
    // Skips the query while the broker blocks publishers, because queries would pile up.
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
