import type { Role } from '../../shared/app/area.js';

/** The roles that manage reintegration plans. A liaison only relays partners' replies and manages no plans. */
export const PLAN_ROLES: readonly Role[] = ['partner-coordinator', 'partner-caseworker'];
