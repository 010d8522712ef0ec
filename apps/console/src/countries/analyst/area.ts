import type { Area } from '../../shared/app/area.js';

/** Who keeps what is known of destinations up to date; the countries themselves are in `world`. */
export const ANALYST: Area = {
  folder: 'analyst',
  roles: ['analyst'],
  screens: [
    { path: '/events', menu: 'menu.events', load: () => import('./events.js') },
    { path: '/imports', menu: 'menu.imports', load: () => import('./imports.js') },
    { path: '/imports/:importId', load: () => import('./import.js') },
  ],
};
