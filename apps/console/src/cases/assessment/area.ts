import type { Area } from '../../shared/app/area.js';
import { ASSESSMENT_READERS } from './readers.js';

/** The written risk assessment, for its authors and its readers. */
export const ASSESSMENT: Area = {
  folder: 'assessment',
  roles: ASSESSMENT_READERS,
  screens: [
    { path: '/returns/:caseRef/assessment', load: () => import('./assessment-page.js'), words: ['facts'] },
    { path: '/returns/:caseRef/assessment/guide', load: () => import('./interview-guide.js'), words: ['facts'] },
  ],
};
