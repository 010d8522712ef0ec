import { clientNetwork, networkOf } from './client-network.js';

test.each([
  ['203.0.113.77', '203.0.113.0/24'],
  ['::ffff:203.0.113.77', '203.0.113.0/24'],
  ['2001:0db8:00a1:2::7', '2001:db8:a1::/48'],
  ['2001:db8::7', '2001:db8:0::/48'],
  ['::1', '0:0:0::/48'],
  ['nowhere', undefined],
  [undefined, undefined],
])('%s belongs to %s', (address, network) => {
  expect(networkOf(address)).toBe(network);
});

test('the gateway’s client network header is used only if it is valid and comes from the internal network', () => {
  expect(clientNetwork({ 'x-client-network': '203.0.113.0/24' }, '10.0.0.1')).toBe('203.0.113.0/24');
  expect(clientNetwork({ 'x-client-network': '<script>' }, '10.0.0.1')).toBe('10.0.0.0/24');
  expect(clientNetwork({ 'x-client-network': '203.0.113.0/24' }, '198.51.100.7')).toBe('198.51.100.0/24');
  expect(clientNetwork({ 'x-client-network': '203.0.113.0/24', 'x-forwarded-for': '10.1.2.3' }, '10.1.2.3')).toBe('10.1.2.0/24');
});
