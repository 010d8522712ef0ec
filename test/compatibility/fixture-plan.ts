import { until } from '@safeguard/testing';
import { bodyOf } from '../../apps/intake/test/referral-setup.js';
import { dayFrom } from '../e2e/cases.js';
import type { TestSystem } from '../e2e/test-system.js';
import { posted, responseTo } from './fixture-responses.js';

const [PARTNER, SENIOR] = ['carla.coordinator', 'sara.senior'] as const;
const RECEIPT = `%PDF-1.7\n% Receipt for an invented rent\n${' '.repeat(2_000)}%%EOF\n`;

/** Sets the funding terms. Call it before any case is registered, because a support request uses the terms in force when it is sent. */
export async function setFundingTerms(system: TestSystem): Promise<void> {
  const terms = { payer: 'Invented Return Fund', currency: 'EUR', most: 2000, months: 6, paidWithinDays: 30 };
  await posted(system, SENIOR, '/api/funding-terms', terms);
}

/** A reintegration plan with goals, a budget, two payments, a survey and an undecided claim, on a case that has arrived. */
export async function storePlan(system: TestSystem, caseRef: string): Promise<object> {
  const path = `/api/returns/${caseRef}/plan`;
  const add = async (to: string, body: object): Promise<string[]> => (await posted(system, PARTNER, path + to, body)).recordIds;
  await until(async () => (await system.get(PARTNER, path)).body.arrivedOn ?? undefined);
  const [, funded, donated] = await add('', {
    goals: [{ area: 'housing', actor: 'both', dueOn: dayFrom(system, 30), words: 'I want a room in Tiranë that I can lock.' }],
    lines: [
      { service: 'SV-04', amount: 120_000, funder: 'authority' },
      { service: 'SV-21', amount: 45_000, funder: 'donor', donor: 'Invented Foundation', currency: 'EUR' },
    ],
  });
  const [paymentId] = await add('/payments', { lineId: funded, amount: 30_000 });
  const receiptPath = `${path}/payments/${paymentId}/receipt`;
  bodyOf(await system.upload(PARTNER, receiptPath, 'application/pdf', RECEIPT));
  await add('/payments', { lineId: donated, amount: 5_000, noReceiptReason: 'The market stall gives no receipts.' });
  await add('/claims', {});
  await add('/surveys', { economic: 0.25, social: 0.5, psychosocial: 0.75, composite: 0.5 });
  return {
    view: await responseTo(system, PARTNER, path),
    terms: await responseTo(system, SENIOR, '/api/funding-terms'),
    receipt: { path: receiptPath, content: RECEIPT },
  };
}
