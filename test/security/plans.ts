import { SIGNED, until } from '@safeguard/testing';
import { createReadyCase } from '../e2e/cases.js';
import type { TestSystem } from '../e2e/test-system.js';
import type { Resources } from './resource.js';

type Send = (
  user: string,
  method: string,
  path: string,
  body?: object | string,
  headers?: Record<string, string>,
) => Promise<{ status: number; body: never }>;

const [PARTNER, SENIOR] = ['carla.coordinator', 'sara.senior'];

/** Fills every table of a plan on an arrived case, with `words` in every free text and in the receipt. Leaves one claim undecided. */
export async function fillPlan(send: Send, caseRef: string, words: string): Promise<void> {
  const plan = `/api/returns/${caseRef}/plan`;
  const post = async (user: string, path: string, body: object | string, headers?: Record<string, string>): Promise<string[]> => {
    const answer = await send(user, 'POST', plan + path, body, headers);
    expect([path, answer.status < 300 ? 'done' : answer.body]).toEqual([path, 'done']);
    return (answer.body as { recordIds: string[] }).recordIds;
  };
  await until(
    async () => ((await send(PARTNER, 'GET', plan)).body as { arrivedOn: string | null }).arrivedOn ?? undefined,
    60_000,
    'arrival',
  );
  const [requestId = ''] = await post(PARTNER, '/funding-requests', { currency: 'EUR', ceiling: 990_000, reasons: words });
  await post(SENIOR, `/funding-requests/${requestId}/decline`, { reasons: words });
  await post(SENIOR, '/funding', { currency: 'EUR', ceiling: 900_000, months: 12, reasons: words });
  const line = { service: 'SV-02', amount: 5000 };
  const goals = [{ area: 'housing', actor: 'both', dueOn: '2040-01-01', words }];
  const [, lineId] = await post(PARTNER, '', {
    goals,
    lines: [
      { ...line, funder: 'authority' },
      { ...line, funder: 'donor', donor: words },
    ],
  });
  const [paymentId = ''] = await post(PARTNER, '/payments', { lineId, amount: 100, noReceiptReason: words });
  const file = { 'content-type': 'application/pdf', 'content-disposition': `attachment; filename="${words}"` };
  await post(PARTNER, `/payments/${paymentId}/receipt`, `%PDF-1.7\n${words}${' '.repeat(2_000)}%%EOF\n`, file);
  const [claimId = ''] = await post(PARTNER, '/claims', {});
  await post(SENIOR, `/claims/${claimId}/decision`, { rejected: [{ paymentId, reasons: words }] });
  await post(PARTNER, '/claims', { resubmit: [paymentId] });
  await post(PARTNER, '/surveys', { economic: 0.5, social: 0.5, psychosocial: 0.5, composite: 0.5 });
  await post(PARTNER, '/report', { ending: 'moved', personsView: words });
  const timesSeenBy = async (user: string) => JSON.stringify((await send(user, 'GET', plan)).body).split(words).length - 1;
  expect([await timesSeenBy(PARTNER), await timesSeenBy(SENIOR), await timesSeenBy('mona.monitor')]).toEqual([8, 5, 0]);
}

/** Records the consent to sharing on an arrived case, and fills its plan. */
export async function addFilledPlan(system: TestSystem, arrived: string): Promise<void> {
  const send: Send = (user, method, path, body) => {
    const as = user as Parameters<TestSystem['get']>[0];
    if (typeof body === 'string') return system.upload(as, path, 'application/pdf', body) as never;
    return (method === 'GET' ? system.get(as, path) : system.send(as, 'post', path, body)) as never;
  };
  const { persons } = (await system.get('olga.officer', `/api/returns/${arrived}`)).body as { persons: [{ personRef: string }] };
  await system.send('olga.officer', 'post', `/api/returns/${arrived}/consents`, {
    personRef: persons[0].personRef,
    code: 'CN-02',
    given: true,
    ...SIGNED,
  });
  await fillPlan(send, arrived, 'Long enough to be a text that somebody wrote down.');
}

/**
 * Creates the plan resources. Write requests target a case that has not arrived, so that an authorised caller always gets 409, whatever ran
 * before.
 */
export async function planResources(system: TestSystem, arrived: string): Promise<Resources> {
  await addFilledPlan(system, arrived);
  const caseRef = await createReadyCase(system);
  const of = { authority: 'authority-north', support: 'ngo-harbour' };
  return [
    [/^GET \/api\/plans\/claims$/, { of, at: { caseRef: arrived } }],
    [/\/returns\/\{caseRef\}\/plan\//, { of, at: { caseRef, goalId: caseRef, lineId: caseRef, paymentId: caseRef, claimId: caseRef } }],
  ];
}
