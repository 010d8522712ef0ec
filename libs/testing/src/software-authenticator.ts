import { isoCBOR } from '@simplewebauthn/server/helpers';
import { createHash, createPrivateKey, generateKeyPairSync, randomBytes, sign } from 'node:crypto';
import type { KeyObject } from 'node:crypto';

interface Question {
  readonly challenge: string;
  readonly rp?: { readonly id?: string };
  readonly rpId?: string;
}

const sha256 = (data: string | Buffer): Buffer => createHash('sha256').update(data).digest();

/** Flags of authenticator data: user present, user verified, and new credential included. */
const PRESENT = 0x01;
const VERIFIED = 0x04;
const NEW_CREDENTIAL = 0x40;

/** Simulates a phone with one passkey (WebAuthn level 2), with a real key and real signatures. */
export class SoftwareAuthenticator {
  readonly id = randomBytes(16);
  /** If false, the device did not verify its user. */
  verifiesUser = true;
  private readonly key: KeyObject;
  private readonly point: { readonly x: Buffer; readonly y: Buffer };
  private count = 0;

  constructor() {
    const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    this.key = createPrivateKey(privateKey.export({ type: 'pkcs8', format: 'pem' }));
    const { x = '', y = '' } = publicKey.export({ format: 'jwk' });
    this.point = { x: Buffer.from(x, 'base64url'), y: Buffer.from(y, 'base64url') };
  }

  /** `navigator.credentials.create()`, as JSON. */
  register(question: Question, origin: string): string {
    const publicKey = new Map<number, number | Uint8Array>([
      [1, 2],
      [3, -7],
      [-1, 1],
      [-2, new Uint8Array(this.point.x)],
      [-3, new Uint8Array(this.point.y)],
    ]);
    const length = Buffer.alloc(2);
    length.writeUInt16BE(this.id.length);
    const credential = Buffer.concat([Buffer.alloc(16), length, this.id, isoCBOR.encode(publicKey)]);
    const authData = new Uint8Array(Buffer.concat([this.head(question.rp?.id ?? '', NEW_CREDENTIAL), credential]));
    const attestation = isoCBOR.encode(new Map<string, string | Map<string, string> | Uint8Array>([['fmt', 'none'], ['attStmt', new Map()], ['authData', authData]])); // prettier-ignore
    return this.answer({
      clientDataJSON: this.clientData('webauthn.create', question, origin).toString('base64url'),
      attestationObject: Buffer.from(attestation).toString('base64url'),
    });
  }

  /** `navigator.credentials.get()`, as JSON. */
  signIn(question: Question, origin: string): string {
    this.count += 1;
    const clientData = this.clientData('webauthn.get', question, origin);
    const authData = this.head(question.rpId ?? '', 0);
    return this.answer({
      clientDataJSON: clientData.toString('base64url'),
      authenticatorData: authData.toString('base64url'),
      signature: sign('sha256', Buffer.concat([authData, sha256(clientData)]), this.key).toString('base64url'),
    });
  }

  private head(host: string, more: number): Buffer {
    const rest = Buffer.alloc(5);
    rest.writeUInt8(PRESENT | (this.verifiesUser ? VERIFIED : 0) | more);
    rest.writeUInt32BE(this.count, 1);
    return Buffer.concat([sha256(host), rest]);
  }

  private clientData(type: string, { challenge }: Question, origin: string): Buffer {
    return Buffer.from(JSON.stringify({ type, challenge, origin, crossOrigin: false }));
  }

  private answer(response: Readonly<Record<string, string>>): string {
    const id = this.id.toString('base64url');
    return JSON.stringify({ id, rawId: id, type: 'public-key', clientExtensionResults: {}, response });
  }
}
