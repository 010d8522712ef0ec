import type { AnsweringService } from '@safeguard/contracts';
import { DOCUMENT_POLICY } from '../page/security-headers.js';

export const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'] as const;

export interface ProxyRoute {
  /** The path in the router's notation. It includes all subpaths unless `exact` is set. */
  readonly path: string;
  readonly to: AnsweringService;
  readonly exact?: true;
  /** The route needs no sign-in, and the service is responsible for access control. */
  readonly isOpen?: true;
  /** Marks a page served by `DiscreetProxy`. Of these pages, only a complaint without a card is rate-limited per IP address. */
  readonly discreet?: 'card' | 'complaint' | 'gate';
  /** Must equal the service's limit, so that a 413 names the limit that really applies. */
  readonly limitBytes?: number;
  /** The limit for the document in a form, if the whole form may be larger. */
  readonly documentBytes?: number;
  /** The content security policy for the responses, if it differs from both the default policy and the policy for signed pages. */
  readonly contentPolicy?: string;
  /** Set only if the route's pages repeat nothing from a GET request, and hold no secret other than the one in their address. */
  readonly compressesPages?: true;
  /** The service's response timeout, if it is longer than the default. */
  readonly answerWithinMs?: number;
}

const MEGABYTE = 1_048_576;
/** Limits for large files, such as a whole authority's register, which the service reads as a stream. */
const FILE = { limitBytes: 64 * MEGABYTE, answerWithinMs: 600_000 };
const DOCUMENT = { ...FILE, limitBytes: 32 * MEGABYTE };
const PACKAGE = { limitBytes: 256 * 1_024 };
const PERSON_PAGE = { to: 'intake', exact: true, isOpen: true, limitBytes: 256 * 1_024 } as const;
export const BODY_LIMIT = MEGABYTE;

/** Builds the routes for a resource that several services have, each below the service's name. */
const shared = (thing: string): ProxyRoute[] =>
  (['intake', 'country-risk', 'reintegration-partner', 'notification'] as const).map((to) => ({ path: `/api/${thing}/${to}`, to }));

/** All public routes to the services. Anything not listed is not exposed. A longer path wins over a shorter one. */
export const ROUTES: readonly ProxyRoute[] = [
  { path: '/api/returns', to: 'intake' },
  { path: '/api/returns/imports', to: 'intake', ...FILE },
  { path: '/api/returns/:caseRef/files', to: 'intake', contentPolicy: DOCUMENT_POLICY, ...DOCUMENT },
  { path: '/api/returns/:caseRef/document-calls', to: 'intake', contentPolicy: DOCUMENT_POLICY, ...DOCUMENT },
  {
    path: '/api/returns/:caseRef/plan/payments/:paymentId/receipt',
    to: 'intake',
    exact: true,
    contentPolicy: DOCUMENT_POLICY,
    ...DOCUMENT,
  },
  { path: '/api/returns/:caseRef/arrival', to: 'reintegration-partner', exact: true },
  { path: '/api/returns/:caseRef/arrival/retraction', to: 'reintegration-partner', exact: true },
  { path: '/api/returns/:caseRef/concern', to: 'reintegration-partner', exact: true },
  { path: '/api/evidence-links', to: 'intake', isOpen: true, ...FILE, documentBytes: DOCUMENT.limitBytes },
  { path: '/api/returns/:caseRef/interview/form', to: 'intake', exact: true, compressesPages: true, ...FILE },
  { path: '/api/interview-links', to: 'intake', isOpen: true, compressesPages: true, ...FILE, documentBytes: DOCUMENT.limitBytes },
  { path: '/api/consent-form-links', to: 'intake', isOpen: true },
  { path: '/api/counselling-organisations', to: 'intake' },
  { path: '/api/returns/:caseRef/enquiries/:enquiryId/files', to: 'intake', contentPolicy: DOCUMENT_POLICY, ...DOCUMENT },
  { path: '/api/enquiries', to: 'intake' },
  { path: '/api/enquiries/:enquiryId/files', to: 'intake', exact: true, ...DOCUMENT },
  { path: '/api/enquiry-links', to: 'intake', isOpen: true, ...FILE, documentBytes: DOCUMENT.limitBytes },
  { path: '/api/authority-contacts', to: 'intake' },
  { path: '/api/local-answers', to: 'intake' },
  { path: '/api/decision-texts', to: 'intake' },
  { path: '/api/complaints', to: 'intake' },
  { path: '/api/info', discreet: 'card', ...PERSON_PAGE },
  { path: '/api/info/complaint', discreet: 'complaint', ...PERSON_PAGE },
  { path: '/api/document-calls', to: 'intake' },
  { path: '/api/document-samples', to: 'intake' },
  { path: '/api/missions', to: 'intake' },
  { path: '/api/recommendations', to: 'intake' },
  { path: '/api/plans', to: 'intake' },
  { path: '/api/drafts', to: 'intake' },
  { path: '/api/objections', to: 'intake' },
  { path: '/api/suspensions', to: 'intake' },
  { path: '/api/accounts/links', to: 'intake' },
  { path: '/api/accounts/names', to: 'intake' },
  { path: '/api/persons', to: 'intake' },
  { path: '/api/parties', to: 'intake' },
  { path: '/api/journeys', to: 'intake' },
  { path: '/api/gate', to: 'intake', isOpen: true, discreet: 'gate', limitBytes: 65_536 },
  { path: '/api/jobs', to: 'intake' },
  { path: '/api/erasures', to: 'intake' },
  { path: '/api/papers', to: 'intake' },
  { path: '/api/identity-accesses', to: 'intake' },
  { path: '/api/referrals', to: 'intake' },
  { path: '/api/referrals/:referralId/files', to: 'intake', contentPolicy: DOCUMENT_POLICY, ...DOCUMENT },
  { path: '/api/referral-languages', to: 'intake' },
  { path: '/api/referral-drafts', to: 'intake' },
  { path: '/api/referral-receipts', to: 'intake' },
  { path: '/api/referral-matches', to: 'intake' },
  { path: '/api/referral-statistics', to: 'intake' },
  { path: '/api/referral-packages', to: 'intake', ...PACKAGE },
  { path: '/api/referral-deliveries', to: 'intake', isOpen: true, ...PACKAGE },
  { path: '/api/assistance', to: 'intake' },
  { path: '/api/referral-mechanisms', to: 'intake' },
  { path: '/api/call-links', to: 'intake', isOpen: true },
  { path: '/api/referral-links', to: 'intake', isOpen: true },
  { path: '/api/risk-reviews', to: 'country-risk' },
  { path: '/api/rulebook', to: 'country-risk' },
  { path: '/api/countries', to: 'country-risk' },
  { path: '/api/country-events', to: 'country-risk' },
  { path: '/api/readiness', to: 'country-risk' },
  { path: '/api/country-feeds', to: 'country-risk' },
  { path: '/api/country-reports', to: 'country-risk', exact: true, ...DOCUMENT },
  { path: '/api/country-reports/:reportId', to: 'country-risk' },
  { path: '/api/country-reports/:reportId/original', to: 'country-risk', exact: true, contentPolicy: DOCUMENT_POLICY, ...DOCUMENT },
  { path: '/api/country-reports/:reportId/reading', to: 'country-risk', exact: true, answerWithinMs: FILE.answerWithinMs },
  { path: '/api/country-reports/passages', to: 'country-risk' },
  { path: '/api/indicator-imports', to: 'country-risk', ...FILE },
  { path: '/api/publishers', to: 'country-risk', answerWithinMs: 60_000 },
  { path: '/api/publishers/uploads', to: 'country-risk', ...FILE, limitBytes: 20 * MEGABYTE },
  { path: '/api/partners', to: 'reintegration-partner' },
  { path: '/api/partners/imports', to: 'reintegration-partner', limitBytes: 16 * MEGABYTE, answerWithinMs: 60_000 },
  { path: '/api/support-requests', to: 'reintegration-partner' },
  { path: '/api/follow-ups', to: 'reintegration-partner' },
  { path: '/api/funding-terms', to: 'reintegration-partner' },
  { path: '/api/answers', to: 'reintegration-partner', isOpen: true },
  { path: '/api/alerts', to: 'notification' },
  { path: '/api/subscriptions', to: 'notification' },
  { path: '/api/webhooks', to: 'notification' },
  { path: '/api/deliveries', to: 'notification' },
  { path: '/api/invitations', to: 'issuer' },
  { path: '/api/accounts', to: 'issuer' },
  { path: '/api/audit/issuer', to: 'issuer' },
  { path: '/api/unsubscribe', to: 'notification', isOpen: true },
  { path: '/api/calendar', to: 'notification', isOpen: true },
  ...shared('jobs'),
  ...shared('dead-letters'),
  ...shared('queues'),
  ...shared('audit'),
  ...shared('statistics'),
];
