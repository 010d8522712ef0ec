import { Injectable } from '@nestjs/common';
import { readToken, signToken } from '@safeguard/pages';
import type { Signer } from '@safeguard/pages';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';

/**
 * The case and journey that an escort's sheet was printed for. After a transfer, the old authority's sheets no longer resolve to the case.
 */
export interface GateLink {
  readonly authority: string;
  readonly caseRef: string;
  readonly journeyId: string;
  /** How often the return's sheets had been cancelled when this one was printed. */
  readonly cancellations: number;
}

/** The signature is shortened to 128 bits, so that an old camera can still read the QR code. */
const SIGNATURE_DIGITS = 32;

/** Signs the links on escorts' sheets with a key from the key store. */
@Injectable()
export class GateLinks {
  private readonly signer: Signer = (text) => [this.vault.keyedDigests('gate-links')(text).slice(0, SIGNATURE_DIGITS)];

  constructor(private readonly vault: IdentityVault) {}

  /** Returns the link's path, relative to the public base URL. */
  pathOf({ authority, caseRef, journeyId, cancellations }: GateLink): string {
    const parts = [authority, caseRef, journeyId, ...(cancellations === 0 ? [] : [String(cancellations)])];
    return `/api/gate/${signToken(parts, this.signer)}`;
  }

  /** Undefined for any text that this installation did not sign. */
  read(token: string): GateLink | undefined {
    const [authority, caseRef = '', journeyId = '', cancellations = '0'] = readToken(token, this.signer) ?? [];
    return authority === undefined ? undefined : { authority, caseRef, journeyId, cancellations: Number(cancellations) };
  }
}
