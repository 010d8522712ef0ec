import { Portions } from '@safeguard/platform';
import { until, untilWaitingForLock } from '@safeguard/testing';
import { intake, linked, matchesOf, registerReturn, setUpLinks, somebody } from '../../../test/link-setup.js';
import { record, refer, WHY } from '../../../test/referral-setup.js';
import { ReferralBackground } from '../../referral/lifecycle/background.service.js';
import { ReturnNewsService } from './return-news.service.js';

setUpLinks();

const portions = () =>
  new Portions((_, error) => {
    throw error;
  });

async function lockReturn(caseRef: string) {
  const action = await intake.connections.open('super');
  await action.query('BEGIN');
  await action.query('SELECT FROM planned_return WHERE case_ref = $1 FOR UPDATE', [caseRef]);
  return action;
}

/** Runs `change` during an action on the return, which locks the return and then its matches. Fails if the two would deadlock. */
async function duringActionOn(caseRef: string, change: () => Promise<unknown>): Promise<void> {
  const action = await lockReturn(caseRef);
  const changed = change();
  try {
    await untilWaitingForLock(intake.outside);
    await action.query('SELECT FROM referral_match WHERE case_ref = $1 FOR UPDATE NOWAIT', [caseRef]);
  } finally {
    await action.query('ROLLBACK');
    await changed;
  }
}

test('a corrected identity that matches another traveller waits for the return before it locks a match', async () => {
  const [principal, companion] = [somebody(), somebody()];
  const id = await refer(intake, { identity: principal });
  const persons = [
    { role: 'principal', identity: principal },
    { role: 'accompanying', identity: companion },
  ];
  const caseRef = await registerReturn(principal, {}, { persons });
  await intake.drain();
  await duringActionOn(caseRef, () => record(intake, 'ida.identifier', id, 'details', { identity: companion }));
  expect(await matchesOf(id)).toHaveLength(2);
});

test('attaching a duplicate waits for the return before it locks a match', async () => {
  const identity = somebody();
  const [id, duplicate] = [await refer(intake, { identity }), await refer(intake, { identity }, 'felix.responder')];
  const caseRef = await registerReturn(identity);
  await intake.drain();
  await duringActionOn(caseRef, () => record(intake, 'ida.identifier', id, 'attachments', { referralId: duplicate, reasons: WHY }));
  expect(await matchesOf(id)).toMatchObject([{ caseRef, holdsReturn: true }]);
});

test('announcing that an event has ended does not wait for the return', async () => {
  const { id, caseRef } = await linked();
  await intake.drain();
  await intake.outside.query(`UPDATE referral_match SET has_news = true, announced = '{approved}' WHERE referral_id = $1`, [id]);
  const action = await lockReturn(caseRef);
  const announced = intake.app.get(ReturnNewsService).announceDue(portions());
  try {
    await until(async () => (await action.query('SELECT FROM referral_match WHERE referral_id = $1 AND has_news', [id])).rowCount === 0);
  } finally {
    await action.query('ROLLBACK');
    await announced;
  }
});

test('erasing a referral waits for the return before it locks a match', async () => {
  const identity = somebody();
  const id = await refer(intake, { identity });
  const caseRef = await registerReturn(identity);
  await intake.drain();
  await intake.outside.query(`UPDATE referral SET erase_at = guard_now() - interval '1 day' WHERE referral_id = $1`, [id]);
  await duringActionOn(caseRef, () => intake.app.get(ReferralBackground).eraseDue(portions()));
  expect((await intake.outside.query('SELECT FROM referral_match WHERE referral_id = $1', [id])).rowCount).toBe(0);
});
