import type { Keeper } from '../runtime/supervisor.mjs';
import type { PostgresServer } from './postgres.mjs';
import type { Broker, BrokerControl } from './rabbitmq.mjs';

export const VHOST: string;
export const BROKER_USER: string;

export function ownDatabase(layout: { postgres: string }, password: string): Promise<{ keeper: Keeper<PostgresServer>; url: string }>;
export function ownBroker(
  layout: { rabbitmq: string },
  password: string,
): Promise<{ keeper: Keeper<Broker>; url: string; control: BrokerControl }>;
