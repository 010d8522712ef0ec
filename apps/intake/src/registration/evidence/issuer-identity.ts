import { inLatin } from '../../vault/identity-vault/name-sounds.js';
import type { Issuer } from '../../vault/identity-vault/sealed-values.js';

/**
 * What tells one issuer from another, however it was written: the register number, else the name with its body. Only a keyed
 * commitment to it is stored in the clear.
 */
export function issuerIdentity({ registerNumber, name, organisation, partnerId }: Issuer): string {
  if (registerNumber !== undefined) return `register:${inLatin(registerNumber).replaceAll(' ', '')}`;
  return `name:${inLatin(name ?? '')}:${inLatin(organisation ?? partnerId ?? '')}`;
}
