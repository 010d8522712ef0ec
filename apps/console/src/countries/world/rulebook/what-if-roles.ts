import type { Role } from '../../../shared/app/area.js';

/** The roles that may run the rulebook on a hypothetical case. */
export const WHAT_IF_ROLES: ReadonlySet<Role> = new Set<Role>(['analyst', 'officer', 'senior-officer', 'monitor']);
