import type { Area } from '../../shared/app/area.js';

/** People without a directory of their own: whoever let them in, or answers for them, sees them here. */
export const PEOPLE: Area = {
  folder: 'people',
  roles: ['operator', 'partner-coordinator', 'officer', 'senior-officer'],
  screens: [{ path: '/people', menu: 'menu', load: () => import('./people.js') }],
};
