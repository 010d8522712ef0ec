import { AttentionRaised } from '@safeguard/contracts';
import { baselineFacts, SIGNED } from '@safeguard/testing';
import { ActingIntake } from './acting-intake.js';
import { addConfirmation, addRequest, addReview, actAs, dayFromNow, OLGA } from './case-file.js';
import type { CaseFile } from './case-file.js';
import { BASELINE_SERVICES } from './snapshots.js';

export let intake: ActingIntake;

/** The birth year changes for each person, because registering the same person twice causes a hold. */
export let born: number;

/** Registers the hooks for one spec file. A worker loads this module once, so each file assigns the variables above again. */
export function setUpHandovers(): void {
  beforeAll(async () => {
    born = 2003;
    intake = await ActingIntake.start();
  });
  afterAll(() => intake.stop());
  beforeEach(() => actAs(intake.acts, OLGA));
}

export const IDENTITY = {
  names: [{ kind: 'known-as', full: 'Invented Person' }],
  contact: { phones: ['+1 555 0199'], safeWay: 'Message, never call.' },
};
/** Varies the birthday too, because the same birthday in the next year would match as a mistyped year. */
export const birthDateIn = (year: number): string => `${String(year)}-02-${String(10 + (year % 19))}`;
export const somebody = () => ({
  ...IDENTITY,
  birthDate: birthDateIn((born -= 1)),
  numbers: [{ kind: 'passport', number: `X 000 ${String(born)}` }],
});

export interface Registered extends CaseFile {
  readonly principal: string;
}
export const recordConsent = (file: Registered, code: string, given: boolean, personRef = file.principal) =>
  intake.post('olga.officer', `/api/returns/${file.caseRef}/consents`, { personRef, code, given, ...(given ? SIGNED : {}) });

/**
 * Registers a case through the API, so that the identity is encrypted as usual, and adds the peer services' replies. `agrees` records the
 * person's consent to being identified to the partner.
 */
export async function registered(
  facts: object = {},
  companions: readonly object[] = [],
  agrees = true,
  identity: object = somebody(),
): Promise<Registered> {
  const response = await intake.post('olga.officer', '/api/returns', {
    facts: baselineFacts({ destinationCountry: 'NG', languages: ['fr'], gender: 'feminine', ...facts }),
    persons: [{ role: 'principal', identity }, ...companions],
    travelWindow: { earliest: dayFromNow(21), latest: dayFromNow(23) },
  });
  expect([response.status, response.body.errors]).toEqual([201, undefined]);
  const { caseRef } = response.body;
  const { rows } = await intake.outside.query<{ return_id: string }>('SELECT return_id FROM planned_return WHERE case_ref = $1', [caseRef]);
  const returnId = rows[0]!.return_id;
  const reviewId = await addReview(intake.projections, { returnId }, {});
  await addRequest(intake.projections, returnId, 1, BASELINE_SERVICES);
  const confirmationId = await addConfirmation(intake.projections, returnId, BASELINE_SERVICES);
  const principal = response.body.persons[0].personRef as string;
  const file = { returnId, caseRef, reviewId, confirmationId, organisation: 'authority-north', principal };
  if (agrees) expect((await recordConsent(file, 'CN-02', true)).status).toBe(201);
  return file;
}
export const read = (user: Parameters<ActingIntake['get']>[0], file: CaseFile) => intake.get(user, `/api/returns/${file.caseRef}/handover`);
export async function revise({ caseRef }: CaseFile, ...persons: object[]) {
  const { revision } = (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body;
  return intake.send('patch', 'sara.senior', `/api/returns/${caseRef}`, { persons }, { revision });
}

export const withdrawalAlertsOf = ({ caseRef }: CaseFile) =>
  intake.notification.neighbour.of(AttentionRaised, caseRef).filter(({ code }) => code === 'AL-15');
export const TO_DELETE = {
  audience: [
    { role: 'officer', organisation: 'authority-north' },
    { role: 'partner-coordinator', organisation: 'ngo-harbour' },
  ],
  country: null,
  dueAt: expect.any(String),
};
