import { Injectable, Logger } from '@nestjs/common';
import type { BeforeApplicationShutdown, OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { LiveFeed } from '@safeguard/messaging';
import type { LiveMessage } from '@safeguard/messaging';
import { metrics, Problem } from '@safeguard/platform';
import { Gauge } from 'prom-client';
import type { ServerResponse } from 'node:http';
import type { GatewayConfig } from '../gateway.config.js';
import { heartbeatFrame, liveEvent, RESUMED_FRAME, RESYNC_FRAME, RETRY_FRAME, WINDOW_EXCEEDED_FRAME } from './live-event.service.js';
import { RecentEvents } from './recent-events.js';

/** A client with more unsent data than this is disconnected. It reconnects and is told to fetch again. */
const MAX_UNSENT_BYTES = 65_536;
/** A client that missed more events than this is better off fetching the list again. */
const MAX_MISSED = 500;
/** A stream ends when its token expires, or after this long at the latest. Clients reconnect automatically. */
const MAX_LIFE_MS = 600_000;

/** A watching caller, with the last event that they received and the remaining lifetime of their token. */
export type Watcher = Caller & { readonly lastEventId?: string | undefined; readonly tokenLeftMs?: number };

interface Stream {
  readonly caller: Caller;
  /** The hash of the stream's session, in base64url. Undefined for a bearer token. */
  readonly session: string | undefined;
  readonly response: ServerResponse;
  readonly end: NodeJS.Timeout;
}

const openStreams =
  (metrics.getSingleMetric('gateway_live_streams') as Gauge | undefined) ??
  new Gauge({ name: 'gateway_live_streams', help: 'Live streams that are open.', registers: [metrics] });

/** Manages the open live streams, each with a bounded buffer. */
@Injectable()
export class LiveStreams implements OnApplicationBootstrap, OnModuleDestroy, BeforeApplicationShutdown {
  private readonly logger = new Logger('LiveStreams');
  private readonly streams = new Set<Stream>();
  private readonly recent = new RecentEvents();
  private heartbeat: NodeJS.Timeout | undefined;
  private isStopping = false;

  constructor(
    private readonly feed: LiveFeed,
    private readonly config: GatewayConfig,
  ) {}

  onApplicationBootstrap(): void {
    this.feed.listen({
      message: (message) => {
        this.broadcast(message);
      },
      live: () => {
        this.recent.clear();
        this.writeAll(RESYNC_FRAME);
      },
    });
    this.feed.start().catch((error: unknown) => {
      if (!this.isStopping) this.logger.error({ err: error }, 'the broker refuses the live feed');
    });
    this.heartbeat = setInterval(() => {
      this.writeAll(this.currentHeartbeat());
    }, this.config.GATEWAY_HEARTBEAT_SECONDS * 1_000);
  }

  /**
   * Opens a stream. Before writing anything, it throws 503 if the gateway is full or stopping, and 429 if the caller has too many streams.
   */
  open(
    caller: Watcher,
    response: ServerResponse,
    headers: Readonly<Record<string, number | string | string[] | undefined>>,
    session?: string,
  ): void {
    // A client that disconnected during the token check emits no further `close` event.
    if (response.destroyed) return;
    this.refuseTooMany(caller);
    response.writeHead(200, {
      ...headers,
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store',
      'x-accel-buffering': 'no',
    });
    const stream: Stream = {
      caller,
      session,
      response,
      end: setTimeout(
        () => {
          this.drop(stream);
        },
        Math.min(MAX_LIFE_MS, caller.tokenLeftMs ?? MAX_LIFE_MS),
      ),
    };
    this.streams.add(stream);
    openStreams.set(this.streams.size);
    response.on('close', () => {
      this.drop(stream);
    });
    response.on('error', () => {
      this.drop(stream);
    });
    this.write(stream, RETRY_FRAME + this.openingFrames(caller) + this.currentHeartbeat());
  }

  /** Returns the sessions that have an open stream. */
  sessions(): string[] {
    return [...new Set([...this.streams].flatMap(({ session }) => (session === undefined ? [] : [session])))];
  }

  /** Ends the streams of these sessions. */
  endForSessions(sessions: Iterable<string>): void {
    const ended = new Set(sessions);
    for (const stream of this.streams) if (stream.session !== undefined && ended.has(stream.session)) this.drop(stream);
  }

  /** Ends the streams of callers whose access has ended. */
  async endRevoked(isRevoked: (caller: Caller) => Promise<boolean>): Promise<void> {
    for (const stream of this.streams) if (await isRevoked(stream.caller)) this.drop(stream);
  }

  /** Returns the events that a reconnecting client may have missed. If those are unknown, tells the client to fetch everything. */
  private openingFrames(watcher: Watcher): string {
    if (watcher.lastEventId === undefined) return RESYNC_FRAME;
    const missed = this.recent.since(watcher.lastEventId)?.filter((event) => event.isVisibleTo(watcher));
    if (missed === undefined || missed.length > MAX_MISSED) return WINDOW_EXCEEDED_FRAME;
    return missed.map((event) => event.frame).join('') + RESUMED_FRAME;
  }

  private currentHeartbeat(): string {
    return heartbeatFrame(this.feed.isLive, this.config.GATEWAY_HEARTBEAT_SECONDS);
  }

  private refuseTooMany(caller: Caller): void {
    if (this.isStopping || this.streams.size >= this.config.GATEWAY_STREAMS) {
      throw new Problem('service-unavailable', 503, 'The server has reached its limit of live streams. Try again later.');
    }
    const own = [...this.streams].filter((stream) => stream.caller.userId === caller.userId).length;
    if (own >= this.config.GATEWAY_STREAMS_PER_CALLER) {
      throw new Problem('too-many-requests', 429, 'You have too many live streams open. Close another tab or connection.').withHeaders({
        'retry-after': '60',
      });
    }
  }

  private broadcast(message: LiveMessage): void {
    const event = liveEvent(message);
    if (event === null) return;
    this.recent.add(message.id, event);
    for (const stream of this.streams) if (event.isVisibleTo(stream.caller)) this.write(stream, event.frame);
  }

  private writeAll(frame: string): void {
    for (const stream of this.streams) this.write(stream, frame);
  }

  private write(stream: Stream, frame: string): void {
    if (stream.response.writableLength > MAX_UNSENT_BYTES) {
      this.drop(stream);
      stream.response.destroy();
    } else {
      stream.response.write(frame);
    }
  }

  private drop(stream: Stream): void {
    if (!this.streams.delete(stream)) return;
    clearTimeout(stream.end);
    openStreams.set(this.streams.size);
    stream.response.end();
  }

  /** Ends all streams before the server stops, because the server waits for open responses and streams never end by themselves. */
  onModuleDestroy(): void {
    this.isStopping = true;
    clearInterval(this.heartbeat);
    for (const stream of this.streams) this.drop(stream);
  }

  async beforeApplicationShutdown(): Promise<void> {
    await this.feed.close();
  }
}
