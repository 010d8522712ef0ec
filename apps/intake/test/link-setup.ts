import type { DemoUserName } from '@safeguard/identity';
import { Portions } from '@safeguard/platform';
import type { ReturnView } from '../src/casework/returns/return-view.dto.js';
import type { ReferralMatchListView, ReferralMatchView } from '../src/registration/referral-link/referral-match.dto.js';
import { ReferralSyncService } from '../src/registration/referral-link/referral-sync.service.js';
import type { ActingIntake } from './acting-intake.js';
import { attempt, bodyOf, invite, refer, referralForm, startWithMechanisms, WHY } from './referral-setup.js';

export let intake: ActingIntake;

/** Registers the hooks for one spec file. */
export function setUpLinks(): void {
  beforeAll(async () => {
    intake = await startWithMechanisms();
  });
  afterAll(() => intake.stop());
}

/** Runs the worker's synchronisation, and fails where the worker would skip a return. */
export async function catchUp(): Promise<void> {
  const portions = new Portions((_, error) => {
    throw error;
  });
  while ((await intake.app.get(ReferralSyncService).syncDue(portions)) > 0);
}

export const somebody = (): object => referralForm()['identity'] as object;

export async function registerReturn(identity: object, facts: object = {}, more: object = {}): Promise<string> {
  const body = { facts: { destinationCountry: 'AL', ...facts }, persons: [{ role: 'principal', identity }], ...more };
  return bodyOf<{ caseRef: string }>(await intake.post('oskar.officer', '/api/returns', body)).caseRef;
}

/** Returns the return as its officer sees it after the worker has run. */
export async function returnOf(caseRef: string): Promise<ReturnView> {
  await catchUp();
  return bodyOf<ReturnView>(await intake.get('oskar.officer', `/api/returns/${caseRef}`));
}

export const edit = async (caseRef: string, body: object, user: DemoUserName = 'oskar.officer') =>
  intake.send('patch', user, `/api/returns/${caseRef}`, body, { revision: (await returnOf(caseRef)).revision });

export async function matchesOf(id: string): Promise<readonly ReferralMatchView[]> {
  await catchUp();
  return bodyOf<ReferralMatchListView>(await intake.get('ida.identifier', `/api/referrals/${id}/matches`)).items;
}

export const answerMatch = async (id: string, answer: string, user: DemoUserName = 'ida.identifier') =>
  attempt(intake, user, id, `matches/${(await matchesOf(id))[0]?.matchId ?? 'none'}/answer`, { answer, reasons: WHY });

/** A referral with a lawyer, linked to a return of authority-south. */
export async function linked(form: object = {}, facts: object = {}): Promise<{ id: string; caseRef: string }> {
  const identity = somebody();
  const id = await refer(intake, { identity, ...form });
  const caseRef = await registerReturn(identity, facts);
  await invite(intake, id, 'rita.representative');
  bodyOf(await answerMatch(id, 'same'));
  return { id, caseRef };
}
