import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import type { IncomingHttpHeaders, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { COUNTRIES } from '@safeguard/contracts';
import { UK_NOTES_FEED } from '../src/country-data/feed/uk-notes/uk-notes.js';
import { loadSources } from '../src/country-data/indicator/source/load-sources.js';

export interface FeedRequest {
  readonly url: URL;
  readonly headers: IncomingHttpHeaders;
  status?: number;
}
/** Returns a text or a JSON document, or writes the response itself and returns nothing. */
export type Publisher = (url: URL, response: ServerResponse) => string | object | undefined | void;

/** Stands in for all publishers on loopback. Each feed is served under its source's name, with an ETag. */
export class FeedServer {
  readonly requests: FeedRequest[] = [];
  private readonly publishers = new Map<string, Publisher>();
  private readonly server: Server = createServer((incoming, response) => {
    const request: FeedRequest = { url: new URL(incoming.url ?? '/', this.origin), headers: incoming.headers };
    this.requests.push(request);
    const publisher = this.publishers.get(request.url.pathname.split('/')[1] ?? '');
    const answer = publisher === undefined ? void response.writeHead(404).end() : publisher(request.url, response);
    if (answer !== undefined) {
      const body = typeof answer === 'string' ? answer : JSON.stringify(answer);
      const etag = `"${createHash('sha256').update(body).digest('hex')}"`;
      if (incoming.headers['if-none-match'] === etag) response.writeHead(304).end();
      else response.writeHead(200, { etag }).end(body);
    }
    request.status = response.statusCode;
  });

  static async start(): Promise<FeedServer> {
    const feeds = new FeedServer();
    await new Promise<void>((resolve) => feeds.server.listen(0, '127.0.0.1', resolve));
    return feeds;
  }

  get origin(): string {
    return `http://127.0.0.1:${String((this.server.address() as AddressInfo).port)}`;
  }

  /**
   * Returns the settings that enable feeds. Every described feed points to this server, enabled or not, so that no test can call a real
   * publisher.
   */
  settings(enabled: string): Record<string, string> {
    const names = [...loadSources().byName.values(), UK_NOTES_FEED].flatMap(({ source, fetch }) => (fetch === undefined ? [] : [source]));
    return {
      COUNTRY_RISK_FEEDS: enabled,
      COUNTRY_RISK_FEED_URLS: JSON.stringify(Object.fromEntries(names.map((name) => [name, `${this.origin}/${name}`]))),
    };
  }

  serve(source: string, answer: string | Publisher): void {
    this.publishers.set(source, typeof answer === 'string' ? () => answer : answer);
  }

  requestsFor(source: string): FeedRequest[] {
    return this.requests.filter(({ url }) => url.pathname.split('/')[1] === source);
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((resolve) => this.server.close(resolve));
  }
}

export interface GdacsEvent {
  readonly id: number;
  readonly country: string;
  readonly level: 'Red' | 'Orange' | 'Green';
  readonly from?: Date;
}

/** Builds a GDACS feed of invented events, padded with green alerts in enough countries to count as a complete feed. */
export function gdacsFeed(at: Date, events: readonly GdacsEvent[] = []): string {
  const quiet = COUNTRIES.filter(([, , name]) => /^C[a-z]+$/.test(name)).map(([, , country], id): GdacsEvent => ({
    id,
    country,
    level: 'Green',
  }));
  const items = [...quiet, ...events].map(
    ({
      id,
      country,
      level,
      from = at,
    }) => `<item><title>${level} earthquake alert in ${country}</title><pubDate>${at.toUTCString()}</pubDate>
      <gdacs:fromdate>${from.toUTCString()}</gdacs:fromdate><gdacs:iscurrent>true</gdacs:iscurrent><gdacs:eventtype>EQ</gdacs:eventtype>
      <gdacs:alertlevel>${level}</gdacs:alertlevel><gdacs:eventid>${String(id)}</gdacs:eventid><gdacs:country>${country}</gdacs:country></item>`,
  );
  return `<?xml version="1.0"?><rss version="2.0" xmlns:gdacs="http://www.gdacs.org"><channel>${items.join('')}</channel></rss>`;
}
