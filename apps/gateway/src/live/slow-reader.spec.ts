import type { Caller } from '@safeguard/identity';
import { LiveFeed } from '@safeguard/messaging';
import type { LiveListener } from '@safeguard/messaging';
import { PassThrough } from 'node:stream';
import { GatewayConfig } from '../gateway.config.js';
import { LiveStreams } from './live-streams.service.js';

/** A feed whose resyncs are sent by hand; it connects to nothing. */
class FeedByHand extends LiveFeed {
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

test('who reads too slowly is let go and holds nobody else up', () => {
  const feed = new FeedByHand();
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

test('who left while their token was checked takes no place', async () => {
  const streams = new LiveStreams(new FeedByHand(), new GatewayConfig());
  const caller: Caller = { issuer: 'i', userId: 'i|a', organisation: 'authority-north', roles: ['officer'], name: 'a' };
  const gone = client().destroy();
  await new Promise((resolve) => gone.on('close', resolve));
  streams.open(caller, gone as never, {}, 'session');
  const listening = streams.sessions();
  streams.onModuleDestroy();
  expect(listening).toEqual([]);
});

test('a gateway that hears nothing from the broker says so', () => {
  const streams = new LiveStreams(new FeedByHand(), new GatewayConfig());
  const reading = client();
  streams.open({ issuer: 'i', userId: 'i|a', organisation: 'authority-north', roles: ['officer'], name: 'a' }, reading as never, {});
  streams.onModuleDestroy();
  expect(String(reading.read())).toContain('"live":false');
});
