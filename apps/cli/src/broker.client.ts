import amqp from 'amqplib';
import { EVENTS_EXCHANGE } from '@safeguard/messaging';

const TIMEOUT_MS = 10_000;
const NOT_FOUND = 404;

/** The broker's version, and whether an installation has declared its exchanges in the virtual host. Changes nothing. */
export async function inspectBroker(url: string): Promise<{ version: string; isDeclared: boolean }> {
  const connection = await amqp.connect(url, { timeout: TIMEOUT_MS });
  connection.on('error', () => undefined); // The pending call rejects with the same error.
  try {
    const channel = await connection.createChannel();
    channel.on('error', () => undefined);
    const isDeclared = await channel.checkExchange(EVENTS_EXCHANGE).then(
      () => true,
      (error: unknown) => {
        if ((error as { code?: unknown }).code === NOT_FOUND) return false;
        throw error;
      },
    );
    return { version: connection.connection.serverProperties.version, isDeclared };
  } finally {
    await connection.close();
  }
}
