import type { Area } from '../../shared/app/area.js';
import { VERIFIERS } from './logs.js';

/** What everybody did, to read and to verify. */
export const RECORD: Area = {
  folder: 'record',
  roles: ['auditor', 'monitor', 'dpo'],
  guide: true,
  guideFor: { 'guide.verify': VERIFIERS },
  screens: [{ path: '/record', menu: 'menu', load: () => import('./record.js') }],
};
