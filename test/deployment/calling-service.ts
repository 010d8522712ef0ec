/** A service process that makes one call with each outgoing client, and reports each result to its parent. */
import 'reflect-metadata';
import { text } from 'node:stream/consumers';
import { Module } from '@nestjs/common';
import { KeySet, oidcIssuers } from '@safeguard/identity';
import { startService } from '@safeguard/platform';
import { FeedHttpClient } from '../../apps/country-risk/src/country-data/feed/feed-http.client.js';
import { SignInIssuers } from '../../apps/gateway/src/session/issuers.client.js';
import { S3Store } from '../../apps/intake/src/documents/evidence-file/s3.store.js';
import { TransitWrapper } from '../../apps/intake/src/vault/key-store/transit-wrapper.client.js';
import { boundedPost } from '../../apps/notification/src/channel/bounded-post.client.js';
import { unrestrictedAgent } from '../../apps/notification/src/channel/public-addresses.client.js';

@Module({})
class CallingModule {}
await startService({ name: 'calling', module: CallingModule });

const [tokenFile = '', loopbackUrl = ''] = process.argv.slice(2);
const signIn = { id: 'test', label: 'Test', clientId: 'gateway' };
const issuers = new SignInIssuers(oidcIssuers(JSON.stringify([{ issuer: 'https://sign-in.test', audience: 'safeguard', signIn }])));
const bucket = new S3Store({ url: 'https://s3.test/evidence', region: 'auto', accessKeyId: 'id', secretAccessKey: 'secret' });
const calls = {
  feed: () => new FeedHttpClient(() => new Date()).get(new URL('https://feed.test/news'), undefined, new AbortController().signal),
  webhook: () => boundedPost({ url: 'https://webhook.test/hook', headers: {}, body: '{}', dispatcher: unrestrictedAgent() }),
  signIn: () => issuers.configuration(issuers.byId('test')),
  signingKeys: () => new KeySet({ issuer: 'https://keys.test' }).keyOf({ alg: 'RS256' }, { payload: '', signature: '' }),
  s3: async () => text((await bucket.open('file'))!),
  vault: () => new TransitWrapper({ url: 'https://vault.test:8200/v1/transit', key: 'persons', tokenFile }).current(),
  loopback: () => fetch(loopbackUrl),
};

const outcomes: Record<string, boolean> = {};
for (const [name, call] of Object.entries(calls))
  outcomes[name] = await Promise.resolve(call()).then(
    () => true,
    () => false,
  );
process.on('disconnect', () => process.exit());
process.send?.(outcomes);
