import type { Role } from '../../../shared/app/area.js';

/** Who may ask the rulebook about a case that nobody registered. */
export const WHAT_IF_ROLES: ReadonlySet<Role> = new Set<Role>(['analyst', 'officer', 'senior-officer', 'monitor']);
