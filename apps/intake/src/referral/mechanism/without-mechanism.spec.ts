import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { referralForm, refusalOf } from '../../../test/referral-setup.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

test('without a mechanism, referrals are rejected and returns can still be approved', async () => {
  expect((await intake.get('olga.officer', '/api/referral-mechanisms')).body).toEqual({
    items: [],
    shippedStates: ['BE', 'DE', 'GB', 'GE'],
  });
  expect((await intake.get('ida.identifier', '/api/referrals')).body).toEqual({ items: [], nextCursor: null });
  expect(refusalOf(await intake.post('fiona.responder', '/api/referrals', referralForm()))).toBe('409 no-mechanism');

  const file = await intake.given();
  expect((await intake.act('omar.officer', file, 'decision', APPROVE)).status).toBe(200);
  expect(await intake.stateOf(file)).toBe('approved');
});

test('without a contacts file no card is issued, and there is no public page', async () => {
  const file = await intake.given();
  expect(refusalOf(await intake.act('olga.officer', file, 'cards', { personRef: file.caseRef }))).toBe('409 no-complaints-body');
  expect((await intake.get('olga.officer', '/api/info')).status).toBe(404);
});
