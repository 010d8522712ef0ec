import { mock } from 'node:test';
import {
  BarsChanged,
  PartnerKeptAway,
  PartnerOut,
  AttentionCleared,
  AttentionRaised,
  PartnerBarred,
  SupportConfirmed,
  SupportDeclined,
  SupportLapsed,
  SupportRequested,
  SupportWithdrawn,
} from '@safeguard/contracts';
import { SecondPersonCheck } from '@safeguard/messaging';
import { facts, PartnerHarness, TODAY } from './harness.js';

export let service: PartnerHarness;
/** Intake's answer to whether two accounts belong to the same person. */
export const intake = { same: false };

/** Starts the service for the calling spec file, and resets it before each test. */
export function useConfirmationFixture(): void {
  beforeAll(async () => {
    service = await PartnerHarness.start();
    await service.probe.answerFor('intake', intake);
    await service.watch(
      BarsChanged,
      PartnerKeptAway,
      PartnerOut,
      PartnerBarred,
      SupportRequested,
      SupportConfirmed,
      SupportDeclined,
      SupportLapsed,
      SupportWithdrawn,
      AttentionRaised,
      AttentionCleared,
    );
  });
  afterAll(() => service.stop());
  beforeEach(async () => {
    intake.same = false;
    service.clock.set(`${TODAY}T09:00:00.000Z`);
    await service.emptyDirectory();
  });
}

export const about = (caseRef: string) => (message: { caseRef: string | null }) => message.caseRef === caseRef;
/** Returns the reserved places of a service on its fullest day. */
export const held = async (code: string): Promise<number> =>
  (
    await service.rows<{ held: number }>(
      `SELECT coalesce(max(h), 0) AS held FROM capacity_month c JOIN partner_service s USING (partner_service_id), unnest(c.held) AS h WHERE s.code = $1`,
      [code],
    )
  )[0]?.held ?? -1;

/** Runs an action while a call-back waits for the check that its caller is a second person. */
export const duringCallBack = (happen: () => Promise<unknown>) =>
  mock.method(service.app.get(SecondPersonCheck), 'areDifferentPeople', () => happen().then(() => true), { times: 1 });

export const event = (message: ReturnType<typeof facts>, version: number, revision = 1) => ({
  caseRef: message.caseRef,
  revision,
  version,
  authority: 'authority-north',
  destinationCountry: 'MD',
  at: '2027-03-02T09:00:00.000Z',
});
