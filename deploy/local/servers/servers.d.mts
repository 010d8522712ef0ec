import type { Keeper } from '../runtime/supervisor.mjs';
import type { Broker, BrokerControl } from './rabbitmq.mjs';

export function ownBroker(
  layout: { rabbitmq: string },
  password: string,
): Promise<{ keeper: Keeper<Broker>; url: string; control: BrokerControl }>;
