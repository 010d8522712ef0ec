/**
 * The load of the saga benchmark, the same for the floor and for the mesh: registers complete files over HTTP, and confirms
 * each support request over HTTP the moment it is announced: two requests a case. A queue of its own on the broker tells what
 * has been announced (request, review, ready). So the measured end is the moment others can know of it; no database is asked,
 * no list is polled, and neither side does anything for the measuring.
 */
import { Agent, request } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from 'amqplib';

// Idle connections end here before the gateway ends them (75 s), which could cross a request.
const agent = new Agent({ keepAlive: true, timeout: 60_000, maxSockets: 512, noDelay: true });

export function call(method, url, { headers = {}, body } = {}) {
  return new Promise((resolve, reject) => {
    const content = body === undefined ? undefined : Buffer.isBuffer(body) ? body : Buffer.from(JSON.stringify(body));
    const outgoing = request(
      url,
      {
        method,
        agent,
        headers: { ...headers, ...(content ? { 'content-type': 'application/json', 'content-length': content.length } : {}) },
      },
      (response) => {
        const chunks = [];
        response.on('data', (chunk) => chunks.push(chunk));
        response.on('end', () => resolve({ status: response.statusCode, text: Buffer.concat(chunks).toString() }));
        response.on('error', reject);
      },
    );
    outgoing.on('error', reject);
    outgoing.end(content);
  });
}

/** Listens on the broker for the announcements of cases: `requested` (with what confirming needs), `reviewed`, `ready`. */
async function watch({ amqpUrl, exchange, keys, read }, seen) {
  const connection = await connect(amqpUrl, { noDelay: true });
  connection.on('error', () => undefined); // a run that fails ends the broker under it, and has its own reason to tell
  const channel = await connection.createChannel();
  const { queue } = await channel.assertQueue('', { exclusive: true, durable: false, autoDelete: true });
  for (const key of keys) await channel.bindQueue(queue, exchange, key);
  // Its inbox: what waits too long for its confirm is sent again.
  const heard = new Set();
  await channel.consume(
    queue,
    (message) => {
      if (heard.has(message.properties.messageId)) return;
      heard.add(message.properties.messageId);
      const announced = read(message);
      if (announced !== undefined) seen(announced, performance.now());
    },
    { noAck: true },
  );
  return () => connection.close();
}

/** Cases of one run: when each was sent, reviewed, ready. */
class Run {
  cases = new Map();
  early = new Map();
  readyCount = 0;
  reviewedCount = 0;
  lastReady = 0;

  sent(caseRef, began) {
    this.cases.set(caseRef, { began });
    for (const [event, at] of this.early.get(caseRef) ?? []) this.at(caseRef, event, at);
    this.early.delete(caseRef);
  }

  at(caseRef, event, at) {
    const times = this.cases.get(caseRef);
    if (times === undefined) {
      // The announcement can overtake the answer of the request that caused it.
      this.early.set(caseRef, [...(this.early.get(caseRef) ?? []), [event, at]]);
      return;
    }
    if (times[event] !== undefined) return;
    times[event] = at;
    if (event === 'ready') {
      this.readyCount += 1;
      this.lastReady = at;
    } else this.reviewedCount += 1;
  }
}

/** `count` cases at `perSecond`, or with `atOnce` in flight as fast as they are taken; resolves when all are ready. */
export async function drive({ system, count, perSecond, atOnce = Number(process.env.SAGA_AT_ONCE ?? 256), timeoutMs = 300_000 }) {
  const run = new Run();
  const refused = [];
  const confirm = (announced) =>
    system
      .confirm(announced)
      .catch(String)
      .then((problem) => problem && refused.push(problem));
  const close = await watch(system.watch, (announced, at) => {
    if (announced.event === 'requested') void confirm(announced);
    else run.at(announced.caseRef, announced.event, at);
  });
  const began = performance.now();
  const one = async () => {
    const start = performance.now();
    const { caseRef, problem } = await system.register();
    if (problem) refused.push(problem);
    else run.sent(caseRef, start);
  };
  if (perSecond !== undefined) await atRate(count, perSecond, one);
  else await atMost(count, atOnce, one);
  const registered = performance.now();
  while (run.readyCount < count) {
    if (refused.length > 0) throw new Error(`${String(refused.length)} requests were refused, the first: ${refused[0]}`);
    if (performance.now() - began > timeoutMs)
      throw new Error(`only ${String(run.readyCount)} of ${String(count)} ready, ${String(run.reviewedCount)} reviewed`);
    await pause(2);
  }
  await close();
  return { ...figures(run, began), registeredPerSecond: (count * 1000) / (registered - began) };
}

/** Open loop: a request is sent when it is due, whether or not the last was answered. */
async function atRate(count, perSecond, one) {
  const began = performance.now();
  const open = [];
  for (let index = 0; index < count; index += 1) {
    const wait = began + (index * 1000) / perSecond - performance.now();
    if (wait > 1) await pause(wait);
    open.push(one());
  }
  await Promise.all(open);
}

async function atMost(count, atOnce, one) {
  let next = 0;
  await Promise.all(
    Array.from({ length: atOnce }, async () => {
      while (next < count) {
        next += 1;
        await one();
      }
    }),
  );
}

export function percentiles(values) {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (share) => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))];
  return { p50: at(0.5), p95: at(0.95), p99: at(0.99) };
}

function figures(run, began) {
  const all = [...run.cases.values()];
  return {
    caseRefs: [...run.cases.keys()],
    throughput: (all.length * 1000) / (run.lastReady - began),
    reviewed: percentiles(all.filter(({ reviewed }) => reviewed !== undefined).map((times) => times.reviewed - times.began)),
    ready: percentiles(all.map((times) => times.ready - times.began)),
  };
}
