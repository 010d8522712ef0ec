import type { Channel } from 'amqplib';
import { connectToAnyNode } from './broker-nodes.js';
import { closeConnection } from './connection.js';
import { DEFAULT_TUNING } from './messaging.options.js';
import type { MessagingTuning } from './messaging.options.js';
import { topologyOf } from './topology.js';
import type { Topology } from './topology.js';

/** Declares the topology on an open channel, idempotently. A queue that exists with other arguments closes the channel (406). */
export async function declareOn(channel: Channel, topology: Topology): Promise<void> {
  // Declarations are sent concurrently. The broker replies in order, so a start takes one round trip instead of sixty.
  await Promise.all(topology.exchanges.map((exchange) => channel.assertExchange(exchange, 'topic', { durable: true })));
  await Promise.all(topology.queues.map((queue) => channel.assertQueue(queue.name, { durable: true, arguments: queue.arguments })));
  await Promise.all(topology.bindings.map(({ queue, exchange, key }) => channel.bindQueue(queue, exchange, key)));
  // Unbinds last. A message may briefly take both routes, which the inbox tolerates, but it is never left without a route.
  await Promise.all(topology.formerBindings.map(({ queue, exchange, key }) => channel.unbindQueue(queue, exchange, key)));
}

/** Declares the exchanges, queues and bindings of all services, idempotently. Run it before publishing the first message. */
export async function declareTopology(url: string, tuning: Partial<MessagingTuning> = {}): Promise<void> {
  const connection = await connectToAnyNode(url);
  try {
    const channel = await connection.createChannel();
    channel.on('error', () => undefined);
    await declareOn(channel, topologyOf({ ...DEFAULT_TUNING, ...tuning }));
  } finally {
    await closeConnection(connection);
  }
}
