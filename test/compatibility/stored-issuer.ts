import type { AdjustableClock } from '@safeguard/testing';
import { Secret, TOTP } from 'otpauth';
import { IssuerWorld } from '../../apps/issuer/test/issuer-world.js';

const STAFF = { office: ['operator'], ministry: ['officer'] };

interface IssuerData {
  readonly DATABASE_URL: string;
  readonly ISSUER_KEY_FILE: string;
  readonly AUDIT_KEY_FILE: string;
}

/** The issuer with built-in staff accounts, on an existing database. */
export const startIssuer = (clock: AdjustableClock, data: IssuerData): Promise<IssuerWorld> =>
  IssuerWorld.start(clock, { ...data, ISSUER_STAFF: JSON.stringify(STAFF) });

/** What an authenticator app shows. */
export const oneTimeCode = (secret: string, at: Date): string =>
  TOTP.generate({ secret: Secret.fromBase32(secret), timestamp: at.getTime() });
