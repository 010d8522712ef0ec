import type { PlannedReturn } from './planned-return.js';

/** At the critical level, a senior officer gives the first signature too. */
export const needsTwoSeniorOfficers = ({ review }: Pick<PlannedReturn, 'review'>): boolean => review?.overallLevel === 'critical';
