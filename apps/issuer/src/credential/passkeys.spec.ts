import { AdjustableClock, SoftwareAuthenticator } from '@safeguard/testing';
import { isoCBOR } from '@simplewebauthn/server/helpers';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { IssuerWorld } from '../../test/issuer-world.js';

const hex = (text: string): Buffer => Buffer.from(text, 'hex');
function der(tag: number, ...parts: Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  return Buffer.concat([Buffer.from([tag, ...(length < 128 ? [length] : [0x82, length >> 8, length & 0xff])]), content]);
}
const sequence = (...parts: Buffer[]): Buffer => der(0x30, ...parts);

/** Builds an unsigned certificate that names the address of its revocation list. */
function certificateNaming(address: string): Uint8Array {
  const algorithm = sequence(hex('06082a8648ce3d040302'));
  const validity = sequence(der(0x17, Buffer.from('200101000000Z')), der(0x17, Buffer.from('490101000000Z')));
  const key = generateKeyPairSync('ec', { namedCurve: 'P-256' }).publicKey.export({ type: 'spki', format: 'der' });
  const points = sequence(sequence(der(0xa0, der(0xa0, der(0x86, Buffer.from(address))))));
  const extensions = der(0xa3, sequence(sequence(hex('0603551d1f'), der(0x04, points))));
  const content = sequence(hex('a003020102020101'), algorithm, sequence(), validity, sequence(), key, extensions);
  return new Uint8Array(sequence(content, algorithm, hex('03020000')));
}

describe('a new passkey', () => {
  let world: IssuerWorld;
  beforeAll(async () => {
    world = await IssuerWorld.start(new AdjustableClock());
  });
  afterAll(() => world.stop());

  test('is accepted without checking its maker’s certificates, which could make the issuer call any address', async () => {
    const called: unknown[] = [];
    const inner = createServer((request, response) => {
      called.push(request.url);
      response.end();
    });
    await once(inner.listen(0, '127.0.0.1'), 'listening');
    const certificate = certificateNaming(`http://127.0.0.1:${String((inner.address() as AddressInfo).port)}/inner`);

    const [link, device] = [await world.link(), new SoftwareAuthenticator()];
    const { options, ceremony } = (await world.open(link)).question;
    const answer = JSON.parse(device.register(options, world.issuer.address)) as { response: { attestationObject: string } };
    const attestation = isoCBOR.decodeFirst<Map<string, unknown>>(
      new Uint8Array(Buffer.from(answer.response.attestationObject, 'base64url')),
    );
    attestation.set('fmt', 'apple').set('attStmt', new Map([['x5c', [certificate]]]));
    answer.response.attestationObject = Buffer.from(isoCBOR.encode(attestation as never)).toString('base64url');
    const page = await world.send(link, { name: 'Mallory', ceremony, answer: JSON.stringify(answer) });
    inner.closeAllConnections();
    inner.close();

    expect(called).toEqual([]);
    expect(page.status).toBe(200);
    expect((await world.signInWith(device)).status).toBe(200);
  });
});
