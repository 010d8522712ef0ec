import type { Area } from '../../shared/app/area.js';

/** Figures on all returns, without anybody in them. */
export const STATISTICS: Area = {
  folder: 'statistics',
  roles: ['monitor', 'senior-officer', 'analyst'],
  screens: [{ path: '/statistics', menu: 'menu', isReport: true, load: () => import('./statistics.js') }],
};
