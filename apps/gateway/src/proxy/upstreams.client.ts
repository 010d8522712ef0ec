import { Injectable } from '@nestjs/common';
import type { OnApplicationShutdown } from '@nestjs/common';
import type { AnsweringService } from '@safeguard/contracts';
import { Problem } from '@safeguard/platform';
import type { Socket } from 'node:net';
import { Pool } from 'undici';
import type { Dispatcher } from 'undici';
import type { GatewayConfig } from '../gateway.config.js';
import { ConnectionQueue } from './connection-queue.js';

const URLS = {
  intake: 'INTAKE_URL',
  'country-risk': 'COUNTRY_RISK_URL',
  'reintegration-partner': 'REINTEGRATION_PARTNER_URL',
  notification: 'NOTIFICATION_URL',
  issuer: 'ISSUER_API_URL',
} as const satisfies Record<AnsweringService, keyof GatewayConfig>;

/** The pool keys for callers that are not an organisation. No organisation id has this form. */
export const ANONYMOUS = '(strangers)';
const GATEWAY = '(gateway)';

const CONNECT_TIMEOUT_MS = 2_000;
/** The longest pause between two chunks of a response. */
export const BODY_TIMEOUT_MS = 60_000;

interface Connections {
  readonly pool: Pool;
  readonly line: ConnectionQueue;
}

const notSent = (service: AnsweringService): Problem =>
  new Problem('service-unavailable', 503, 'A service is overloaded, and nothing was changed. Try again later.', { service });

/** Holds the persistent connections to the services. */
@Injectable()
export class Upstreams implements OnApplicationShutdown {
  /**
   * Each organisation has its own connection pool, and anonymous callers share another. An external user's unfinished body or unread
   * response must not keep an officer from stopping a return.
   */
  private readonly pools = new Map<string, Connections>();
  private readonly origins: ReadonlyMap<AnsweringService, string>;
  private readonly options: Pool.Options & { connections: number; headersTimeout: number };

  constructor(config: GatewayConfig) {
    this.options = {
      connections: config.GATEWAY_UPSTREAM_CONNECTIONS,
      pipelining: 1,
      connect: { timeout: CONNECT_TIMEOUT_MS },
      headersTimeout: config.GATEWAY_UPSTREAM_TIMEOUT_SECONDS * 1_000,
      bodyTimeout: BODY_TIMEOUT_MS,
    };
    const addresses = (Object.keys(URLS) as AnsweringService[]).map((service) => [service, config[URLS[service]]] as const);
    this.origins = new Map(addresses.flatMap(([service, url]) => (url === undefined ? [] : [[service, new URL(url).origin] as const])));
  }

  /** The services that this installation has. */
  get services(): AnsweringService[] {
    return [...this.origins.keys()];
  }

  /**
   * Sends a request to a service. Throws 503 if no connection is free in time. The request is not sent if `clientSocket` closes while it
   * waits.
   */
  async request(
    service: AnsweringService,
    options: Dispatcher.RequestOptions,
    poolKey = GATEWAY,
    clientSocket?: Socket,
  ): Promise<Dispatcher.ResponseData> {
    const origin = this.origins.get(service);
    if (origin === undefined) throw new Problem('not-found', 404, 'This installation has no such service.');
    const name = `${service} ${poolKey}`;
    const { pool, line } = this.pools.get(name) ?? this.open(name, origin);
    if (!(await line.enter())) throw notSent(service);
    try {
      if (clientSocket?.destroyed === true) throw notSent(service);
      return await pool.request(options);
    } finally {
      line.leave();
    }
  }

  private open(name: string, origin: string): Connections {
    const { connections, headersTimeout } = this.options;
    const opened = { pool: new Pool(origin, this.options), line: new ConnectionQueue(connections, headersTimeout) };
    this.pools.set(name, opened);
    return opened;
  }

  /** The server has stopped and finished its requests, so any connection that is still open can be destroyed. */
  async onApplicationShutdown(): Promise<void> {
    await Promise.all([...this.pools.values()].map(({ pool }) => pool.destroy()));
  }
}
