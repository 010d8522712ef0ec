/** For `--reset` on a broker of yours: deletes the queues and exchanges of the mesh, and nothing else in the virtual host. */
import amqp from 'amqplib';
import { DEFAULT_TUNING } from '../../../dist/libs/messaging/src/messaging.options.js';
import { topologyOf } from '../../../dist/libs/messaging/src/topology.js';

export async function clearQueues(url) {
  const connection = await amqp.connect(url, { noDelay: true });
  try {
    const channel = await connection.createChannel();
    const { queues, exchanges } = topologyOf(DEFAULT_TUNING);
    for (const { name } of queues) await channel.deleteQueue(name);
    for (const name of exchanges) await channel.deleteExchange(name);
    await channel.close();
  } finally {
    await connection.close();
  }
}
