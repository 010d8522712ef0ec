import { Injectable } from '@nestjs/common';
import { createCipheriv, createDecipheriv, createHmac, hkdfSync, randomBytes, timingSafeEqual } from 'node:crypto';
import { NotificationConfig } from '../notification.config.js';

const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** A key with what is derived from it. */
interface Keys {
  readonly seal: Buffer;
  readonly sign: Buffer;
  readonly requests: Buffer;
}

const derived = (key: string, purpose: keyof Keys): Buffer =>
  Buffer.from(hkdfSync('sha256', key, 'return-safeguard notification', purpose, 32));

/** Seals what must not be read in a dump, and signs links. The first key of NOTIFICATION_KEYS seals and signs; all of them open. */
@Injectable()
export class SecretBox {
  private readonly keys: readonly [Keys, ...Keys[]];

  constructor({ NOTIFICATION_KEYS }: NotificationConfig) {
    const [first = '', ...others] = NOTIFICATION_KEYS.split(',');
    this.keys = [keysOf(first), ...others.map(keysOf)];
  }

  /** `place` names the row it belongs to: a sealed value copied elsewhere does not open. */
  seal(place: string, secret: string): Buffer {
    const nonce = randomBytes(NONCE_BYTES);
    const cipher = createCipheriv('aes-256-gcm', this.keys[0].seal, nonce).setAAD(Buffer.from(place));
    const sealed = Buffer.concat([cipher.update(secret, 'utf8'), cipher.final()]);
    return Buffer.concat([nonce, cipher.getAuthTag(), sealed]);
  }

  open(place: string, sealed: Buffer): string {
    for (const key of this.keys) {
      const decipher = createDecipheriv('aes-256-gcm', key.seal, sealed.subarray(0, NONCE_BYTES))
        .setAAD(Buffer.from(place))
        .setAuthTag(sealed.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES));
      try {
        return Buffer.concat([decipher.update(sealed.subarray(NONCE_BYTES + TAG_BYTES)), decipher.final()]).toString('utf8');
      } catch {
        // another key
      }
    }
    throw new Error('a sealed secret opens with none of NOTIFICATION_KEYS');
  }

  keysFor(purpose: 'requests'): Buffer[] {
    return this.keys.map((keys) => keys[purpose]);
  }

  /** `id` with a signature over it, safe in a path. */
  token(purpose: 'unsubscribe' | 'calendar', id: string): string {
    return `${id}.${mac(this.keys[0], purpose, id).toString('base64url')}`;
  }

  /** The id of a token that this installation signed for this purpose; null for every other text. */
  idOf(purpose: 'unsubscribe' | 'calendar', token: string): string | null {
    const [id = '', signature = '', ...rest] = token.split('.');
    if (rest.length > 0 || !/^[0-9a-f-]{36}$/.test(id)) return null;
    // As text: base64url can write the same bytes in several ways, and only ours is ours.
    const given = Buffer.from(signature);
    const isOurs = this.keys.some((key) => {
      const expected = Buffer.from(mac(key, purpose, id).toString('base64url'));
      return expected.length === given.length && timingSafeEqual(expected, given);
    });
    return isOurs ? id : null;
  }
}

const keysOf = (key: string): Keys => ({ seal: derived(key, 'seal'), sign: derived(key, 'sign'), requests: derived(key, 'requests') });

const mac = ({ sign }: Keys, purpose: string, id: string): Buffer => createHmac('sha256', sign).update(`${purpose}:${id}`).digest();
