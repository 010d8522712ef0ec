import { inLatin } from '../../vault/identity-vault/name-sounds.js';
import type { Issuer } from '../../vault/identity-vault/encrypted-values.js';

/**
 * Identifies an issuer regardless of spelling: by register number, or else by name and organisation. Only a keyed commitment to this value
 * is stored unencrypted.
 */
export function issuerIdentity({ registerNumber, name, organisation, partnerId }: Issuer): string {
  if (registerNumber !== undefined) return `register:${inLatin(registerNumber).replaceAll(' ', '')}`;
  return `name:${inLatin(name ?? '')}:${inLatin(organisation ?? partnerId ?? '')}`;
}
