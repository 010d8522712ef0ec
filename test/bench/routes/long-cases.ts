import { randomUUID } from 'node:crypto';
import { dayOf } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { waitFor } from '../../../apps/demonstration/src/public-api.client.js';
import type { PublicApi } from '../../../apps/demonstration/src/public-api.client.js';
import { newCase } from './new-cases.js';

/** The cases that grow. They are two, because a case is approved before its departure and has payments after its arrival. */
export interface LongCases {
  readonly revised: string;
  readonly paid: string;
  readonly lineId: string;
}

interface Case {
  readonly revision: number;
  readonly facts: { readonly yearsAway: number };
  readonly review: object | null;
  readonly support: { readonly supportRequestId: string | null } | null;
}

const [OFFICER, SENIOR, PARTNER] = ['olga.officer', 'sara.senior', 'carla.coordinator'] as const;
const REASONS = 'Generated for a benchmark, and long enough to be a reason.';

const post = <T>(api: PublicApi, user: DemoUserName, path: string, body: object, revision?: number): Promise<T> =>
  api.post<T>(user, `/api/returns/${path}`, body, randomUUID(), revision);

const read = (api: PublicApi, caseRef: string): Promise<Case> => api.get<Case>(OFFICER, `/api/returns/${caseRef}`);

export async function openLongCases(api: PublicApi): Promise<LongCases> {
  const revised = await newCase(api, ({ goal }) => goal === 'ready-for-decision');
  const paid = await newCase(api, ({ goal }) => goal === 'arrived');
  const lines = [{ service: 'SV-04', amount: 120_000, funder: 'authority' }];
  const { recordIds } = await post<{ recordIds: [string] }>(api, PARTNER, `${paid}/plan`, { lines });
  return { revised, paid, lineId: recordIds[0] };
}

/** Adds two revisions, two evidence records and two payments. */
export async function lengthen(api: PublicApi, { revised, paid, lineId }: LongCases): Promise<void> {
  const { revision, facts } = await read(api, revised);
  await post(api, OFFICER, `${revised}/tasks/travel`, { facts: { yearsAway: facts.yearsAway === 2 ? 1 : 2 } }, revision);
  const record = { kind: 'EV-14', outcome: 'favourable', basis: 'shown', issuerRole: 'senior-officer', validFrom: dayOf(new Date()) };
  const evidence = [1, 2].map((sheet) => ({ ...record, document: `Revision ${String(revision)}, sheet ${String(sheet)}` }));
  await post(api, OFFICER, `${revised}/evidence`, { evidence }, revision + 1);
  for (const amount of [100, 200]) await post(api, PARTNER, `${paid}/plan/payments`, { lineId, amount, noReceiptReason: REASONS });
}

/** Approves the revised case and notifies the person. */
export async function approve(api: PublicApi, { revised }: LongCases): Promise<void> {
  const { revision } = await waitFor('the review and the support request', async () => {
    const found = await read(api, revised);
    return found.review === null || found.support?.supportRequestId == null ? undefined : found;
  });
  await post(api, OFFICER, `${revised}/notes`, { kind: 'call', text: REASONS });
  await post(api, OFFICER, `${revised}/decision`, { outcome: 'approve', reasons: REASONS }, revision);
  await post(api, OFFICER, `${revised}/notified`, { told: ['person'], language: 'en', understood: true, copyHandedOver: true }, revision);
}

/** Retracts the approval, so that the case can be revised and approved again. */
export async function retractApproval(api: PublicApi, { revised }: LongCases): Promise<void> {
  const path = `/api/returns/${revised}/timeline?newestFirst=true`;
  const { entries } = await api.get<{ entries: readonly { id: string; kind: string }[] }>(SENIOR, path);
  const actId = entries.find(({ kind }) => kind === 'approve')?.id;
  await post(api, SENIOR, `${revised}/retraction`, { actId, reason: 'wrong-details', explanation: REASONS });
}
