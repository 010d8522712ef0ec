/** Enquiries, calls and warnings, with a partner that has accounts and with one that only gets e-mails. */
import { until } from '@safeguard/testing';
import { INVENTED_ANSWERS } from '../../../apps/demonstration/src/invented-assessment.js';
import { DESTINATIONS } from '../../../apps/demonstration/src/invented-cases.js';
import type { PublicApi } from '../../../apps/demonstration/src/public-api.client.js';
import type { FreshSystem } from '../fresh-system.mjs';
import { mailedPath } from './mail.js';
import { newCase } from './new-cases.js';
import { ASSESSOR, COUNSELLOR, day, OFFICER, PARTNER, PATIENCE_MS, PDF, post, REASONS } from './steps.js';
import type { Ids } from './steps.js';
import type { TimedApi } from './timed-api.js';

const QUESTIONS = INVENTED_ANSWERS.map(({ topic }) => ({ topic }));
const ANSWERS = INVENTED_ANSWERS.map(({ text, source, certainty }, index) => ({
  question: index + 1,
  outcome: 'favourable',
  text,
  source,
  certainty,
}));
const CONTACT = 'Duty desk, +1 555 0100';

/** Sends an enquiry to the partner of this organisation, and returns the enquiry's id. */
export async function ask(api: PublicApi, caseRef: string, organisation = 'ngo-harbour'): Promise<string> {
  const { items } = await api.get<{ items: [Ids] }>(OFFICER, `/api/partners?organisation=${organisation}`);
  const enquiry = { partnerId: items[0]['partnerId'], questions: QUESTIONS };
  return (await post<{ enquiryId: string }>(api, OFFICER, `/api/returns/${caseRef}/enquiries`, enquiry)).enquiryId;
}

export async function answer(api: PublicApi, enquiryId: string): Promise<void> {
  await post(api, PARTNER, `/api/enquiries/${enquiryId}/answers`, { answers: ANSWERS, mayBeNamed: true, mayBeUsedInBrief: true });
}

/** Lets the partner warn of a danger, and returns the warning's id once it holds the case. */
export async function warn(api: PublicApi, caseRef: string): Promise<string> {
  const { items } = await api.get<{ items: Ids[] }>(OFFICER, `/api/support-requests?caseRef=${caseRef}`);
  await post(api, PARTNER, `/api/support-requests/${items.at(-1)?.['supportRequestId'] ?? ''}/warning`, { statement: REASONS });
  const received = async (): Promise<string | undefined> =>
    (await api.get<{ warnings: Ids[] }>(OFFICER, `/api/returns/${caseRef}`)).warnings[0]?.['warningId'];
  return until(received, PATIENCE_MS, 'the warning');
}

async function enquire(api: TimedApi, caseRef: string): Promise<string[]> {
  const path = `/api/returns/${caseRef}/enquiries`;
  const unneeded = await ask(api, caseRef);
  await post(api, OFFICER, `${path}/${unneeded}/reminder`);
  await post(api, OFFICER, `${path}/${unneeded}/end`);
  const enquiryId = await ask(api, caseRef);
  await api.send(PARTNER, `/api/enquiries/${enquiryId}/files`, ...PDF);
  await post(api, OFFICER, `${path}/${enquiryId}/replies`, { text: REASONS });
  await answer(api, enquiryId);
  const { messages } = await api.get<{ messages: [{ file: Ids }] }>(PARTNER, `/api/enquiries/${enquiryId}`);
  return [path, `${path}/form`, `${path}/${enquiryId}/files/${messages[0].file['fileId'] ?? ''}`, `/api/enquiries/${enquiryId}`];
}

async function holdCall(api: TimedApi, caseRef: string): Promise<string> {
  const path = `/api/returns/${caseRef}/call`;
  const callAt = `${day(2)}T10:00:00Z`;
  await post(api, COUNSELLOR, `${path}/decline`);
  await post(api, COUNSELLOR, `${path}/request`);
  await post(api, PARTNER, `${path}/times`, { proposedTimes: [callAt], contact: CONTACT });
  await post(api, COUNSELLOR, `${path}/choice`, { callAt });
  await post(api, COUNSELLOR, `${path}/report`, { tookPlace: true, changes: REASONS });
  return path;
}

/** Acknowledges the case's open alerts at once, as the console does for an incident. */
async function acknowledgeIncident(api: TimedApi, caseRef: string): Promise<void> {
  const find = async (): Promise<string[] | undefined> => {
    const path = `/api/alerts?caseRef=${caseRef}&state=open`;
    const { items } = await api.get<{ items: { alertId: string; code: string; mayAcknowledge: boolean }[] }>(OFFICER, path);
    if (!items.some(({ code }) => code === 'AL-136')) return undefined;
    return items.filter(({ mayAcknowledge }) => mayAcknowledge).map(({ alertId }) => alertId);
  };
  const [first = '', ...alsoSeen] = await until(find, PATIENCE_MS, 'the alert of the warning');
  await post(api, OFFICER, `/api/alerts/${first}/acknowledgement`, { alsoSeen });
}

/** Takes a new case through an enquiry, a call and an answered warning. Returns paths that read them. */
export async function exchangeByAccount(api: TimedApi): Promise<string[]> {
  const caseRef = await newCase(api, ({ goal }) => goal === 'ready-for-decision', { access: ['counsellor', 'assessor'] });
  const paths = [await holdCall(api, caseRef), ...(await enquire(api, caseRef))];
  const warningId = await warn(api, caseRef);
  await acknowledgeIncident(api, caseRef);
  await post(api, ASSESSOR, `/api/returns/${caseRef}/warnings/${warningId}/answer`, { answer: REASONS });
  return paths;
}

export interface PartnerLinks {
  readonly support: string;
  readonly call: string;
  readonly enquiry: string;
}

/** The partner in Georgia confirms its support, arranges a call and asks back on an enquiry. The links remain usable. */
export async function exchangeByLink(api: TimedApi, system: FreshSystem): Promise<PartnerLinks> {
  let caseRef = '';
  const request = await mailedPath(system, '/api/answers/', async () => {
    caseRef = await newCase(api, ({ goal }) => goal === 'awaiting-support', { facts: { ...DESTINATIONS.tbilisi, gender: 'feminine' } });
  });
  const path = `/api/returns/${caseRef}`;
  const read = (): Promise<{ state: string; persons: [Ids] }> => api.get(OFFICER, path);
  const { personRef } = (await read()).persons[0];
  await post(api, OFFICER, `${path}/consents`, { personRef, code: 'CN-02', given: true, whose: 'person', document: 'Form 12' });
  const support = await mailedPath(system, '/api/answers/', () => api.submit(request, { act: 'confirm' }));
  await until(async () => (await read()).state === 'ready-for-decision', PATIENCE_MS, 'the confirmation');

  const call = await mailedPath(system, '/api/call-links/', () => post(api, OFFICER, `${path}/call/request`));
  await api.submit(call, { act: 'times', time: `${day(2)}T14:00`, zone: 'Asia/Tbilisi', contact: CONTACT });
  await post(api, OFFICER, `${path}/call/choice`, { callAt: `${day(2)}T10:00:00Z` });

  const enquiry = await mailedPath(system, '/api/enquiry-links/', () => ask(api, caseRef, 'ngo-village'));
  await api.submitParts(null, enquiry, { message: REASONS });
  return { support, call, enquiry };
}

/** The partner answers the enquiry, reports on the call, and then warns. */
export async function finishByLink(api: TimedApi, { support, call, enquiry }: PartnerLinks): Promise<void> {
  const fields = ANSWERS.flatMap(({ question, ...given }) =>
    Object.entries(given).map(([name, value]) => [`${name}.${String(question)}`, value] as const),
  );
  await api.submitParts(null, enquiry, { ...Object.fromEntries(fields), seen: '1' });
  await api.submit(call, { act: 'report', tookPlace: 'yes', changes: REASONS });
  await api.submit(support, { act: 'warn', statement: REASONS });
}
