import type { Channel } from 'amqplib';
import { connectToAnyNode } from './broker-nodes.js';
import { ended } from './connection.js';
import { DEFAULT_TUNING } from './messaging.options.js';
import type { MessagingTuning } from './messaging.options.js';
import { topologyOf } from './topology.js';
import type { Topology } from './topology.js';

/** Declares on an open channel; harmless when all is there already. A queue that exists with other arguments closes the channel (406). */
export async function declareOn(channel: Channel, topology: Topology): Promise<void> {
  // Sent side by side: the broker answers in order, and a start costs one wait instead of sixty.
  await Promise.all(topology.exchanges.map((exchange) => channel.assertExchange(exchange, 'topic', { durable: true })));
  await Promise.all(topology.queues.map((queue) => channel.assertQueue(queue.name, { durable: true, arguments: queue.arguments })));
  await Promise.all(topology.bindings.map(({ queue, exchange, key }) => channel.bindQueue(queue, exchange, key)));
  // Last: for a moment a message goes both ways, which an inbox bears, and never neither.
  await Promise.all(topology.formerBindings.map(({ queue, exchange, key }) => channel.unbindQueue(queue, exchange, key)));
}

/** Exchanges, queues and bindings of all services, idempotent. Run before the first message, not with it (see docs of the broker). */
export async function declareTopology(url: string, tuning: Partial<MessagingTuning> = {}): Promise<void> {
  const connection = await connectToAnyNode(url);
  try {
    const channel = await connection.createChannel();
    channel.on('error', () => undefined);
    await declareOn(channel, topologyOf({ ...DEFAULT_TUNING, ...tuning }));
  } finally {
    await ended(connection);
  }
}
