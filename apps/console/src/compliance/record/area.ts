import type { Area } from '../../shared/app/area.js';
import { VERIFIERS } from './logs.js';

/** The area for reading and verifying the audit logs. */
export const RECORD: Area = {
  folder: 'record',
  roles: ['auditor', 'monitor', 'dpo'],
  guide: true,
  guideFor: { 'guide.verify': VERIFIERS },
  screens: [{ path: '/record', menu: 'menu', load: () => import('./record.js') }],
};
