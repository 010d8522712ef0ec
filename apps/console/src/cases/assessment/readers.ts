import type { Area } from '../../shared/app/area.js';

/** The roles that may open a written assessment. */
export const ASSESSMENT_READERS: Area['roles'] = ['assessor', 'officer', 'senior-officer', 'representative', 'guardian', 'monitor'];
