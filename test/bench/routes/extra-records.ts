/** Creates the kinds of record that the demonstration lacks. Each function returns paths that read them, where no list would name these. */
import { until } from '@safeguard/testing';
import { FORCED_LABOUR } from '../../../apps/demonstration/src/invented-referrals.js';
import { packageFromBridge } from '../../../apps/intake/test/foreign-focal-point.js';
import type { FreshSystem } from '../fresh-system.mjs';
import { syncRegister } from './growing-lists.js';
import type { LongCases } from './long-cases.js';
import { mailedPath } from './mail.js';
import { newCase, newName, newReferral } from './new-cases.js';
import { draftInterview, signOwnRequest } from './own-request.js';
import { exchangeByAccount, exchangeByLink } from './partner-exchanges.js';
import {
  ANALYST,
  COUNSELLOR,
  day,
  IDENTIFIER,
  MONITOR,
  OFFICER,
  OPERATOR,
  PARTNER,
  PATIENCE_MS,
  PDF,
  post,
  REASONS,
  SENIOR,
} from './steps.js';
import type { Ids } from './steps.js';
import { TimedApi } from './timed-api.js';

const INDICATORS = `country,region,indicator,value,publisher,edition,reference_period,reference_end,licence,source
TL,,wgi-rule-of-law,41.2,Generated,2025,2024,2024-12-31,none: invented,invented
`;
export const IMPORTED_ROWS = 20;

async function caseRecords(api: TimedApi, system: FreshSystem): Promise<string[]> {
  const caseRef = await newCase(api, ({ goal }) => goal === 'approved');
  const path = `/api/returns/${caseRef}`;
  const { persons, evidence, travelWindow } = await api.get<{ persons: [Ids]; evidence: [Ids]; travelWindow: { latest: string } }>(
    OFFICER,
    path,
  );
  const flight = {
    ...{ from: 'Vienna', fromCountry: 'AT', to: 'Tirana', toCountry: 'AL', toRegion: 'AL-11', carrier: 'XX 123' },
    ...{
      departsLocal: `${travelWindow.latest}T10:00`,
      departsZone: 'UTC',
      arrivesLocal: `${travelWindow.latest}T12:00`,
      arrivesZone: 'UTC',
    },
    contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
  };
  const { journeyId = '' } = await post(api, OFFICER, '/api/journeys', { legs: [flight], returns: [caseRef] });
  const { sheets } = await api.get<{ sheets: [{ path: string }] }>(OFFICER, `${path}/gate-sheets`);

  const consent = { personRef: persons[0]['personRef'], code: 'CN-06', given: true, whose: 'person', document: 'Form 12' };
  await post(api, OFFICER, `${path}/consents`, consent);
  await post(api, MONITOR, `${path}/emergency-access`, { reasons: REASONS });
  const { callId = '' } = await post(api, MONITOR, `${path}/document-calls`, { evidenceId: evidence[0]['evidenceId'], reasons: REASONS });
  await api.send(OFFICER, `${path}/document-calls/${callId}/copy?redacted=true`, ...PDF);
  const request = { kinds: ['EV-01'], issuerRole: 'assessor', email: 'assessor@victim-support.example', language: 'en', dueOn: day(10) };
  await post(api, OFFICER, `${path}/evidence-requests`, request);
  await post(api, OFFICER, `${path}/cards`, { personRef: persons[0]['personRef'] });
  return [
    `${path}/cards`,
    ...[`/api/journeys/${journeyId}`, `${path}/gate-sheets`, sheets[0].path, await mailedPath(system, '/api/evidence-links/')],
    ...['consented-identity', 'emergency-access', 'evidence-requests', 'document-calls', `document-calls/${callId}/copy`].map(
      (end) => `${path}/${end}`,
    ),
  ];
}

async function exchanges(api: TimedApi, system: FreshSystem): Promise<string[]> {
  const signed = `/api/returns/${await signOwnRequest(api)}`;
  const interviewLink = await draftInterview(api, system);
  const { support, call, enquiry } = await exchangeByLink(api, system);
  return [
    ...['interview', 'interview/form', 'consent-form'].map((end) => `${signed}/${end}`),
    interviewLink,
    interviewLink.replace('interview-links', 'consent-form-links'),
    support,
    call,
    enquiry,
    ...(await exchangeByAccount(api)),
  ];
}

/** Registers one person twice, and finds the case that the demonstration's monitor has observed. */
async function flaggedCases(api: TimedApi): Promise<string[]> {
  const identity = { names: [{ full: newName() }], birthDate: '1990-02-03' };
  const file = { facts: { destinationCountry: 'AL' }, persons: [{ role: 'principal', identity }] };
  await post(api, OFFICER, '/api/returns', file);
  const { caseRef = '' } = await post(api, OFFICER, '/api/returns', file);
  const { items } = await api.get<{ items: Ids[] }>(MONITOR, '/api/returns?state=departed-outside');
  return [`/api/returns/${caseRef}/identity-matches`, `/api/returns/${items.at(-1)?.['caseRef'] ?? ''}/observations`];
}

async function partnerQuestion(api: TimedApi): Promise<string> {
  const { items } = await api.get<{ items: [Ids] }>(PARTNER, '/api/support-requests?open=true');
  const path = `/api/support-requests/${items[0]['supportRequestId'] ?? ''}`;
  await post(api, PARTNER, `${path}/questions`, { question: 'funding' });
  return `${path}/notes`;
}

/** Objects to enough cases at once that their alerts form a group. */
async function alertGroup(api: TimedApi): Promise<string> {
  const { items } = await api.get<{ items: Ids[] }>(OFFICER, '/api/returns/imports/changes');
  for (const { caseRef = '' } of items) await post(api, MONITOR, `/api/returns/${caseRef}/objections`, { grounds: REASONS });
  const find = async (): Promise<string | undefined> =>
    (await api.get<{ items: { alertId: string; count: number }[] }>(SENIOR, '/api/alerts?code=AL-11')).items.find(({ count }) => count > 1)
      ?.alertId;
  return `/api/alerts/${await until(find, PATIENCE_MS, 'the alerts to be grouped')}/members`;
}

async function receipt(api: TimedApi, { paid, lineId }: LongCases): Promise<string[]> {
  const payments = `/api/returns/${paid}/plan/payments`;
  const { recordIds } = await post<{ recordIds: [string] }>(api, PARTNER, payments, { lineId, amount: 100, noReceiptReason: REASONS });
  await api.send(PARTNER, `${payments}/${recordIds[0]}/receipt`, ...PDF);
  return [`${payments}/${recordIds[0]}/receipt`];
}

async function referralRecords(api: TimedApi): Promise<string[]> {
  await post(api, 'fiona.responder', '/api/referral-drafts', { form: FORCED_LABOUR });
  const path = `/api/referrals/${await newReferral(api)}`;
  const { fileId = '' } = await api.send(IDENTIFIER, `${path}/files`, ...PDF);
  await post(api, IDENTIFIER, `${path}/notes`, { kind: 'call', text: REASONS });
  const caseRef = await newCase(api, ({ goal }) => goal === 'ready-for-decision');
  const { match } = await post<{ match: Ids }>(api, IDENTIFIER, `${path}/matches`, { case: caseRef });
  await post(api, IDENTIFIER, `${path}/answer-links`, { step: 'status', body: 'law-enforcement', asks: 'decision', subject: 'File 17' });
  const { answerLinks } = await api.get<{ answerLinks: [{ path: string }] }>(IDENTIFIER, path);
  const { focalPoints } = await api.get<{ focalPoints: [Parameters<typeof packageFromBridge>[0]] }>(IDENTIFIER, '/api/referral-packages');
  await post(api, IDENTIFIER, '/api/referral-packages', await packageFromBridge(focalPoints[0], new Date()));
  const ends = ['files', `files/${fileId}`, 'notes', 'matches', `matches/${match['matchId'] ?? ''}/comparison`];
  return [answerLinks[0].path, ...ends.map((end) => `${path}/${end}`)];
}

/** A shelter confirms assistance, and may then read the person's contact details. */
async function assistance(api: TimedApi, { pools }: FreshSystem): Promise<string[]> {
  const path = `/api/referrals/${await newReferral(api)}`;
  await post(api, IDENTIFIER, `${path}/invitations`, { userId: api.userIdOf(COUNSELLOR), role: 'counsellor' });
  await post(api, COUNSELLOR, `${path}/consents`, { code: 'CN-02', given: true });
  const period = { from: day(1), until: day(7) };
  const { recordId = '' } = await post(api, COUNSELLOR, `${path}/assistance`, { ...period, region: 'GE-TB', services: ['SV-23'] });
  const sql = 'SELECT support_request_id AS id FROM offer WHERE case_ref = $1';
  const offered = async (): Promise<string | undefined> => (await pools.reintegration_partner.query<Ids>(sql, [recordId])).rows[0]?.['id'];
  const supportRequestId = await until(offered, PATIENCE_MS, 'the request for assistance');
  const confirmation = { coversFrom: period.from, coversTo: period.until, services: ['SV-23'] };
  await post(api, PARTNER, `/api/support-requests/${supportRequestId}/confirmation`, confirmation);
  return [`${path}/invitations`, `/api/assistance/${recordId}/contact`];
}

async function countryRecords(api: TimedApi): Promise<string[]> {
  const report = `<h1>Trafficking</h1>${'<p>Shelters take in returning victims, but the police rarely protect them.</p>'.repeat(400)}`;
  const source = 'country=NG&publisher=Generated&title=Generated&publishedOn=2026-01-01';
  const { reportId = '' } = await api.send(ANALYST, `/api/country-reports?${source}`, 'text/html', report);
  const { items } = await post<{ items: [Ids] }>(api, ANALYST, '/api/countries/NG/passages/search', { q: 'shelters' });
  const upload = async (): Promise<string> =>
    (await api.send(ANALYST, '/api/publishers/uploads', 'text/csv', 'Country,Score\nGeorgia,80\nAlbania,90\n'))['uploadId'] ?? '';
  const uploadId = await upload();
  const { layout } = await api.get<{ layout: object }>(ANALYST, `/api/publishers/uploads/${uploadId}`);
  await post(api, ANALYST, '/api/publishers', {
    ...{ uploadId, layout, publisher: 'Generated', title: 'Court access', licence: 'CC BY 4.0', address: 'https://institute.example' },
    ...{ dimension: 'D2', direction: 'higher-is-better', scale: { min: 0, max: 100 }, thresholds: { moderate: 60, high: 40 } },
    ...{ staleAfterMonths: 18, edition: '2026', referenceEnd: day(-30) },
  });
  return [
    `/api/country-reports/${reportId}`,
    `/api/country-reports/${reportId}/original`,
    `/api/country-reports/passages/${items[0]['passageId'] ?? ''}`,
    `/api/publishers/uploads/${await upload()}`,
  ];
}

async function imports(api: TimedApi): Promise<string[]> {
  const rows = Array.from({ length: IMPORTED_ROWS }, (_, row) => `imported-${String(row)},${row === 0 ? 'Atlantis' : 'AL'}\n`);
  await api.send(OFFICER, '/api/returns/imports', 'text/csv', `caseId,destinationCountry\n${rows.join('')}`);
  await api.send(ANALYST, '/api/indicator-imports?source=analyst-table', 'text/csv', INDICATORS);
  await api.put(OFFICER, '/api/returns/imports/mappings/generated', { dateOrder: 'day-first' });
  const partners = await api.read(OPERATOR, '/api/partners/export');
  const { importId = '' } = await api.send(OPERATOR, '/api/partners/imports', 'application/octet-stream', partners);
  return [`/api/partners/imports/${importId}`];
}

async function subscriptions(api: TimedApi): Promise<string[]> {
  await post(api, OFFICER, '/api/returns/saved-filters', { name: 'Albania', filter: { country: 'AL' } });
  // Nothing subscribes to the webhook, so it is never called.
  await post(api, OFFICER, '/api/webhooks', { url: 'https://receiver.example/hook' });
  // The emergency access in `caseRecords` raises this alert.
  await post(api, MONITOR, '/api/subscriptions', { channel: 'email', address: 'mona@monitor.example', topics: ['AL-30'] });
  await post(api, SENIOR, '/api/subscriptions/duty', { role: 'officer', contacts: [{ channel: 'email', address: 'duty@north.example' }] });
  const { url = '' } = await post(api, OFFICER, '/api/subscriptions/calendar');
  return [new URL(url).pathname];
}

/** No request can make a service reject a message, so these are written to the databases. */
async function deadLetters({ pools }: FreshSystem): Promise<void> {
  for (const pool of Object.values(pools)) {
    await pool.query(
      `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at)
       VALUES (gen_random_uuid(), 'generated', 'generated', 'generated', 'rejected', 'Generated', 1, '{}', '{}', now(), now())`,
    );
  }
}

async function documentSample(api: TimedApi): Promise<string[]> {
  const newest = async (): Promise<string | undefined> =>
    (await api.get<{ items: Ids[] }>(MONITOR, '/api/document-samples')).items[0]?.['month'];
  const month = await until(newest, PATIENCE_MS, 'the past month to be closed');
  const path = `/api/document-samples/${month.slice(0, 7)}`;
  await post(api, MONITOR, `${path}/draw`, { nonce: REASONS, size: 10 });
  return [path, `${path}/population`];
}

export async function createExtraRecords(system: FreshSystem, long: LongCases): Promise<string[]> {
  const api = new TimedApi(system, new Map());
  await deadLetters(system);
  // The issuer's audit log begins with this invitation.
  await post(api, PARTNER, '/api/invitations', {
    roles: ['partner-caseworker'],
    organisation: 'ngo-harbour',
    email: 'lin@harbour.example',
  });
  // An authority is offered for a transfer once it has been active.
  await api.get('oskar.officer', '/api/returns');
  return [
    await syncRegister(api, IMPORTED_ROWS),
    await alertGroup(api),
    await partnerQuestion(api),
    ...(await subscriptions(api)),
    ...(await caseRecords(api, system)),
    ...(await exchanges(api, system)),
    ...(await flaggedCases(api)),
    ...(await receipt(api, long)),
    ...(await referralRecords(api)),
    ...(await assistance(api, system)),
    ...(await countryRecords(api)),
    ...(await imports(api)),
    ...(await documentSample(api)),
    await mailedPath(system, '/api/unsubscribe/'),
  ];
}
