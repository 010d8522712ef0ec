import { setTimeout as sleep } from 'node:timers/promises';
import { readJson } from '../../indicator/source/document.loader.js';
import { keyOf } from '../download.loader.js';
import type { Pages } from '../download.loader.js';
import type { FeedHttpClient, Page } from '../feed-http.client.js';
import { isContentPath, textAt } from './uk-notes.js';

/** GOV.UK allows ten requests a second. */
const PAUSE_MS = 110;
const MAX_REDIRECTS = 3;

/** A content item: its summary if it is published, `removed` if it is withdrawn or unpublished, or `unknown` if its path is. */
export type Item<T> = { readonly summary: T } | 'removed' | 'unknown';

/** One fetch's requests to GOV.UK's Content API. Only an item's summary is cached, because the notes hold many megabytes. */
export class ContentApiClient {
  /** The pages to cache for the conditional requests of the next fetch. */
  readonly pages = new Map<string, Page>();
  private nextRequestAt = 0;

  constructor(
    private readonly http: FeedHttpClient,
    private readonly root: string,
    private readonly cached: Pages,
    private readonly signal: AbortSignal,
  ) {}

  /** Fetches an item and follows its redirects. `suffices` says whether a cached summary may stand in for the whole item. */
  async get<T>(
    path: string,
    summarise: (item: unknown) => T | Promise<T>,
    suffices: (summary: T) => boolean = () => true,
    redirects = 0,
  ): Promise<Item<T>> {
    const url = new URL(this.root);
    url.pathname = url.pathname.replace(/\/$/, '') + path;
    const known = this.cached.get(keyOf(url));
    const knownSummary = known && (JSON.parse(known.body.toString()) as T);
    const cached = knownSummary !== undefined && suffices(knownSummary) ? known : undefined;
    await sleep(Math.max(this.nextRequestAt - performance.now(), 0), undefined, { signal: this.signal });
    this.nextRequestAt = performance.now() + PAUSE_MS;
    const page = await this.http.find(url, cached, this.signal);
    if (typeof page === 'string') return page === 'gone' ? 'removed' : 'unknown';
    if (page === cached && knownSummary !== undefined) {
      this.pages.set(keyOf(url), page);
      return { summary: knownSummary };
    }
    const item = readJson(page.body);
    if (textAt(item, 'schema_name') === 'gone' || textAt(item, 'withdrawn_notice.withdrawn_at') !== undefined) return 'removed';
    if (textAt(item, 'schema_name') === 'redirect') {
      const destination = textAt(item, 'redirects.*.destination')?.replace(/[?#].*/, '');
      return isContentPath(destination) && redirects < MAX_REDIRECTS
        ? this.get(destination, summarise, suffices, redirects + 1)
        : 'removed';
    }
    const summary = await summarise(item);
    this.pages.set(keyOf(url), { ...page, body: Buffer.from(JSON.stringify(summary)) });
    return { summary };
  }
}
