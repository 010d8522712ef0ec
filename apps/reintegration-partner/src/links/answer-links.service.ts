import { Injectable } from '@nestjs/common';
import { createHmac, hkdfSync } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { readToken, signToken } from '@safeguard/pages';
import type { Signer } from '@safeguard/pages';
import { ReintegrationPartnerConfig } from '../reintegration-partner.config.js';

const KEY = /-----BEGIN PRIVATE KEY-----[^-]+-----END PRIVATE KEY-----/g;

/**
 * Signs the links in letters. The keys are derived from the service's own secrets, which are kept apart from the database and its dumps.
 * The first key signs and all keys verify. Links are not stored: a letter always gets the same link, so a duplicate mail is identical.
 */
@Injectable()
export class AnswerLinks {
  private readonly signer: Signer;

  constructor({ AUDIT_KEY_FILE }: ReintegrationPartnerConfig) {
    const secrets = readFileSync(AUDIT_KEY_FILE, 'utf8').match(KEY) ?? [];
    const keys = secrets.map((secret) => Buffer.from(hkdfSync('sha256', secret, 'return-safeguard', 'answer-link', 32)));
    this.signer = (text) => keys.map((key) => createHmac('sha256', key).update(text).digest('base64url'));
  }

  tokenOf(letterId: string): string {
    return signToken([letterId], this.signer);
  }

  /** Returns the letter id of a link that this installation signed, or null for any other text. */
  letterOf(token: string): string | null {
    return readToken(token, this.signer)?.[0] ?? null;
  }
}
