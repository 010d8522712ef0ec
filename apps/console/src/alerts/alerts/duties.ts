import type { components } from '../../shared/api/schema.js';
import type { Role } from '../../shared/app/area.js';

export type Duty = components['schemas']['DutyDto']['role'];

/** For whom these people say who is called; the server has the last word. */
const NAMES: Readonly<Partial<Record<Role, readonly Duty[]>>> = {
  officer: [],
  'partner-caseworker': [],
  'senior-officer': ['officer', 'senior-officer', 'authority-head'],
  monitor: ['monitor', 'monitor-lead', 'oversight-body'],
  dpo: ['dpo', 'supervisory-authority'],
  'partner-coordinator': ['partner-coordinator', 'partner-caseworker', 'leg-contact'],
  operator: ['operator', 'partner-liaison'],
};

/** Besides those named above everybody speaks for their own role. */
export const namedBy = (roles: readonly Role[]): readonly Duty[] => [...new Set(roles.flatMap((role) => NAMES[role] ?? [role]))];

const ARRANGE: readonly Role[] = ['senior-officer', 'operator', 'monitor', 'partner-coordinator'];
/** Who says when the organisation works, and who has left it. */
export const mayArrange = (roles: readonly Role[]): boolean => roles.some((role) => ARRANGE.includes(role));
