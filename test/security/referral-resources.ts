import { localTime, referralNumberOf } from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { packageFromBridge } from '../../apps/intake/test/foreign-focal-point.js';
import { baselineCase, dayFrom, registerCase } from '../e2e/cases.js';
import type { TestSystem } from '../e2e/test-system.js';
import type { Caller, Resources } from './resource.js';

const REASONS = 'Long enough to be a reason that somebody wrote down.';
const NORTH = { authority: 'authority-north', identification: 'authority-north', oversight: 'authority-north' } as const;
const asker = (role: Caller['role'], organisation = 'elsewhere'): Caller => ({ sub: `${organisation}.${role}`, role, organisation });
const [LAWYER, COUNSELLOR, REFERRER] = [asker('representative'), asker('counsellor'), asker('identifier')];
const KEEPER = { ...asker('identifier', 'authority-north'), sub: 'keeping.identifier' };

type Post = (path: string, body: object, by: Caller) => Promise<Record<string, string>>;

/** Creates assistance that a partner has confirmed, one sent package and one received package. */
async function sharedResources(system: TestSystem, post: Post, referralId: string, today: string): Promise<Resources> {
  const add = async (path: string, body: object, by: Caller): Promise<string> =>
    (await post(`/api/referrals/${referralId}/${path}`, body, by))['recordId'] ?? '';
  const idOf = (service: 'intake' | 'reintegration-partner', sql: string, values: string[] = []): Promise<string> =>
    until(async () => (await system.rows<{ id: string }>(service, sql, values))[0]?.id, 60_000, sql);

  const days = { from: today, until: dayFrom(system, 20), services: ['SV-23'] };
  const assistanceId = await add('assistance', days, COUNSELLOR);
  const request = await idOf('reintegration-partner', 'SELECT support_request_id AS id FROM offer WHERE case_ref = $1', [assistanceId]);
  const confirmation = { services: days.services, coversFrom: days.from, coversTo: days.until };
  await post(`/api/support-requests/${request}/confirmation`, confirmation, asker('partner-coordinator', 'ngo-harbour'));
  await idOf('intake', `SELECT record_id AS id FROM referral_record WHERE referral_id = $1 AND facts -> 'providers' <> '[]'`, [referralId]);

  const choice = { recipient: 'bridge', parts: ['needs'] };
  await add('package-consents', choice, LAWYER);
  const packageId = await add('packages', choice, KEEPER);
  const { focalPoints } = (await system.get('ida.identifier', '/api/referral-packages')).body;
  await post('/api/referral-packages', await packageFromBridge(focalPoints[0], system.clock.now()), KEEPER);
  const inboxId = await idOf('intake', 'SELECT inbox_id AS id FROM referral_package');

  const file = { of: NORTH, invited: [LAWYER.sub, COUNSELLOR.sub], at: { referralId, assistanceId, packageId } };
  return [
    [/\/api\/assistance\//, { of: { support: 'ngo-harbour' }, at: { assistanceId } }],
    [/\/referral-packages\/\{|^GET \/api\/referral-packages$/, { of: NORTH, at: { inboxId }, body: { channel: 'file' } }],
    [/\{referralId\}\/(assistance|package)/, { ...file, body: { ...days, ...choice, channel: 'file' } }],
  ];
}

/** Returns the token with which an organisation without accounts decides on a new referral. */
async function answerLinkToken(system: TestSystem, post: Post, form: object): Promise<string> {
  const { referralId = '' } = await post('/api/referrals', form, asker('first-responder'));
  const question = { step: 'status', body: 'law-enforcement', asks: 'decision', subject: 'Your file 17' };
  await post(`/api/referrals/${referralId}/answer-links`, question, KEEPER);
  const { answerLinks } = (await system.get('ida.identifier', `/api/referrals/${referralId}`)).body;
  return answerLinks[0].path.split('/').at(-1);
}

/** Creates a child's refused referral with a lawyer, a counsellor, a court challenge, a claim, an offence and a match. */
export async function referralResources(system: TestSystem, post: Post): Promise<Resources> {
  const [today, yesterday] = [localTime(system.clock.now(), 'Asia/Tbilisi').day, dayFrom(system, -1)];
  const form = { encounteredAt: `${yesterday}T00:00:00Z`, ageGroup: 'child', consent: 'child' };
  const { referralId = '' } = await post('/api/referrals', form, asker('first-responder'));
  const { referralId: second = '' } = await post('/api/referrals', form, REFERRER);
  const { draftId = '' } = await post('/api/referral-drafts', { form }, REFERRER);

  const add = async (path: string, body: object, by: Caller): Promise<string> =>
    (await post(`/api/referrals/${referralId}/${path}`, body, by))['recordId'] ?? '';
  for (const { sub, role } of [LAWYER, COUNSELLOR]) await add('invitations', { userId: system.userIdOf(sub), role }, KEEPER);
  const documentedDecision = { step: 'status', body: 'law-enforcement', document: 'Order 12', reasons: REASONS };
  const recordId = await add('decisions', { ...documentedDecision, outcome: 'negative' }, KEEPER);
  const challengeId = await add('challenges', { type: 'court', reasons: REASONS }, LAWYER);
  const claim = { country: 'GE', currency: 'GEL', limitationDate: 'unknown' };
  const claimId = await add('claims', { ...claim, route: 'civil' }, LAWYER);
  const offenceId = await add('offences', { category: 'other', compelled: true, status: 'charged' }, LAWYER);
  const pdfContent = `%PDF-1.7\n${' '.repeat(1_000)}%%EOF\n`;
  const pdf = { 'content-type': 'application/pdf' };
  const { fileId } = (await system.raw('ida.identifier', 'post', `/api/referrals/${referralId}/files`, pdfContent, pdf)).body;
  await add('notes', { kind: 'call', text: REASONS }, KEEPER);
  const caseRef = await registerCase(system, baselineCase(system));
  const { match } = await post(`/api/referrals/${referralId}/matches`, { case: caseRef }, KEEPER);
  const { matchId } = match as unknown as { matchId: string };

  const body = {
    ...{ ...documentedDecision, ...claim, recordId, challengeId, referralId: second, userId: system.userIdOf(LAWYER.sub), case: caseRef },
    ...{ ageGroup: 'child', dependants: 1, participants: ['identifier', 'police'], countries: ['GE'], text: referralNumberOf(referralId) },
    ...{ notifiedOn: today, through: dayFrom(system, 90), amountClaimed: 100 },
    ...Object.fromEntries(['assessedOn', 'appointedOn', 'advisedOn', 'reviewedOn', 'paidOn'].map((field) => [field, yesterday])),
  };
  const file = { of: NORTH, invited: [LAWYER.sub, COUNSELLOR.sub], body };
  const ofReferrer = ({ sub }: Caller): boolean => sub === REFERRER.sub;
  return [
    ...(await sharedResources(system, post, referralId, today)),
    [/\/referral-drafts\/\{|^GET \/api\/referral-drafts$/, { of: ofReferrer, at: { draftId } }],
    [/\/referral-links\//, { of: NORTH, at: { token: await answerLinkToken(system, post, form) } }],
    [/\/referral-receipts/, { of: ofReferrer, at: { referralId: second } }],
    [/^(GET \/api\/referrals|POST \/api\/referrals\/search|GET \/api\/referral-matches)$/, { ...file, at: { referralId } }],
    [/\/date-corrections$/, { ...file, at: { referralId }, body: { referredAt: form.encounteredAt } }],
    [/\/referrals\/\{referralId\}/, { ...file, at: { referralId, claimId, offenceId, matchId, recordId, fileId, language: 'en' } }],
  ];
}
