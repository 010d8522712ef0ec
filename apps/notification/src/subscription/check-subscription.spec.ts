import { objections } from './check-subscription.js';

const rules = (address: string): string[] => objections({ channel: 'email', address }, false).map(({ rule }) => rule);

test('an address with an apostrophe can be sent alerts, as it can be invited', () => {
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
])('text messages go to one number with its country, and nowhere else: %j', (asked, pointers) => {
  expect(objections({ channel: 'sms', ...asked }, true).map(({ pointer }) => pointer)).toEqual(pointers);
});
