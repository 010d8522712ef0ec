/** Each service keeps a log of its own. */
export const LOGS = ['intake', 'country-risk', 'reintegration-partner', 'notification', 'issuer', 'gateway'] as const;
/** Who verifies: it takes the entries of everybody, and others read those of their own organisation alone. */
export const VERIFIERS = ['auditor', 'monitor'] as const;
export type LogName = (typeof LOGS)[number];
