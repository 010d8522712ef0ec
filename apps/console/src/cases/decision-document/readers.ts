import type { Area } from '../../shared/app/area.js';

/** The written decision is for the authority, the person's lawyer or guardian, and monitors. */
export const DECISION_READERS: Area['roles'] = ['officer', 'senior-officer', 'representative', 'guardian', 'monitor'];
