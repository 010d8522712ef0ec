import type { AlertDeclaration } from './declaration.js';

/** Alerts about country data, accounts and the system’s own operation. */
export const SYSTEM_ALERTS = {
  'AL-08': {
    trigger: 'country event, advisory or suspension with open returns',
    severity: 'high',
    // A partner without an account is notified only through a liaison.
    audience: ['officer', 'analyst', 'monitor', 'partner-coordinator', 'partner-liaison'],
    acknowledgeWithin: { hours: 4 },
    escalatesTo: 'authority-head',
    critical: { acknowledgeWithin: { hours: 1 } },
  },
  'AL-22': {
    trigger: 'indicator source stale or silently broken',
    severity: 'warning',
    audience: ['analyst'],
    acknowledgeWithin: { workingDays: 3 },
    escalatesTo: 'operator',
  },
  'AL-23': {
    trigger: 'audit chain or replay mismatch',
    severity: 'critical',
    audience: ['auditor', 'monitor', 'operator'],
    acknowledgeWithin: { hours: 1 },
    escalatesTo: 'oversight-body',
  },
  'AL-28': {
    trigger: 'a channel of alerts does not deliver',
    severity: 'high',
    audience: ['operator'],
    acknowledgeWithin: { hours: 4 },
    escalatesTo: 'senior-officer',
  },
  'AL-33': {
    trigger: 'a message between services was given up',
    severity: 'high',
    audience: ['operator', 'officer'],
    acknowledgeWithin: { hours: 4 },
    escalatesTo: 'senior-officer',
    critical: { acknowledgeWithin: { hours: 1 } },
  },
  'AL-34': {
    trigger: 'a user no longer receives alerts: absent for five weeks, moved or removed',
    severity: 'warning',
    audience: ['operator', 'senior-officer', 'partner-coordinator', 'monitor'],
    acknowledgeWithin: { workingDays: 1 },
    escalatesTo: 'senior-officer',
  },
  'AL-38': {
    trigger: 'an erasure that was asked for did not take place: the case is open again',
    severity: 'warning',
    audience: ['dpo'],
    acknowledgeWithin: { workingDays: 3 },
    escalatesTo: 'senior-officer',
  },
  'AL-42': {
    trigger: 'harm or threats after a return have marked a destination',
    severity: 'high',
    audience: ['analyst'],
    acknowledgeWithin: { workingDays: 1 },
    escalatesTo: 'monitor',
  },
  'AL-43': {
    trigger: 'due work of a service keeps failing or hangs',
    severity: 'high',
    audience: ['operator'],
    acknowledgeWithin: { hours: 4 },
    escalatesTo: 'monitor',
  },
  'AL-104': {
    trigger: 'an upload failed because the evidence disk is full or read-only',
    severity: 'high',
    audience: ['operator'],
    acknowledgeWithin: { hours: 4 },
    escalatesTo: 'monitor',
  },
  'AL-46': {
    trigger: 'invented data from a demonstration no longer counts',
    severity: 'high',
    audience: ['operator'],
    acknowledgeWithin: { workingDays: 1 },
    escalatesTo: 'monitor',
  },
  'AL-86': {
    trigger: 'an invitation, a vetting or a change of a partner awaits a second operator',
    severity: 'info',
    audience: ['operator'],
    acknowledgeWithin: null,
    escalatesTo: null,
  },
  'AL-114': {
    trigger: 'a change that makes a destination look safer awaits a second analyst',
    severity: 'info',
    audience: ['analyst'],
    acknowledgeWithin: null,
    escalatesTo: null,
  },
} as const satisfies Record<string, AlertDeclaration>;
