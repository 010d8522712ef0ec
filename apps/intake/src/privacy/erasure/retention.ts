import { addMonths } from '@safeguard/contracts';
import { PROCESS_RULES } from '../../person/rules/process-rules.js';

const FILE_KEPT_MONTHS = PROCESS_RULES.retention.file.months;
const REPORTS_KEPT_MONTHS = PROCESS_RULES.retention.healthReports.months;
const RECORD_KEPT_MONTHS = PROCESS_RULES.retention.record.months;
/** Fewer cases alike are a small cell: who knows one of them from outside would find the rest of what is on file. */
export const CROWD = 5;

/** When the file of a case goes that closed then. */
export const erasedFrom = (closedAt: Date): Date => addMonths(closedAt, FILE_KEPT_MONTHS);

/** When a case must have closed for its file to go now. */
export const closedBefore = (now: Date): Date => addMonths(now, -FILE_KEPT_MONTHS);
/** When somebody must have arrived for the health reports to go now. */
export const arrivedBefore = (now: Date): Date => addMonths(now, -REPORTS_KEPT_MONTHS);
/** When a case must have closed for its whole record to go now. */
export const recordClosedBefore = (now: Date): Date => addMonths(now, -RECORD_KEPT_MONTHS);
