/** Accounts that an installation needs, by role. Vetting, invitations and several country decisions take two people. */
export const NEEDED_STAFF = { operator: 2, analyst: 2, officer: 1, 'senior-officer': 2, monitor: 1 } as const;

/** The hours after which a backup is due. Allows for a daily backup and its running time. */
export const BACKUP_DUE_AFTER_HOURS = 26;
