import { subscriptionProblems } from './check-subscription.js';

const rules = (address: string): string[] => subscriptionProblems({ channel: 'email', address }, false).map(({ rule }) => rule);

test('accepts an e-mail address that contains an apostrophe', () => {
  expect(rules("o'brien@example.org")).toEqual([]);
});

test.each(['a..b@example.org', 'a@example.org,b@example.org', '"a,b"@example.org', 'a@example.org\r\nBcc: b@example.org'])(
  '%j is not one address',
  (address) => {
    expect(rules(address)).toEqual(['is-email']);
  },
);

test.each([
  [{ address: '+4366012345' }, []],
  [{ address: '066012345' }, ['#/address']],
  [{ address: '+4366012345,+4366012346' }, ['#/address']],
  [{}, ['#/address']],
  [{ address: '+4366012345', webhookId: 'w-1' }, ['#/webhookId']],
])('text messages need exactly one number with a country code: %j', (asked, pointers) => {
  expect(subscriptionProblems({ channel: 'sms', ...asked }, true).map(({ pointer }) => pointer)).toEqual(pointers);
});
