import { Injectable } from '@nestjs/common';
import { bearerToken, invalidToken, TokenVerifier } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { networkOf, Problem, refuseEmbedded } from '@safeguard/platform';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { GatewayConfig } from '../gateway.config.js';
import { isStolen } from './client-certificate.guard.js';
import { Sessions } from '../session/session.service.js';
import { SessionDoor } from './session-door.service.js';

type Limiter = ReturnType<FastifyInstance['createRateLimit']>;
const WINDOW_MS = 60_000;
/** Callers and addresses remembered at once; beyond that the least recent are forgotten. */
const REMEMBERED = 50_000;
/** Requests without sign-in that one network may have under way at a service's expense. */
const SEATS = 16;

declare module 'fastify' {
  interface FastifyRequest {
    caller?: Caller;
  }
}

/** Who comes in, and how often. A replica counts for itself. */
@Injectable()
export class Door {
  private callers: Limiter | undefined;
  private refusals: Limiter | undefined;
  private visitors: Limiter | undefined;
  private readonly seated = new Map<string, number>();

  constructor(
    private readonly tokens: TokenVerifier,
    private readonly config: GatewayConfig,
    private readonly sessions: SessionDoor,
    private readonly record: Pick<Sessions, 'recordRefusal'>,
  ) {}

  /** After `@fastify/rate-limit` is registered. */
  prepare(fastify: FastifyInstance): void {
    const { GATEWAY_RATE_PER_MINUTE: people, GATEWAY_MACHINE_RATE_PER_MINUTE: machines } = this.config;
    this.callers = fastify.createRateLimit({
      max: (request) => (request.caller?.machine === true ? machines : people),
      timeWindow: WINDOW_MS,
      keyGenerator: (request) => request.caller?.userId ?? request.ip,
    });
    // By the library's own key: an address, and of IPv6 its /64, since whoever has one of those has them all.
    const ofAddresses = (max: number): Limiter => fastify.createRateLimit({ max, timeWindow: WINDOW_MS });
    this.refusals = ofAddresses(this.config.GATEWAY_REFUSALS_PER_MINUTE);
    this.visitors = ofAddresses(this.config.GATEWAY_OPEN_RATE_PER_MINUTE);
  }

  /** Checks token or session before anything of the body is read; sets `request.caller`. */
  async admit(request: FastifyRequest): Promise<void> {
    refuseEmbedded(request.headers);
    await count(this.refusals, request, false);
    try {
      await this.sessions.present(request);
      request.caller = await this.callerOf(request);
    } catch (error) {
      // Who shows nothing guesses nothing, and any page can send a browser here so.
      if (error instanceof Problem && error.status === 401 && error.slug !== 'token-required') await count(this.refusals, request, true);
      throw error;
    }
    await count(this.callers, request, true);
  }

  /** For what the gateway answers itself: its guard looks at the token that stands for the session. */
  async greetCaller(request: FastifyRequest): Promise<void> {
    await this.greet(request);
    await this.sessions.present(request);
    if (request.headers.authorization !== undefined) await this.callerOf(request);
  }

  private async callerOf(request: FastifyRequest): Promise<Caller> {
    const caller = await this.tokens.verify(bearerToken(request.headers.authorization));
    if (!isStolen(request, caller)) return caller;
    await this.record.recordRefusal(
      { ...caller, client: networkOf(request.ip) },
      'The token came without the certificate that it belongs to.',
    );
    throw invalidToken();
  }

  /** What is open to everybody is still not open without end. */
  async greet(request: FastifyRequest): Promise<void> {
    refuseEmbedded(request.headers);
    await count(this.visitors, request, true);
  }

  /** The same for what is passed on to a service. A few requests that never end cost no rate, and would shut out every physician. */
  async seat(request: FastifyRequest, reply: FastifyReply): Promise<void> {
    const network = networkOf(request.ip) ?? request.ip;
    const taken = this.seated.get(network) ?? 0;
    if (taken >= SEATS) throw tooMany(1);
    this.seated.set(network, taken + 1);
    reply.raw.once('close', () => {
      const left = (this.seated.get(network) ?? 1) - 1;
      if (left === 0) this.seated.delete(network);
      else this.seated.set(network, left);
    });
    await this.greet(request);
  }
}

async function count(limiter: Limiter | undefined, request: FastifyRequest, increment: boolean): Promise<void> {
  if (limiter === undefined) throw new Error('the door is not prepared');
  const limit = await limiter(request, { increment });
  if (!limit.isAllowed && (limit.isExceeded || (!increment && limit.remaining === 0))) {
    throw tooMany(Math.max(1, limit.ttlInSeconds));
  }
}

const tooMany = (waitSeconds: number): Problem =>
  new Problem('too-many-requests', 429, 'Too many requests; wait a little.').withHeaders({ 'retry-after': String(waitSeconds) });

export const LIMITER_OPTIONS = { global: false, cache: REMEMBERED, timeWindow: WINDOW_MS } as const;
