import { AttentionRaised } from '@safeguard/contracts';
import { revocationDigest } from '@safeguard/identity';
import { Portions } from '@safeguard/platform';
import type { ActingIntake } from '../../../test/acting-intake.js';
import { actAs, OLGA } from '../../../test/case-file.js';
import { accountOf, invite, refer, startWithMechanisms } from '../../../test/referral-setup.js';
import { EndedAccounts } from './ended-accounts.service.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await startWithMechanisms();
});
afterAll(() => intake.stop());

test('a deactivated lawyer loses access to a referral and a transferred case, and those responsible are notified once', async () => {
  await actAs(intake.acts, OLGA);
  const [file, referralId, userId] = [await intake.given(), await refer(intake), await accountOf(intake, 'rita.representative')];
  await invite(intake, referralId, 'rita.representative');
  await invite(intake, referralId, 'konrad.counsellor');
  await intake.act('olga.officer', file, 'access', { userId, role: 'representative' }, {});
  await intake.outside.query(`SET LOCAL session_replication_role = replica;
    UPDATE planned_return SET organisation = 'authority-south' WHERE return_id = '${file.returnId}'`);
  const portions = new Portions((_, error) => {
    throw error;
  });
  const endAccess = () => intake.app.get(EndedAccounts).endAccess([revocationDigest(userId)], portions);
  expect([await endAccess(), await endAccess()]).toEqual([2, 0]);

  for (const path of [`returns/${file.caseRef}`, `referrals/${referralId}`])
    expect((await intake.get('rita.representative', `/api/${path}`)).status).toBe(404);
  expect((await intake.get('konrad.counsellor', `/api/referrals/${referralId}`)).status).toBe(200);
  await intake.drain();
  const told = (caseRef) =>
    intake.notification.neighbour
      .of(AttentionRaised, caseRef)
      .filter(({ code }) => code === 'AL-31' || code === 'AL-110')
      .flatMap(({ audience }) => audience);
  expect(told(file.caseRef)).toEqual([{ role: 'monitor' }, { role: 'officer', organisation: 'authority-south' }]);
  expect(told(referralId)).toEqual([{ role: 'monitor' }, { role: 'identifier', organisation: 'authority-north' }]);
});
