import type { Area } from '../../shared/app/area.js';

/** Who keeps what is known of destinations up to date; the countries themselves are in `world`. */
export const ANALYST: Area = {
  folder: 'analyst',
  roles: ['analyst'],
  screens: [
    { path: '/readiness', menu: 'menu.readiness', words: ['readiness', 'world'], load: () => import('../readiness/readiness.js') },
    { path: '/events', menu: 'menu.events', load: () => import('./events.js') },
    { path: '/imports', menu: 'menu.imports', load: () => import('./imports.js') },
    { path: '/imports/:importId', load: () => import('./import.js') },
    { path: '/publishers', menu: 'menu.publishers', words: ['publishers'], load: () => import('../publishers/publishers.js') },
    { path: '/publishers/new', words: ['publishers'], load: () => import('../publishers/new-publisher.js') },
    { path: '/publishers/:publisherId', words: ['publishers', 'world'], load: () => import('../publishers/publisher.js') },
    { path: '/publishers/:publisherId/edition', words: ['publishers'], load: () => import('../publishers/new-edition.js') },
  ],
};
