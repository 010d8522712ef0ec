import { until, untilWaitingForLock } from '@safeguard/testing';
import { ActingIntake, APPROVE } from '../../../../test/acting-intake.js';
import { dayFromNow } from '../../../../test/case-file.js';
import { confirmationMessage, renewalMessage, withdrawalMessage } from '../../../../test/running-intake.js';

/** More messages than one consumer lane holds at a time. */
const RENEWALS = 300;

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

test('the loss of support suspends a return even while the reviews of a whole destination wait to be recorded', async () => {
  const [struck, abandoned] = [await intake.given(), await intake.given()];
  for (const file of [struck, abandoned]) expect((await intake.act('olga.officer', file, 'decision', APPROVE)).status).toBe(200);
  const slow = await intake.connectionsOf('authority-north');
  await slow.query('BEGIN');
  await slow.query('SELECT FROM planned_return WHERE return_id = $1 FOR UPDATE', [struck.returnId]);
  await intake.countryRisk.publish(
    ...Array.from({ length: RENEWALS }, (_, index) => renewalMessage([struck], intake.clock.now(), index + 2)),
  );
  await untilWaitingForLock(intake.outside, 2);

  const confirmed = confirmationMessage(abandoned.caseRef, [dayFromNow(21), dayFromNow(23)], { confirmationId: abandoned.confirmationId });
  await intake.partner.publish(withdrawalMessage(confirmed));
  await until(async () => (await intake.stateOf(abandoned)) === 'suspended', undefined, 'the withdrawal to pass the renewals');

  await slow.query('COMMIT');
  await until(async () => (await intake.count('risk_review', struck)) === 1 + RENEWALS);
  expect(await intake.stateOf(struck)).toBe('suspended');
});
