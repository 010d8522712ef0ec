import type { components } from '../../shared/api/schema.js';

interface Named {
  readonly personRef?: string;
  readonly role?: string;
  readonly identity?: {
    readonly names?: readonly { readonly given?: string; readonly family?: string; readonly full?: string }[];
  } | null;
}

type IdentityView = components['schemas']['IdentityView'];

const personsIn = (identity: IdentityView | undefined): readonly Named[] => (identity?.persons as readonly Named[] | undefined) ?? [];

function fullName(person: Named | undefined): string {
  const [name] = person?.identity?.names ?? [];
  return name?.full ?? [name?.given, name?.family].filter((part) => part !== undefined).join(' ');
}

/** Returns the principal's name. Empty if none is recorded or the user may not read it. */
export const nameOf = (identity: IdentityView | undefined): string =>
  fullName(personsIn(identity).find(({ role }) => role === 'principal'));

/** Returns the names of the accompanying persons. `current` lists who is on the return, because the identity data also has removed persons. */
export const companionNamesOf = (identity: IdentityView | undefined, current: components['schemas']['ReturnView']['persons']): string[] =>
  personsIn(identity)
    .filter(({ role, personRef }) => role !== 'principal' && current.some((person) => person['personRef'] === personRef))
    .map(fullName)
    .filter((name) => name !== '');
