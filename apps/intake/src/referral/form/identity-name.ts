import type { Identity } from '../../vault/identity-vault/encrypted-values.js';

/** Returns an identity's first listed name, in full. */
export function nameOf(identity: Identity | undefined): string | null {
  const [name] = identity?.names ?? [];
  return name === undefined ? null : (name.full ?? [name.given, name.family].filter(Boolean).join(' '));
}
