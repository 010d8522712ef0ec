import { randomInt } from 'node:crypto';
import { AttentionRaised } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import type { Response } from 'supertest';
import type { ReferralView } from '../src/referral/queue/referral-view.dto.js';
import { ActingIntake } from './acting-intake.js';

export const WHY = 'The account is consistent and the indicators are present.';

/** Starts intake with the mechanisms `gb`, `be`, `ge`, `template` and `de`, all kept by authority-north. */
export const startWithMechanisms = (environment: Record<string, string> = {}): Promise<ActingIntake> =>
  ActingIntake.start({ INTAKE_REFERRAL_FOLDER: 'apps/intake/test/mechanisms', ...environment });

const inventedName = (): string => Array.from({ length: 4 }, () => `${'bdfgklmnprst'.charAt(randomInt(12))}a`).join('');

/** A referral form for a consenting adult under the British mechanism. Each call generates a new name. */
export const referralForm = (differences: object = {}): Record<string, unknown> => ({
  mechanism: 'gb',
  encounteredAt: '2026-01-05T09:00:00Z',
  ageGroup: 'adult',
  consent: 'given',
  identity: {
    names: [{ given: inventedName(), family: inventedName() }],
    birthDate: '1994-05-17',
    contact: { safeWay: 'Through the shelter' },
  },
  gender: 'feminine',
  nationalities: ['VN'],
  language: 'vi',
  interpreterNeeded: true,
  exploitationTypes: ['ForcedLabour'],
  urgency: [],
  rights: { sheetVersion: '1', language: 'vi', understood: true },
  ...differences,
});

/** Returns the body of a successful response, and throws for any other. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the test names what it expects
export function bodyOf<T = { recordId: string; state: string }>({ status, body }: Response): T {
  if (status >= 300) throw new Error(`${String(status)}: ${JSON.stringify(body)}`);
  return body as T;
}

/** Status and problem type, such as `409 step-not-open`. */
export const refusalOf = ({ status, body }: Response): string =>
  `${String(status)} ${(body as { type?: string }).type?.replace('/problems/', '') ?? ''}`;

export async function refer(intake: ActingIntake, differences: object = {}, user: DemoUserName = 'fiona.responder'): Promise<string> {
  return bodyOf<{ referralId: string }>(await intake.post(user, '/api/referrals', referralForm(differences))).referralId;
}

export const attempt = (intake: ActingIntake, user: DemoUserName, id: string, path: string, body: object): Promise<Response> =>
  intake.post(user, `/api/referrals/${id}/${path}`, body);

/** Submits an action on a referral, and fails unless the action is accepted. */
export const record = async (intake: ActingIntake, user: DemoUserName, id: string, path: string, body: object) =>
  bodyOf(await attempt(intake, user, id, path, body));

export async function accountOf(intake: ActingIntake, user: DemoUserName): Promise<string> {
  const [, claims = ''] = (await intake.issuer.token(user)).split('.');
  const { iss, sub } = JSON.parse(Buffer.from(claims, 'base64url').toString()) as { iss: string; sub: string };
  return `${iss}|${sub}`;
}

/** The role defaults to the second part of the user's name. */
export const invite = async (intake: ActingIntake, id: string, user: DemoUserName, role = user.split('.')[1]) =>
  record(intake, 'ida.identifier', id, 'invitations', { userId: await accountOf(intake, user), role });

/** Records a decision as ida.identifier. */
export const decide = (intake: ActingIntake, id: string, step: string, outcome: string, differences: object = {}) =>
  record(intake, 'ida.identifier', id, 'decisions', { step, outcome, reasons: WHY, ...differences });

export const fileOf = async (intake: ActingIntake, id: string, user: DemoUserName = 'ida.identifier'): Promise<ReferralView> =>
  bodyOf<ReferralView>(await intake.get(user, `/api/referrals/${id}`));

/** Moves the clock and waits until every referral has been updated. */
export async function passTo(intake: ActingIntake, instant: string | Date): Promise<void> {
  await intake.clock.moveTo(new Date(instant));
  await intake.drain();
}

/** The alerts of a referral that are active, as `code:subject`. */
export async function activeAlerts(intake: ActingIntake, id: string): Promise<string[]> {
  const { rows } = await intake.outside.query<{ alerts: string[] }>('SELECT alerts FROM referral WHERE referral_id = $1', [id]);
  return rows[0]?.alerts ?? [];
}

/** The first alert with this reason that has reached notification, after a drain. */
export async function alertFor(intake: ActingIntake, id: string, reason: string): Promise<Record<string, unknown>> {
  await intake.drain();
  const alert = intake.notification.neighbour.of(AttentionRaised, id).find(({ reasons }) => (reasons as string[]).includes(reason));
  if (alert === undefined) throw new Error(`No alert of the referral has the reason ${reason}.`);
  return alert;
}
