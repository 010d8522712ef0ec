/**
 * What the three processes of the floor share: `pg` and `amqplib` by hand, as little as keeps every promise of the real thing –
 * durable writes, quorum queues, persistent, mandatory, confirmed messages, outbox, inbox – and nothing else.
 */
import { randomUUID } from 'node:crypto';
import { connect } from 'amqplib';
import pg from 'pg';

export const EXCHANGE = 'floor.events';
export const BATCH = 128;
const AT_A_TIME = 2;

export function database(url) {
  return new pg.Pool({ connectionString: url, max: 8 });
}

/** Publishes rows that are committed, in corked batches of "whatever arrived meanwhile"; deletes them after the confirm. */
export async function publisher(url, db) {
  const connection = await connect(url, { noDelay: true });
  const channel = await connection.createConfirmChannel();
  channel.on('return', ({ fields }) => {
    throw new Error(`unroutable: ${fields.routingKey}`);
  });
  let waiting = [];
  let running = 0;

  const publish = (batch) =>
    new Promise((resolve, reject) => {
      const { stream } = channel.connection;
      stream.cork();
      let pending = batch.length;
      for (const { id, type, body } of batch) {
        channel.publish(EXCHANGE, type, body, { persistent: true, mandatory: true, messageId: id }, (error) => {
          if (error) reject(error);
          else if ((pending -= 1) === 0) resolve();
        });
      }
      setImmediate(() => setImmediate(() => stream.uncork()));
    });

  async function drain() {
    running += 1;
    while (waiting.length > 0) {
      const batch = waiting.splice(0, BATCH);
      await publish(batch);
      await db.query('DELETE FROM outbox WHERE id = ANY($1::uuid[])', [batch.map(({ id }) => id)]);
    }
    running -= 1;
  }

  return (rows) => {
    waiting = waiting.concat(rows);
    if (running < AT_A_TIME) drain().catch(fail);
  };
}

/** Consumes a quorum queue in batches of one type, two at a time, acknowledged in one go after their commit. */
export async function consumer(url, queue, types, handle) {
  const connection = await connect(url, { noDelay: true });
  const channel = await connection.createChannel();
  await channel.assertExchange(EXCHANGE, 'topic', { durable: true });
  await channel.assertQueue(queue, { durable: true, arguments: { 'x-queue-type': 'quorum', 'x-delivery-limit': 20 } });
  for (const type of types) await channel.bindQueue(queue, EXCHANGE, type);
  await channel.prefetch(BATCH * AT_A_TIME);
  const waiting = new Map(types.map((type) => [type, []]));
  let order = [];
  let running = 0;

  function acknowledge(batch) {
    for (const entry of batch) entry.done = true;
    const end = order.findIndex(({ done }) => !done);
    const front = order.splice(0, end === -1 ? order.length : end);
    if (front.length > 0) channel.ack(front.at(-1).message, true);
  }

  function pump() {
    while (running < AT_A_TIME) {
      const [type, queued] = [...waiting].sort(([, a], [, b]) => b.length - a.length)[0];
      if (queued.length === 0) return;
      const batch = queued.splice(0, BATCH);
      running += 1;
      handle(
        type,
        batch.map(({ message }) => ({ id: message.properties.messageId, data: JSON.parse(message.content), content: message.content })),
      )
        .then(() => {
          acknowledge(batch);
          running -= 1;
          pump();
        })
        .catch(fail);
    }
  }

  await channel.consume(queue, (message) => {
    const entry = { message, done: false };
    order.push(entry);
    waiting.get(message.fields.routingKey).push(entry);
    pump();
  });
}

/** One call for many concurrent requests: whatever arrived while the last batch ran. */
export function batched(work, atATime = AT_A_TIME) {
  let waiting = [];
  let running = 0;
  async function drain() {
    running += 1;
    while (waiting.length > 0) {
      const batch = waiting.splice(0, BATCH);
      try {
        await work(batch.map(({ item }) => item));
        for (const { resolve } of batch) resolve();
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
    }
    running -= 1;
  }
  return (item) =>
    new Promise((resolve, reject) => {
      waiting.push({ item, resolve, reject });
      if (running < atATime) void drain();
    });
}

/** Bodies as one binary parameter, cut apart by the database: arrays of them would travel as escaped text. */
export function packed(bodies) {
  let end = 1;
  return [bodies.map((body) => (end += body.length) - body.length), bodies.map((body) => body.length), Buffer.concat(bodies)];
}

export const event = (type, data) => ({ id: randomUUID(), type, body: Buffer.isBuffer(data) ? data : Buffer.from(JSON.stringify(data)) });

/** Node closes an idle connection after 5 s, and a request that is sent on it at that moment is reset and ends the run. */
export const KEPT_OPEN = { keepAliveTimeout: 0 };

export function readBody(request) {
  return new Promise((resolve, reject) => {
    const chunks = [];
    request.on('data', (chunk) => chunks.push(chunk));
    request.on('end', () => resolve(Buffer.concat(chunks)));
    request.on('error', reject);
  });
}

export function answer(response, status, value) {
  const body = JSON.stringify(value);
  response.writeHead(status, { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) });
  response.end(body);
}

export function fail(error) {
  console.error(error);
  process.exit(1);
}
