import type { Area } from '../../shared/app/area.js';

/** Reference pages and printouts for everybody who works with referrals. Other screens link here. */
export const REFERRAL_REFERENCE: Area = {
  folder: 'referral-mechanism',
  roles: ['first-responder', 'identifier', 'counsellor', 'representative', 'guardian', 'monitor', 'officer', 'senior-officer'],
  screens: [
    { path: '/mechanism', load: () => import('./mechanism.js'), words: ['facts'] },
    { path: '/rights-sheet', load: () => import('../referral-printouts/rights-sheet.js'), words: ['referral-printouts'] },
    { path: '/interview-sheet', load: () => import('../referral-form/interview-sheet.js'), words: ['referral-form', 'facts'] },
  ],
};
