import type { Area } from '../../shared/app/area.js';
import { caseScreens, OF_A_CASE } from '../case/case-tabs.js';
import { queryOf } from './worklist-filter.js';

export const OFFICER: Area = {
  folder: 'officer',
  roles: ['officer', 'senior-officer'],
  guide: true,
  screens: [
    {
      path: '/returns',
      menu: 'menu.worklist',
      load: () => import('./worklist.js'),
      asks: [{ path: '/api/returns', query: queryOf({ view: 'mine' }) }, { path: '/api/returns/counts' }],
    },
    { path: '/returns/new', menu: 'menu.register', load: () => import('./register/register.js'), words: ['tasks', 'facts', 'travellers'] },
    {
      path: '/returns/:caseRef/tasks/:taskId',
      load: () => import('../tasks/task-page.js'),
      words: ['tasks', 'case', 'facts', 'travellers'],
      asks: [{ path: '/api/returns/{caseRef}' }, { path: '/api/returns/{caseRef}/tasks' }],
    },
    ...caseScreens(() => import('../case-page/officer-case.js')),
    { path: '/returns/:caseRef/outcome', load: () => import('../outcome/outcome.js'), ...OF_A_CASE },
    { path: '/returns/:caseRef/check', load: () => import('../check/check.js'), ...OF_A_CASE },
  ],
};
