import { Injectable } from '@nestjs/common';
import { createHmac, hkdfSync, timingSafeEqual } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { ReintegrationPartnerConfig } from '../reintegration-partner.config.js';

const KEY = /-----BEGIN PRIVATE KEY-----[^-]+-----END PRIVATE KEY-----/g;

/**
 * Signs the links of letters. Their keys are derived from the service's own secrets, which lie apart from the database and its
 * dumps: the first signs, all of them are believed, as for the audit log. A link is not stored: the same letter has the same link
 * whenever it is written, so a mail that is sent twice is one.
 */
@Injectable()
export class AnswerLinks {
  private readonly keys: readonly Buffer[];

  constructor({ AUDIT_KEY_FILE }: ReintegrationPartnerConfig) {
    const secrets = readFileSync(AUDIT_KEY_FILE, 'utf8').match(KEY) ?? [];
    this.keys = secrets.map((secret) => Buffer.from(hkdfSync('sha256', secret, 'return-safeguard', 'answer-link', 32)));
  }

  tokenOf(letterId: string): string {
    const [key] = this.keys;
    if (key === undefined) throw new Error('AUDIT_KEY_FILE holds no key');
    return `${letterId}.${signature(key, letterId)}`;
  }

  /** The letter of a link that this installation signed; null for every other text. */
  letterOf(token: string): string | null {
    const [letterId = '', given = '', ...rest] = token.split('.');
    if (rest.length > 0 || !/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(letterId)) return null;
    // As text: base64url can write the same bytes in several ways, and only ours is ours.
    const isOurs = this.keys.some((key) => {
      const expected = signature(key, letterId);
      return expected.length === given.length && timingSafeEqual(Buffer.from(expected), Buffer.from(given));
    });
    return isOurs ? letterId : null;
  }
}

const signature = (key: Buffer, letterId: string): string => createHmac('sha256', key).update(letterId).digest('base64url');
