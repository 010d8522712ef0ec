import type { Area } from '../../shared/app/area.js';

/** General stops: every return of an authority, or to a destination, at once. */
export const SUSPENSIONS: Area = {
  folder: 'suspensions',
  roles: ['monitor', 'senior-officer', 'officer'],
  screens: [{ path: '/suspensions', menu: 'menu', load: () => import('./suspensions.js') }],
};
