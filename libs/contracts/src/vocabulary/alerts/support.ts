import type { AlertDeclaration } from './declaration.js';

/** Alerts about partners’ support and reintegration plans. */
export const SUPPORT_ALERTS = {
  'AL-09': {
    trigger: 'partner silent past T-04, or no partner left to ask',
    severity: 'warning',
    audience: ['partner-coordinator', 'officer'],
    acknowledgeWithin: { workingDays: 1 },
    escalatesTo: 'operator',
  },
  'AL-10': {
    trigger: 'confirmed support lost',
    severity: 'high',
    audience: ['officer', 'partner-coordinator'],
    acknowledgeWithin: { hours: 4 },
    escalatesTo: 'senior-officer',
    critical: { acknowledgeWithin: { hours: 1 } },
  },
  'AL-32': {
    trigger: 'a confirmation given by telephone awaits a call-back by a second person',
    severity: 'warning',
    audience: ['partner-liaison'],
    acknowledgeWithin: { workingDays: 1 },
    escalatesTo: 'operator',
  },
  'AL-64': {
    trigger: 'a report, plan or claim is overdue; only the organisation that owes it is alerted',
    severity: 'warning',
    audience: ['monitor', 'officer', 'partner-coordinator', 'partner-caseworker'],
    acknowledgeWithin: null,
    escalatesTo: null,
  },
  'AL-84': {
    trigger: 'a support request awaits a partner that has no address for requests',
    severity: 'info',
    audience: ['partner-coordinator', 'partner-liaison'],
    acknowledgeWithin: null,
    escalatesTo: null,
  },
  'AL-93': {
    trigger: 'a budget or final report waits for the partner’s coordinator, or a claim or funding request (a warning) for the authority',
    severity: 'info',
    audience: ['officer', 'senior-officer', 'partner-coordinator'],
    acknowledgeWithin: null,
    escalatesTo: null,
  },
  'AL-94': {
    trigger: 'the authority rejected payments in a partner’s claim',
    severity: 'warning',
    audience: ['partner-coordinator', 'partner-caseworker'],
    acknowledgeWithin: null,
    escalatesTo: null,
  },
  'AL-97': {
    trigger: 'a partner’s final report says that contact was lost, or that the person died',
    severity: 'high',
    audience: ['officer', 'senior-officer', 'monitor'],
    acknowledgeWithin: { workingDays: 1 },
    escalatesTo: 'oversight-body',
    critical: { acknowledgeWithin: { hours: 4 } },
  },
  'AL-98': {
    trigger: 'a senior officer raised a plan’s ceiling or extended its funded months, or declined to',
    severity: 'info',
    audience: ['partner-coordinator'],
    acknowledgeWithin: null,
    escalatesTo: null,
  },
} as const satisfies Record<string, AlertDeclaration>;
