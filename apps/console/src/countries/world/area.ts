import type { Area } from '../../shared/app/area.js';

/** What is known of destinations, and the rules by which returns are judged: open to all who judge or watch. */
export const WORLD: Area = {
  folder: 'world',
  roles: ['analyst', 'officer', 'senior-officer', 'monitor', 'auditor', 'representative'],
  guide: true,
  guideFor: { 'guide.readiness': ['analyst'] },
  screens: [
    { path: '/countries', menu: 'menu.countries', load: () => import('./countries.js') },
    { path: '/countries/:code', load: () => import('./country/country.js') },
    { path: '/rulebook', menu: 'menu.rulebook', load: () => import('./rulebook/rulebook.js') },
    { path: '/rulebook/try', load: () => import('./rulebook/what-if.js') },
    { path: '/rulebook/:code', load: () => import('./rulebook/rule.js') },
  ],
};
