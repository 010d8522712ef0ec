/** The short procedure for a person who asks to go home. */
import { COUNSELLING_ORGANISATION, INVENTED_INTERVIEW } from '../../../apps/demonstration/src/invented-interview.js';
import type { FreshSystem } from '../fresh-system.mjs';
import { mailedPath } from './mail.js';
import { newCase } from './new-cases.js';
import { COUNSELLOR, day, OFFICER, PDF, post } from './steps.js';
import type { TimedApi } from './timed-api.js';

const { wishes, answers, recruitedIn, issuer } = INVENTED_INTERVIEW;
const FORM = { wishes, ...answers, recruitedIn, ...issuer, truth: 'yes' };
const DRAFT = { ...FORM, intent: 'save' };

/** Takes a case from its registration through the counsellor's interview to the signature. Returns the case reference. */
export const signOwnRequest = (api: TimedApi): Promise<string> =>
  newCase(api, ({ interview }) => interview === 'filed', { goal: 'approved' });

/** Saves a draft from an account, asks an organisation for the interview, and saves another draft through its link. Returns the link. */
export async function draftInterview(api: TimedApi, system: FreshSystem): Promise<string> {
  const path = `/api/returns/${await newCase(api, ({ interview }) => interview === 'awaited')}`;
  await api.submitParts(COUNSELLOR, `${path}/interview/form`, DRAFT);
  const request = { kinds: ['EV-36'], issuerRole: 'counsellor', email: COUNSELLING_ORGANISATION.email, language: 'en', dueOn: day(3) };
  const link = await mailedPath(system, '/api/interview-links/', () => post(api, OFFICER, `${path}/evidence-requests`, request));
  await api.submitParts(null, link, DRAFT);
  return link;
}

export async function fileInterview(api: TimedApi, link: string): Promise<void> {
  const [type, content] = PDF;
  await api.submitParts(null, link, { ...FORM, file: new File([content], 'consent.pdf', { type }) });
}
