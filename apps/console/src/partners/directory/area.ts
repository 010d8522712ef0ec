import type { Area } from '../../shared/app/area.js';

/** Other directories of partners: taken from them, and given to them. */
export const DIRECTORY: Area = {
  folder: 'directory',
  roles: ['operator'],
  screens: [
    { path: '/partner-files', menu: 'menu', load: () => import('./files.js') },
    { path: '/partner-files/:importId', load: () => import('./preview.js') },
  ],
};
