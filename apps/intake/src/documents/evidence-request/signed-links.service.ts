import { timingSafeEqual } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { LinkedRequest } from './request-status.js';

/** Whoever follows a link works for the case's authority, without account and role: only what pages of links do is open to them. */
export const linked = ({ requestId }: LinkedRequest, organisation: string, actsAs = 'nobody'): Caller => ({
  ...{ issuer: 'link', userId: `link|${requestId}`, organisation, roles: [], name: '', actsAs },
});

const TOKEN = /^([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\.([1-9]\d{0,2})\.([0-9a-f]{64})$/;

/** Links that say which request they are for and carry a signature of the key store: whoever reads the database can make none. */
@Injectable()
export class SignedLinks {
  constructor(private readonly vault: IdentityVault) {}

  /** Path below the public address. */
  pathOf(link: LinkedRequest): string {
    return `/api/evidence-links/${link.requestId}.${String(link.linkNumber)}.${this.signatureOf(link)}`;
  }

  /** undefined for every text that was not signed here. */
  read(token: string): LinkedRequest | undefined {
    const [, requestId = '', number = '', signature = ''] = TOKEN.exec(token) ?? [];
    const link = { requestId, linkNumber: Number(number) };
    if (signature === '' || !timingSafeEqual(Buffer.from(signature), Buffer.from(this.signatureOf(link)))) return undefined;
    return link;
  }

  private signatureOf({ requestId, linkNumber }: LinkedRequest): string {
    return this.vault.keyedDigests('evidence-links')(`${requestId}.${String(linkNumber)}`);
  }
}
