import { unescape } from 'node:querystring';
import { connect } from 'amqplib';
import type { ChannelModel, Options } from 'amqplib';

const CONNECT_WITHIN_MS = 10_000;

function addressOf(host: string): Pick<Options.Connect, 'hostname' | 'port'> {
  const url = URL.canParse(`amqp://${host}`) ? new URL(`amqp://${host}`) : undefined;
  if (url?.host !== host) throw new Error('The failover parameter of AMQP_URL must list nodes as host:port, separated by commas.');
  return { hostname: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port) }; // Port 0 stands for the protocol's default.
}

/** The nodes that an AMQP URL names: its host, then those in `?failover=host:port,host:port`. All share its other parts. */
export function brokerNodes(amqpUrl: string): Options.Connect[] {
  const { protocol, username, password, host, pathname, searchParams } = new URL(amqpUrl);
  const { failover = '', ...parameters } = Object.fromEntries(searchParams);
  const credentials = username === '' && password === '' ? {} : { username: unescape(username), password: unescape(password) };
  const shared = { ...parameters, ...credentials, protocol: protocol.slice(0, -1), vhost: pathname.slice(1) };
  const hosts = [host, ...failover.split(',').map((each) => each.trim())].filter((each, index) => index === 0 || each !== '');
  return hosts.map((each) => ({ ...shared, ...addressOf(each) }));
}

/** `?declare=false` marks an account that may not create the system's queues and exchanges. */
export const mayDeclare = (amqpUrl: string): boolean => new URL(amqpUrl).searchParams.get('declare') !== 'false';

/** Opens one connection, without recovery, to the first node that responds. */
export async function connectToAnyNode(amqpUrl: string): Promise<ChannelModel> {
  let failure: unknown;
  for (const node of brokerNodes(amqpUrl)) {
    try {
      const model = await connect(node, { noDelay: true, timeout: CONNECT_WITHIN_MS });
      model.on('error', () => undefined); // The pending call rejects with it.
      return model;
    } catch (error) {
      failure ??= error;
    }
  }
  throw failure;
}
