import type { Area } from '../../shared/app/area.js';

/** The area for moratoria, which halt all returns of an authority or to a destination. */
export const SUSPENSIONS: Area = {
  folder: 'suspensions',
  roles: ['monitor', 'senior-officer', 'officer'],
  screens: [{ path: '/suspensions', menu: 'menu', load: () => import('./suspensions.js') }],
};
