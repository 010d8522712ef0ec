/** Each service has its own audit log. */
export const LOGS = ['intake', 'country-risk', 'reintegration-partner', 'notification', 'issuer', 'gateway'] as const;
/** The roles that can verify a log. Verification needs all entries, and other roles see only their own organisation's. */
export const VERIFIERS = ['auditor', 'monitor'] as const;
export type LogName = (typeof LOGS)[number];
