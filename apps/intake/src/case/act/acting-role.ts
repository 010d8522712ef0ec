import type { Role } from '@safeguard/contracts';

/** Later roles outrank earlier ones. If several of a user's roles allow an action, the highest is recorded. */
const RANK: readonly Role[] = ['officer', 'senior-officer'];

/** Returns the highest of the `held` roles that is `allowed`, or undefined if there is none. */
export function actingRole(held: readonly string[], allowed: readonly Role[]): Role | undefined {
  return allowed.filter((role) => held.includes(role)).sort((a, b) => RANK.indexOf(b) - RANK.indexOf(a))[0];
}
