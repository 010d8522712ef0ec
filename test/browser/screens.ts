import type { DemoUserName } from '@safeguard/identity';
import type { Examples } from './examples.js';

/**
 * Every screen of the console, by the user who sees it. Placeholders such as `:caseRef` name an example in `examples.ts`. A test reports
 * missing screens.
 */
export const SCREENS: readonly (readonly [DemoUserName, Readonly<Record<string, string>>])[] = [
  [
    'olga.officer',
    {
      worklist: '/returns',
      register: '/returns/new',
      dashboard: '/dashboard',
      case: '/returns/:caseRef',
      'case-tasks': '/returns/:caseRef/tasks',
      'case-review': '/returns/:caseRef/review',
      'case-support': '/returns/:caseRef/support',
      'case-documents': '/returns/:caseRef/documents',
      'case-decision': '/returns/:decided/decision',
      'case-history': '/returns/:caseRef/history',
      'case-check': '/returns/:caseRef/check',
      'case-outcome': '/returns/:barred/outcome',
      task: '/returns/:caseRef/tasks/legal',
      'funding-of-officer': '/who-pays',
      'risk-task': '/returns/:caseRef/tasks/risk',
      'interview-guide': '/returns/:caseRef/assessment/guide',
      letter: '/returns/:decided/letter',
      'gate-sheet': '/returns/:decided/gate-sheet',
      'person-card': '/returns/:caseRef/card',
      'decision-document': '/returns/:decided/decision-document',
      'identity-matches': '/returns/:namesake/matches',
      'case-with-enquiry': '/returns/:enquired',
      'case-with-call': '/returns/:called/support',
      'case-held': '/returns/:held',
      'refer-from-return': '/returns/:caseRef/refer',
      claims: '/claims',
      'import-returns': '/imports',
      'returns-of-file': '/imports/:returnsFile',
      'register-changes': '/imports/changes',
    },
  ],
  [
    'carla.coordinator',
    {
      requests: '/requests',
      request: '/requests/:request',
      'request-with-call': '/requests/:call',
      'enquiry-to-partner': '/enquiries/:enquiry',
      'follow-up': '/follow-ups/:followUp',
      places: '/places',
      'plan-figures': '/plan-figures',
      'donor-figures': '/donor-figures',
      colleagues: '/people',
    },
  ],
  [
    'mona.monitor',
    {
      alerts: '/alerts',
      'alert-of-many': '/alerts/:alert',
      'how-told': '/alerts/settings',
      duty: '/alerts/duty',
      holidays: '/alerts/holidays',
      'colleagues-of-monitor': '/people',
      'other-systems': '/alerts/webhooks',
      'case-of-monitor': '/returns/:caseRef',
      'review-of-monitor': '/returns/:caseRef/review',
      'outcome-of-monitor': '/returns/:barred/outcome',
      'documents-of-monitor': '/returns/:caseRef/documents',
      'history-of-monitor': '/returns/:caseRef/history',
      'referral-of-monitor': '/referrals/:referral',
      'referral-statistics': '/referral-statistics',
      'self-assessment': '/self-assessment',
      missions: '/missions',
      mission: '/missions/:mission',
      samples: '/samples',
      complaints: '/complaints',
      complaint: '/complaints/:complaint',
      suspensions: '/suspensions',
      statistics: '/statistics',
      'reintegration-outcomes': '/reintegration-outcomes',
      record: '/record',
    },
  ],
  [
    'ana.analyst',
    {
      countries: '/countries',
      country: '/countries/AL',
      rulebook: '/rulebook',
      rule: '/rulebook/SG-22',
      factor: '/rulebook/RF-01',
      'what-if': '/rulebook/try',
      readiness: '/readiness',
      'import-indicators': '/indicator-imports',
      'indicators-of-file': '/indicator-imports/:indicatorsFile',
      publishers: '/publishers',
      'new-publisher': '/publishers/new',
      publisher: '/publishers/:publisher',
      'publisher-edition': '/publishers/:publisher/edition',
    },
  ],
  [
    'otto.operator',
    {
      system: '/system',
      'dead-letters': '/dead-letters',
      'dead-letter': '/dead-letters/intake/:deadLetter',
      partners: '/partners',
      partner: '/partners/:partner',
      'partner-files': '/partner-files',
      'partners-of-file': '/partner-files/:partnersFile',
      people: '/people',
    },
  ],
  [
    'fiona.responder',
    {
      'my-referrals': '/refer',
      'referral-form': '/refer/new',
      'referral-draft': '/refer/drafts/:draft',
      'referral-receipt': '/refer/receipts/:referral',
      'rights-sheet': '/rights-sheet',
      'interview-sheet': '/interview-sheet',
    },
  ],
  [
    'ivan.identifier',
    {
      referrals: '/referrals',
      referral: '/referrals/:matched',
      'referral-person': '/referrals/:child/person',
      'referral-identification': '/referrals/:referral/identification',
      'referral-match': '/referrals/:matched/returns',
      'referral-history': '/referrals/:contested/history',
      'referral-letter': '/referrals/:referral/letters/:decision',
      'referral-abroad': '/referrals/:referral/abroad',
      'referral-packages': '/referral-packages',
      mechanism: '/mechanism',
    },
  ],
  [
    'aron.assessor',
    {
      'cases-to-assess': '/assessments',
      'cases-of-assessor': '/returns',
      assessment: '/returns/:caseRef',
      'plan-of-assessor': '/returns/:caseRef/tasks',
      'facts-of-assessor': '/returns/:caseRef/documents',
      'review-of-assessor': '/returns/:caseRef/review',
      'assessment-page': '/returns/:caseRef/assessment',
    },
  ],
  [
    'dina.dpo',
    {
      retention: '/retention',
      accesses: '/accesses',
      'one-person': '/one-person',
      papers: '/papers',
      'referred-persons': '/referred-persons',
    },
  ],
  [
    'sara.senior',
    {
      overview: '/overview',
      decisions: '/decisions',
      'who-pays': '/who-pays',
      letterhead: '/letterhead',
      'counselling-organisations': '/counselling-organisations',
      'mission-reports': '/missions',
      recommendations: '/recommendations',
    },
  ],
];

/** Screens from `SCREENS`, repeated for other roles that see different content or actions there. */
export const ROLE_VARIANTS: typeof SCREENS = [
  [
    'rita.representative',
    {
      clients: '/returns',
      'case-of-lawyer': '/returns/:caseRef',
      'tasks-of-lawyer': '/returns/:caseRef/tasks',
      'support-of-lawyer': '/returns/:caseRef/support',
      'decision-of-lawyer': '/returns/:caseRef/decision',
      'referral-justice': '/referrals/:referral/justice',
      'referral-review': '/referrals/:contested/identification',
    },
  ],
  ['konrad.counsellor', { 'case-of-counsellor': '/returns/:caseRef', 'referral-assistance': '/referrals/:referral/assistance' }],
  ['gabor.guardian', { 'case-of-guardian': '/returns/:caseRef' }],
  ['ida.identifier', { 'case-of-identifier': '/returns/:caseRef' }],
  ['leo.liaison', { 'request-of-liaison': '/requests/:onBehalf', 'confirmed-by-liaison': '/requests/:relayed' }],
  ['casper.caseworker', { 'request-of-caseworker': '/requests/:promised', 'to-do-of-caseworker': '/requests', plan: '/plans/:decided' }],
  ['selim.senior', { 'case-to-sign': '/returns/:proposed/check' }],
  ['ada.auditor', { 'record-of-auditor': '/record' }],
];

/** Returns a screen's path with its placeholders replaced by the examples' ids. */
export const addressOf = (path: string, examples: Examples): string =>
  path.replaceAll(/:(\w+)/g, (_, name: string) => {
    const example = examples[name];
    if (example === undefined) throw new Error(`there is no example of ${name}`);
    return example;
  });
