import {
  ArrivalConfirmed,
  ArrivalMissed,
  ArrivalRetracted,
  AttentionCleared,
  AttentionRaised,
  ConcernRaised,
  FollowUpOverdue,
  FollowUpRecorded,
  messageOf,
  ReturnDeparted,
  SupportConfirmed,
  SupportLapsed,
  SupportStandingQuestion,
  SupportWithdrawn,
} from '@safeguard/contracts';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { COORDINATOR, facts, PartnerHarness } from './harness.js';
import { FreshnessCheckService } from '../src/support/confirmation/freshness-check.service.js';

export let service: PartnerHarness;
export const CASEWORKER = 'casper.caseworker';
export const DEPARTED = '2027-03-23T08:00:00.000Z';
export const LANDS = '2027-03-23T14:00:00.000Z';

/** Starts the service for the calling spec file, and resets it before each test. */
export function useArrivalFixture(): void {
  beforeAll(async () => {
    service = await PartnerHarness.start();
    await service.watch(
      ArrivalConfirmed,
      ArrivalMissed,
      ArrivalRetracted,
      FollowUpRecorded,
      FollowUpOverdue,
      ConcernRaised,
      AttentionRaised,
      AttentionCleared,
      SupportConfirmed,
      SupportLapsed,
      SupportWithdrawn,
    );
  });
  afterAll(() => service.stop());
  beforeEach(async () => {
    service.clock.set('2027-03-01T09:00:00.000Z');
    await service.emptyDirectory();
  });
}

export const about = (caseRef: string) => (message: { caseRef: string | null }) => message.caseRef === caseRef;
export const alarm = (caseRef: string, code: string, severity?: string) =>
  service.expectPublished(
    AttentionRaised,
    (each) => each.caseRef === caseRef && each.code === code && (severity === undefined || each.severity === severity),
  );

/** Returns the freshness check's result for a case that is linked to this case. */
export const freshnessAnswer = (caseRef: string) => {
  const question = messageOf(SupportStandingQuestion, {
    heardConditions: [],
    departing: false,
    caseRef: newId(),
    revision: 1,
    confirmationIds: [],
    related: [caseRef],
  });
  return service.app.get(FreshnessCheckService).answer(question);
};
export const lastDanger = async (caseRef: string) => (await freshnessAnswer(caseRef)).dangers?.[0]?.version;

export const departed = (caseRef: string, overrides: Partial<ReturnDeparted> = {}) =>
  messageOf<ReturnDeparted>(ReturnDeparted, {
    caseRef,
    revision: 1,
    version: 7,
    authority: 'authority-north',
    destinationCountry: 'MD',
    at: DEPARTED,
    departedAt: DEPARTED,
    scheduledArrivalAt: LANDS,
    outside: false,
    child: false,
    level: 'standard',
    ...overrides,
  });

export const returnEvent = (caseRef: string, version: number) => ({
  ...{ caseRef, version, revision: 1, authority: 'authority-north', destinationCountry: 'MD' },
  at: service.clock.now().toISOString(),
});

/** A case confirmed by ngo-harbour whose person is on the way. */
export async function onTheWay(overrides: Partial<ReturnDeparted> = {}, change: Parameters<typeof facts>[0] = {}): Promise<string> {
  if ((await service.rows('SELECT FROM partner')).length === 0) await service.partner('ngo-harbour');
  service.clock.set('2027-03-01T09:00:00.000Z');
  const message = facts(change);
  const { requestId } = await service.requested(message);
  const [{ services } = { services: [] as string[] }] = await service.rows<{ services: string[] }>(
    'SELECT services FROM offer WHERE case_ref = $1',
    [message.caseRef],
  );
  expect((await service.confirm(COORDINATOR, requestId, { services })).status).toBe(201);
  await service.send(departed(message.caseRef, overrides));
  await until(async () => (await service.rows('SELECT FROM arrival WHERE case_ref = $1', [message.caseRef])).length === 1);
  service.clock.set(DEPARTED);
  return message.caseRef;
}

export const arrive = (caseRef: string, body: object, user: Parameters<PartnerHarness['call']>[0] = CASEWORKER) =>
  service.call(user, 'post', `/api/returns/${caseRef}/arrival`, body);
export const report = (id: string, body: object = {}, user: Parameters<PartnerHarness['call']>[0] = CASEWORKER) =>
  service.call(user, 'post', `/api/follow-ups/${id}/report`, { contact: 'in-person', safety: 'safe', retrafficking: 'none', ...body });
export const followUps = async (caseRef: string) =>
  service.rows<{ id: string; month: number; due: string; state: string }>(
    'SELECT follow_up_id AS id, month, due_at::date::text AS due, state FROM follow_up WHERE case_ref = $1 ORDER BY position',
    [caseRef],
  );
export const arrived = async (): Promise<string> => {
  const caseRef = await onTheWay();
  service.clock.set('2027-03-23T15:00:00.000Z');
  await arrive(caseRef, { condition: 'safe', at: LANDS });
  service.clock.set('2027-04-24T09:00:00.000Z');
  return caseRef;
};

export const isCleared = async ({ dedupeKey }: AttentionRaised) => {
  await service.settled();
  return service.published<AttentionCleared>(AttentionCleared, (each) => each.dedupeKey === dedupeKey).length > 0;
};

export const states = async (caseRef: string) => {
  await service.settled();
  return (await followUps(caseRef)).map(({ state }) => state).join();
};

export async function firstVisit(): Promise<{ caseRef: string; id: string }> {
  const caseRef = await onTheWay();
  service.clock.set(LANDS);
  await arrive(caseRef, { condition: 'safe', at: LANDS });
  return { caseRef, id: (await followUps(caseRef))[0]!.id };
}
