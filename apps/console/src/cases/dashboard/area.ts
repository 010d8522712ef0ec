import type { Area } from '../../shared/app/area.js';

/** Charts of the open cases that an officer or monitor may see. */
export const DASHBOARD: Area = {
  folder: 'dashboard',
  roles: ['officer', 'senior-officer', 'monitor'],
  screens: [
    { path: '/dashboard', menu: 'menu', isReport: true, load: () => import('./dashboard.js'), asks: [{ path: '/api/returns/figures' }] },
  ],
};
