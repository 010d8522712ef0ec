import { Problem } from '@safeguard/platform';
import type { Caller } from './caller.js';

/** For the one step of an act that no machine takes, though it may take the others. `human-decision` 403, also where nobody is known to have signed in. */
export function refuseUnlessPerson({ machine, authenticatedAt }: Pick<Caller, 'machine' | 'authenticatedAt'>): void {
  if (machine === true || authenticatedAt === undefined)
    throw new Problem('human-decision', 403, 'A machine account takes no such decision.');
}
