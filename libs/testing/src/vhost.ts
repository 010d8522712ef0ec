import { randomBytes } from 'node:crypto';
import { createVhost, deleteVhost } from '../../../deploy/local/servers/rabbitmq.mjs';

/** A private virtual host for one test file, without other tests' queues. */
export interface TestVhost {
  readonly url: string;
  readonly name: string;
  remove(): Promise<void>;
}

/** Creates a virtual host on the test run's broker (TEST_AMQP_URL, TEST_RABBIT_CONTROL). */
export async function testVhost(): Promise<TestVhost> {
  const broker = process.env['TEST_AMQP_URL'];
  if (broker === undefined) throw new Error('TEST_AMQP_URL is not set: run tests through npm test or jest with its global set-up');
  const name = `t_${randomBytes(6).toString('hex')}`;
  await createVhost(name);
  const url = new URL(broker);
  url.pathname = `/${name}`;
  return { url: url.toString(), name, remove: () => deleteVhost(name) };
}
