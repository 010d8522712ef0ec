import type { Role } from '@safeguard/contracts';

/** Later outranks earlier where somebody holds several roles that allow an act: the record names the weightier one. */
const RANK: readonly Role[] = ['officer', 'senior-officer'];

/** The role in which somebody who holds `held` does what `allowed` may do; undefined where none of them may. */
export function actingRole(held: readonly string[], allowed: readonly Role[]): Role | undefined {
  return allowed.filter((role) => held.includes(role)).sort((a, b) => RANK.indexOf(b) - RANK.indexOf(a))[0];
}
