import { randomUUID } from 'node:crypto';
import { ArrivalConfirmed, FollowUpRecorded, messageOf, ReturnRevised } from '@safeguard/contracts';
import { Portions } from '@safeguard/platform';
import { SIGNED, until } from '@safeguard/testing';
import { ActingIntake } from '../../../test/acting-intake.js';
import { addPerson } from '../../../test/case-file.js';
import { EndedVisitsService } from './ended-visits.service.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

/**
 * Creates a returned person who has asked the partner to end the visits. `sentChoices` lists the monitoring choices sent to the partner.
 */
async function caseWithEndedVisits() {
  const file = await intake.given();
  const personRef = await addPerson(intake.acts, file);
  const left = { by: 'person', knownThrough: 'partner', account: 'Went home on her own.' };
  expect((await intake.act('olga.officer', file, 'departure-outside', left, {})).body).toMatchObject({ state: 'departed-outside' });
  await intake.clock.advance({ hours: 1 });
  const about = (version: number) => ({ caseRef: file.caseRef, version, partnerId: randomUUID(), at: intake.clock.now().toISOString() });
  await intake.partner.publish(messageOf(ArrivalConfirmed, { ...about(1), condition: 'safe', handoverAccepted: true }));
  await intake.partner.publish(
    messageOf(FollowUpRecorded, { ...about(2), followUpId: randomUUID(), month: 1, adverse: false, last: true, stopped: true }),
  );
  await until(async () => (await intake.stateOf(file)) === 'in-follow-up');

  const sentChoices = () =>
    intake.partner.neighbour.of(ReturnRevised, file.caseRef).map(({ facts }) => (facts as Record<string, string>)['monitoringChoice']);
  return { file, personRef, told: sentChoices };
}

test('ending the visits withdraws CN-05, so that renewed consent is sent to the partner', async () => {
  const { file, personRef, told: sentChoices } = await caseWithEndedVisits();
  const visits = intake.app.get(EndedVisitsService);
  expect([await visits.record(new Portions()), await visits.record(new Portions())]).toEqual([1, 0]);
  await until(() => sentChoices().includes('declined'));
  await intake.clock.advance({ days: 3 });
  const counsellor = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|konrad.counsellor`, role: 'counsellor' };
  expect((await intake.act('olga.officer', file, 'access', counsellor, {})).status).toBe(201);
  const again = await intake.act('konrad.counsellor', file, 'consents', { personRef, code: 'CN-05', given: true }, {});
  expect(again.status).toBe(201);
  await until(() => sentChoices().at(-1) === 'accepted');
  expect(await visits.record(new Portions())).toBe(0);
  const { body } = await intake.get('olga.officer', `/api/returns/${file.caseRef}`);
  const closing = { reason: 'monitoring-declined', explanation: 'She once told the partner to stay away.' };
  const closed = await intake.act('olga.officer', file, 'closing', closing, { revision: body.revision });
  expect(closed.body).toMatchObject({ refusals: ['monitoring-not-declined'] });
});

test('CN-05 consent that is renewed before the end of visits is recorded stays valid and is sent to the partner', async () => {
  const { file, personRef, told: sentChoices } = await caseWithEndedVisits();
  await intake.clock.advance({ minutes: 1 });
  expect((await intake.act('olga.officer', file, 'consents', { personRef, code: 'CN-05', given: true, ...SIGNED }, {})).status).toBe(201);
  const visits = intake.app.get(EndedVisitsService);
  expect([await visits.record(new Portions()), await visits.record(new Portions())]).toEqual([1, 0]);
  await until(() => sentChoices().length >= 2);
  expect(sentChoices().slice(-2).sort()).toEqual(['accepted', 'declined']);
  const { body } = await intake.get('olga.officer', `/api/returns/${file.caseRef}`);
  expect([body.facts.monitoringChoice, body.consents]).toEqual(['accepted', [expect.objectContaining({ code: 'CN-05', given: true })]]);
});

test('ending the visits is recorded on a closed case too, so no later revision tells the partner that visits are wanted', async () => {
  const { file, told: sentChoices } = await caseWithEndedVisits();
  const closing = { reason: 'transferred', explanation: 'Another State has taken the case over.' };
  expect((await intake.act('sara.senior', file, 'closing', closing)).body).toMatchObject({ state: 'closed' });
  const visits = intake.app.get(EndedVisitsService);
  expect([await visits.record(new Portions()), await visits.record(new Portions())]).toEqual([1, 0]);
  await until(() => sentChoices().includes('declined'));
});
