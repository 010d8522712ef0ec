import type { Caller } from '@safeguard/identity';
import { LiveFeed } from '@safeguard/messaging';
import type { LiveListener } from '@safeguard/messaging';
import { PassThrough } from 'node:stream';
import { GatewayConfig } from '../gateway.config.js';
import { LiveStreams } from './live-streams.service.js';

/** A feed that connects to nothing, and whose resyncs the test triggers. */
class ManualFeed extends LiveFeed {
  resync: () => void = () => undefined;
  constructor() {
    super({ service: 'test', url: 'amqp://127.0.0.1:1', messages: [] });
  }
  override start(): Promise<void> {
    return Promise.resolve();
  }
  override listen(listener: LiveListener): () => void {
    this.resync = () => {
      listener.live();
    };
    return () => undefined;
  }
}

const client = (): PassThrough => Object.assign(new PassThrough(), { writeHead: () => undefined });

test('a slow reader is disconnected without delaying others', () => {
  const feed = new ManualFeed();
  const streams = new LiveStreams(feed, new GatewayConfig());
  streams.onApplicationBootstrap();
  const caller: Caller = { issuer: 'i', userId: 'i|a', organisation: 'authority-north', roles: ['officer'], name: 'a' };
  const stuck = client();
  const reading = client();
  let read = 0;
  reading.on('data', (chunk: Buffer) => (read += chunk.length));
  streams.open(caller, stuck as never, {});
  streams.open(caller, reading as never, {});
  for (let i = 0; i < 10_000; i++) feed.resync();
  expect(stuck.destroyed).toBe(true);
  expect(stuck.writableLength).toBeLessThan(100_000);
  expect(reading.destroyed).toBe(false);
  streams.onModuleDestroy();
  expect(reading.writableEnded).toBe(true);
  expect(read).toBeGreaterThan(0);
});

test('a client that disconnects during the token check occupies no stream', async () => {
  const streams = new LiveStreams(new ManualFeed(), new GatewayConfig());
  const caller: Caller = { issuer: 'i', userId: 'i|a', organisation: 'authority-north', roles: ['officer'], name: 'a' };
  const gone = client().destroy();
  await new Promise((resolve) => gone.on('close', resolve));
  streams.open(caller, gone as never, {}, 'session');
  const listening = streams.sessions();
  streams.onModuleDestroy();
  expect(listening).toEqual([]);
});

test('the heartbeat reports when the gateway has no connection to the broker', () => {
  const streams = new LiveStreams(new ManualFeed(), new GatewayConfig());
  const reading = client();
  streams.open({ issuer: 'i', userId: 'i|a', organisation: 'authority-north', roles: ['officer'], name: 'a' }, reading as never, {});
  streams.onModuleDestroy();
  expect(String(reading.read())).toContain('"live":false');
});
