import { Problem } from '@safeguard/platform';
import type { Caller } from './caller.js';

type SignedIn = Pick<Caller, 'machine' | 'authenticatedAt'>;

/** Whether the caller is known to be a signed-in person. */
export const isPerson = ({ machine, authenticatedAt }: SignedIn): boolean => machine !== true && authenticatedAt !== undefined;

/**
 * Throws `human-decision` (403) for a machine. Use it for the one step of an action that needs a person, when machines may take the other
 * steps.
 */
export function refuseUnlessPerson(caller: SignedIn): void {
  if (!isPerson(caller))
    throw new Problem('human-decision', 403, 'A machine account cannot take this decision. A person must sign in and take it.');
}
