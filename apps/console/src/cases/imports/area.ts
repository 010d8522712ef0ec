import type { Area } from '../../shared/app/area.js';

/** Returns from a file of another system. */
export const IMPORTS: Area = {
  folder: 'imports',
  roles: ['officer', 'senior-officer'],
  screens: [
    { path: '/imports', menu: 'menu', load: () => import('./imports.js') },
    { path: '/imports/:jobId', load: () => import('./job.js') },
  ],
};
