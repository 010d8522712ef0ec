import type { Area } from '../../shared/app/area.js';

/** The decision letter, for the authority and for the person's lawyer or guardian. */
export const LETTER: Area = {
  folder: 'printouts',
  roles: ['officer', 'senior-officer', 'representative', 'guardian'],
  screens: [{ path: '/returns/:caseRef/letter', load: () => import('./letter-screen.js') }],
};

/** The escort's gate sheet. */
export const GATE_SHEET: Area = {
  folder: 'printouts',
  roles: ['officer', 'senior-officer'],
  screens: [{ path: '/returns/:caseRef/gate-sheet', load: () => import('./gate-sheet.js') }],
};
