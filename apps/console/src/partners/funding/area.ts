import type { Area } from '../../shared/app/area.js';

/** What an authority pays partners: without it they are asked to help and not told who pays. */
export const FUNDING: Area = {
  folder: 'funding',
  roles: ['officer', 'senior-officer'],
  screens: [{ path: '/who-pays', menu: 'menu', load: () => import('./funding.js') }],
};
