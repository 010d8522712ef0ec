import { randomUUID } from 'node:crypto';
import { addDaysTo } from '@safeguard/contracts';
import { createEnvelope } from '../src/referral/transnational/envelope.js';
import type { Envelope } from '../src/referral/transnational/envelope.js';
import { keysFrom } from '../src/referral/transnational/package-keys.js';
import type { PublicKeys } from '../src/referral/transnational/package-keys.js';

/** The keys of `bridge` in the demonstration's `recipients.yaml`. */
export const BRIDGE = keysFrom((use) => Buffer.alloc(32, `demonstration ${use}`));

export function packageFromBridge(to: PublicKeys, now: Date, parts: object = {}): Promise<Envelope> {
  const body = { referral: { con_Consent: true, ageGroup: 'adult', ...parts } };
  return createEnvelope({ packageId: randomUUID(), issuedAt: now, expiresAt: addDaysTo(now, 30), body }, BRIDGE, to);
}
