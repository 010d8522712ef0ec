import type { Area } from '../../shared/app/area.js';
import { DECISION_READERS } from './readers.js';

export const DECISION_DOCUMENT: Area = {
  folder: 'decision-document',
  roles: DECISION_READERS,
  screens: [{ path: '/returns/:caseRef/decision-document', load: () => import('./decision-document.js') }],
};
