import { SERVICE_NAMES } from '@safeguard/contracts';
import type { ServiceName } from '@safeguard/contracts';
import type { ChannelModel } from 'amqplib';
import { connectToAnyNode } from './broker-nodes.js';
import { closeConnection } from './connection.js';
import { declareOn } from './declare-topology.js';
import { DEFAULT_TUNING } from './messaging.options.js';
import { pause } from './pause.js';
import { hasMarker, onChannel, resendMarker } from './resend-marker.js';
import { topologyOf } from './topology.js';

const POLL_MS = 1_000;
const TOPOLOGY = topologyOf(DEFAULT_TUNING);

async function connected<T>(url: string, work: (model: ChannelModel) => Promise<T>): Promise<T> {
  const model = await connectToAnyNode(url);
  try {
    return await work(model);
  } finally {
    await closeConnection(model);
  }
}

/**
 * Declares missing queues, and makes every service resend its stored messages. Returns the services that have not begun resending within
 * `waitMs`. These services resend when they next connect.
 */
export function requestResend(url: string, waitMs: number): Promise<ServiceName[]> {
  return connected(url, async (model) => {
    await onChannel(model, async (channel) => {
      await declareOn(channel, TOPOLOGY);
      for (const service of SERVICE_NAMES) await channel.deleteExchange(resendMarker(service));
    });
    const deadline = performance.now() + waitMs;
    let waiting: ServiceName[] = [...SERVICE_NAMES];
    while (waiting.length > 0 && performance.now() < deadline) {
      await pause(POLL_MS);
      const begun = await Promise.all(waiting.map((service) => hasMarker(model, service)));
      waiting = waiting.filter((_, index) => begun[index] !== true);
    }
    return waiting;
  });
}

/** Whether any service is consuming from the virtual host. Declares the queues if they are missing. */
export function hasConsumers(url: string): Promise<boolean> {
  return connected(url, (model) =>
    onChannel(model, async (channel) => {
      await declareOn(channel, TOPOLOGY);
      const queues = await Promise.all(TOPOLOGY.queues.map(({ name }) => channel.checkQueue(name)));
      return queues.some(({ consumerCount }) => consumerCount > 0);
    }),
  );
}

/** Deletes the system's queues and exchanges, and nothing else in the virtual host. */
export function clearQueues(url: string): Promise<void> {
  return connected(url, (model) =>
    onChannel(model, async (channel) => {
      for (const name of [...SERVICE_NAMES.map(resendMarker), ...TOPOLOGY.exchanges]) await channel.deleteExchange(name);
      for (const { name } of TOPOLOGY.queues) await channel.deleteQueue(name);
    }),
  );
}
