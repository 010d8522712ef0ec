import { testVhost } from '@safeguard/testing';
import { claimPort } from '../../../deploy/local/runtime/ports.mjs';
import { brokerNodes, connectToAnyNode } from './broker-nodes.js';
import { BrokerConnection, closeConnection } from './connection.js';

test('failover nodes share the credentials, virtual host and parameters of the URL', () => {
  const shared = { protocol: 'amqps', username: 'safe guard', password: 'p@ss', vhost: 'a%2Fb', heartbeat: '5' };
  expect(brokerNodes('amqps://safe%20guard:p%40ss@one/a%2Fb?heartbeat=5&failover=two:5673,%20[::1]:5674')).toEqual([
    { ...shared, hostname: 'one', port: 0 },
    { ...shared, hostname: 'two', port: 5673 },
    { ...shared, hostname: '::1', port: 5674 },
  ]);
});

test.each(['amqp://two', 'two:port', 'user@two'])('refuses the failover node "%s" and says what is expected', (node) => {
  expect(() => brokerNodes(`amqp://one?failover=${node}`)).toThrow('host:port');
});

test('connects to the next node when the first is down', async () => {
  const vhost = await testVhost();
  const url = new URL(vhost.url);
  url.searchParams.set('failover', url.host);
  url.port = String(await claimPort());
  const connection = new BrokerConnection(url.href, 'failover test');
  try {
    await expect(connection.start()).resolves.toBeUndefined();
    await closeConnection(await connectToAnyNode(url.href));
  } finally {
    await connection.close();
    await vhost.remove();
  }
});
