import type { components } from '../../shared/api/schema.js';

interface Named {
  readonly role?: string;
  readonly erased?: boolean;
  readonly identity?: {
    readonly names?: readonly { readonly given?: string; readonly family?: string; readonly full?: string }[];
    readonly birthDate?: string;
  } | null;
}

const principal = (identity: components['schemas']['IdentityView'] | undefined): Named | undefined =>
  (identity?.persons as readonly Named[] | undefined)?.find(({ role }) => role === 'principal');

/** How the person is called; empty where nobody recorded a name, or it may not be read. */
export function nameOf(identity: components['schemas']['IdentityView'] | undefined): string {
  const [name] = principal(identity)?.identity?.names ?? [];
  return name?.full ?? [name?.given, name?.family].filter((part) => part !== undefined).join(' ');
}

/** Nobody can say any more how the person was called. */
export const isErased = (identity: components['schemas']['IdentityView'] | undefined): boolean => principal(identity)?.erased === true;

export const birthDateOf = (identity: components['schemas']['IdentityView'] | undefined): string | undefined =>
  principal(identity)?.identity?.birthDate;
