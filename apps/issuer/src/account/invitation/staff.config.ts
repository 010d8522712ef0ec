import { ROLES } from '@safeguard/contracts';
import type { Role } from '@safeguard/contracts';
import { ORGANISATION_ID } from '@safeguard/identity';
import { SYSTEM } from '@safeguard/persistence';
import { ConfigError, isRecord } from '@safeguard/platform';
import { mayBeStaffRole } from '../../organisation/may-invite.js';

const refuse = (problem: string): ConfigError => new ConfigError([`ISSUER_STAFF ${problem}`]);
const STAFF_ROLES = ROLES.filter(mayBeStaffRole);

function rolesOf(organisation: string, given: unknown): readonly Role[] {
  if (!ORGANISATION_ID.test(organisation) || organisation === SYSTEM.organisation)
    throw refuse('must name organisations by ids of lower-case letters, digits and hyphens');
  const roles = Array.isArray(given) ? STAFF_ROLES.filter((role) => given.includes(role)) : [];
  if (!Array.isArray(given) || roles.length === 0 || roles.length < given.length)
    throw refuse(`must give ${organisation} a list of roles out of ${STAFF_ROLES.join(', ')}`);
  if (roles.includes('monitor') && (roles.includes('officer') || roles.includes('senior-officer')))
    throw refuse(`gives ${organisation} both officers and monitors; put the monitors in another organisation`);
  return roles;
}

/** Reads ISSUER_STAFF: for each organisation whose staff sign in here, the roles that they may hold. */
export function staffRoles(text = '{}'): ReadonlyMap<string, readonly Role[]> {
  const parsed: unknown = JSON.parse(text);
  if (!isRecord(parsed)) throw refuse('must be a JSON object of organisations and their roles');
  return new Map(Object.entries(parsed).map(([organisation, roles]) => [organisation, rolesOf(organisation, roles)]));
}
