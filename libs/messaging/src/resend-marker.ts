import type { ServiceName } from '@safeguard/contracts';
import type { Channel, ChannelModel } from 'amqplib';

const NOT_FOUND = 404;

/**
 * Names a durable exchange that carries no messages. A service declares it after resending all its stored messages, so a broker without it
 * is new or has lost its data.
 */
export const resendMarker = (service: ServiceName): string => `safeguard.resent.${service}`;

/** Runs `work` on a separate channel, because the broker closes a channel that refers to a missing queue or exchange. */
export async function onChannel<T>(model: ChannelModel, work: (channel: Channel) => Promise<T>): Promise<T> {
  const channel = await model.createChannel();
  channel.on('error', () => undefined); // The pending call rejects with it.
  try {
    return await work(channel);
  } finally {
    channel.close().catch(() => undefined);
  }
}

export function hasMarker(model: ChannelModel, service: ServiceName): Promise<boolean> {
  return onChannel(model, (channel) => channel.checkExchange(resendMarker(service))).then(
    () => true,
    (error: unknown) => {
      if ((error as { code?: unknown }).code === NOT_FOUND) return false;
      throw error;
    },
  );
}

export async function setMarker(model: ChannelModel, service: ServiceName): Promise<void> {
  await onChannel(model, (channel) => channel.assertExchange(resendMarker(service), 'fanout', { durable: true, internal: true }));
}
