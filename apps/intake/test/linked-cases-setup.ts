import { randomUUID } from 'node:crypto';
import type pg from 'pg';
import { ActingIntake } from './acting-intake.js';
import { addPerson, actAs, OLGA } from './case-file.js';
import type { CaseFile } from './case-file.js';

export let intake: ActingIntake;
export let south: pg.Client;
let tokens = 0;

let born: number;

/** Registers the hooks for one spec file. A worker loads this module once, so each file assigns the variables above again. */
export function setUpLinkedCases(): void {
  beforeAll(async () => {
    born = 1910;
    intake = await ActingIntake.start();
    south = await intake.connectionsOf('authority-south');
  });
  afterAll(() => intake.stop());
  beforeEach(() => actAs(intake.acts, OLGA));
}

export const REASONS = 'The first refusal was for an illness that has since been treated.';
export const newToken = (): number => (tokens += 1);

/** Writes the identity rows that a registration would write. */
export async function identify(acts: pg.Client, file: CaseFile, token: number): Promise<CaseFile> {
  await addPerson(acts, file, token);
  return file;
}
export const view = async (file: Pick<CaseFile, 'caseRef'>) => (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body;
export type User = Parameters<ActingIntake['post']>[0];
export const answer = (user: User, file: CaseFile, files: object[]) =>
  intake.act(user, file, 'earlier-files/review', { files, reasons: REASONS });
/** Reviews the linked cases with these statuses and their current tokens. */
export async function review(user: User, file: CaseFile, files: readonly { readonly fileRef: string; readonly outcome: string }[]) {
  const shown = (await view(file)).relatedFiles as readonly { fileRef: string; questions: string }[];
  const questionsOf = (of: string) => shown.find(({ fileRef }) => fileRef === of)?.questions;
  return answer(
    user,
    file,
    files.map(({ fileRef, outcome }) => ({ fileRef, outcome, questions: questionsOf(fileRef) })),
  );
}

export const partyOf = async (kind: string): Promise<string> => {
  const partyId = randomUUID();
  await intake.acts.query(`INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', $2, guard_now())`, [
    partyId,
    kind,
  ]);
  return partyId;
};
/** Returns an identity that no other test uses, in the form of a request. */
export function somebody() {
  born += 2;
  // Each identity also gets a different birthday, or they would all be candidates for a mistyped year.
  const birthDate = new Date(Date.UTC(born, 2, born - 1908)).toISOString().slice(0, 10);
  return { names: [{ given: 'Nadia', family: 'Once-Invented' }], birthDate };
}
export const register = async (body: object): Promise<CaseFile> => {
  const { status, body: answer } = await intake.post('olga.officer', '/api/returns', body);
  expect([status, answer.errors]).toEqual([201, undefined]);
  const { rows } = await intake.outside.query('SELECT return_id FROM planned_return WHERE case_ref = $1', [answer.caseRef]);
  return { ...answer, returnId: rows[0].return_id };
};
export const WITHDRAWAL_BY_AUTHORITY = { by: 'authority', reasons: 'The plan is given up and made anew.' };
