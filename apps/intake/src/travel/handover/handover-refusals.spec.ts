import { RETURN_STATES } from '@safeguard/contracts';
import { handoverRefusals } from './handover-refusals.js';

const agreed = { shareWithPartner: 'yes', consentGiven: true };

test('name and contact details are available only with both a valid approval and CN-02', () => {
  expect(handoverRefusals('approved', agreed)).toEqual([]);
  expect(handoverRefusals('approved', { ...agreed, consentGiven: null })).toEqual(['CN-02']);
  expect(handoverRefusals('approved', { ...agreed, consentGiven: false })).toEqual(['CN-02']);
  expect(handoverRefusals('approved', { ...agreed, shareWithPartner: 'no' })).toEqual(['CN-02']);
  expect(handoverRefusals('approved', { ...agreed, shareWithPartner: null })).toEqual(['CN-02']);
});

test('name and contact details are unavailable before approval and after the case has ended', () => {
  const open = RETURN_STATES.filter((state) => handoverRefusals(state, agreed).length === 0);
  expect(open).toEqual(['in-follow-up', 'arrived', 'departed', 'departed-outside', 'approved']);
});
