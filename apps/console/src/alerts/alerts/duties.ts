import type { components } from '../../shared/api/schema.js';
import type { Role } from '../../shared/app/area.js';

export type Duty = components['schemas']['DutyDto']['role'];

/** The duties whose contacts each role may set. The server enforces this. */
const DUTIES_BY_ROLE: Readonly<Partial<Record<Role, readonly Duty[]>>> = {
  officer: [],
  'partner-caseworker': [],
  'senior-officer': ['officer', 'senior-officer', 'authority-head'],
  monitor: ['monitor', 'monitor-lead', 'oversight-body'],
  dpo: ['dpo', 'supervisory-authority'],
  'partner-coordinator': ['partner-coordinator', 'partner-caseworker', 'leg-contact'],
  operator: ['operator', 'partner-liaison'],
};

/** Returns the duties whose contacts the user may edit. A role that is not listed above may edit the contacts for its own duty. */
export const editableDuties = (roles: readonly Role[]): readonly Duty[] => [
  ...new Set(roles.flatMap((role) => DUTIES_BY_ROLE[role] ?? [role])),
];

const MANAGING_ROLES: readonly Role[] = ['senior-officer', 'operator', 'monitor', 'partner-coordinator'];
/** Checks whether the user may set the organisation's working days and remove people who have left. */
export const mayManageOrganisation = (roles: readonly Role[]): boolean => roles.some((role) => MANAGING_ROLES.includes(role));
