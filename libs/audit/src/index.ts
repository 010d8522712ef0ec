export { AuditLogModule, AuditLogWorker } from './audit-log.module.js';
export { AuditLogConfig } from './log/audit-log.config.js';
export { Commitments } from './log/commitments.js';
export { changedRecords } from './verify/case-record.js';

/** The audit log's tables, functions and triggers. Each service adds its own policies and grants for `audit_entry`. */
export const AUDIT_SQL: URL = new URL('./database/', import.meta.url);
