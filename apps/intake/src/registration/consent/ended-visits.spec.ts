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

/** Somebody at home who has told the partner to end the visits, and what the partner is told about them. */
async function stopped() {
  const file = await intake.given();
  const personRef = await addPerson(intake.acts, file);
  const left = { by: 'person', knownThrough: 'partner', account: 'Went home on her own.' };
  expect((await intake.act('olga.officer', file, 'departure-outside', left, {})).body).toMatchObject({ state: 'departed-outside' });
  await intake.clock.advance({ hours: 1 });
  const about = (version: number) => ({ caseRef: file.caseRef, version, partnerId: randomUUID(), at: intake.clock.now().toISOString() });
  await intake.partner.say(messageOf(ArrivalConfirmed, { ...about(1), condition: 'safe', handoverAccepted: true }));
  await intake.partner.say(
    messageOf(FollowUpRecorded, { ...about(2), followUpId: randomUUID(), month: 1, adverse: false, last: true, stopped: true }),
  );
  await until(async () => (await intake.stateOf(file)) === 'in-follow-up');

  const told = () =>
    intake.partner.neighbour.of(ReturnRevised, file.caseRef).map(({ facts }) => (facts as Record<string, string>)['monitoringChoice']);
  return { file, personRef, told };
}

test('who tells the partner to end the visits takes CN-05 back, so that the word given anew is told to the partner', async () => {
  const { file, personRef, told } = await stopped();
  const visits = intake.app.get(EndedVisitsService);
  expect([await visits.record(new Portions()), await visits.record(new Portions())]).toEqual([1, 0]);
  await until(() => told().includes('declined'));
  await intake.clock.advance({ days: 3 });
  const counsellor = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|konrad.counsellor`, role: 'counsellor' };
  expect((await intake.act('olga.officer', file, 'access', counsellor, {})).status).toBe(201);
  const again = await intake.act('konrad.counsellor', file, 'consents', { personRef, code: 'CN-05', given: true }, {});
  expect(again.status).toBe(201);
  await until(() => told().at(-1) === 'accepted');
  expect(await visits.record(new Portions())).toBe(0);
  const { body } = await intake.get('olga.officer', `/api/returns/${file.caseRef}`);
  const closing = { reason: 'monitoring-declined', explanation: 'She once told the partner to stay away.' };
  const closed = await intake.act('olga.officer', file, 'closing', closing, { revision: body.revision });
  expect(closed.body).toMatchObject({ refusals: ['monitoring-not-declined'] });
});

test('CN-05 given anew before the end of the visits is on record here is told all the same, and stands', async () => {
  const { file, personRef, told } = await stopped();
  await intake.clock.advance({ minutes: 1 });
  expect((await intake.act('olga.officer', file, 'consents', { personRef, code: 'CN-05', given: true, ...SIGNED }, {})).status).toBe(201);
  const visits = intake.app.get(EndedVisitsService);
  expect([await visits.record(new Portions()), await visits.record(new Portions())]).toEqual([1, 0]);
  await until(() => told().length >= 2);
  expect(told().slice(-2).sort()).toEqual(['accepted', 'declined']);
  const { body } = await intake.get('olga.officer', `/api/returns/${file.caseRef}`);
  expect([body.facts.monitoringChoice, body.consents]).toEqual(['accepted', [expect.objectContaining({ code: 'CN-05', given: true })]]);
});

test('visits outlast a closing, and so does their end: no later revision tells the partner that they are wanted', async () => {
  const { file, told } = await stopped();
  const closing = { reason: 'transferred', explanation: 'Another State has taken the case over.' };
  expect((await intake.act('sara.senior', file, 'closing', closing)).body).toMatchObject({ state: 'closed' });
  const visits = intake.app.get(EndedVisitsService);
  expect([await visits.record(new Portions()), await visits.record(new Portions())]).toEqual([1, 0]);
  await until(() => told().includes('declined'));
});
