import { Readable } from 'node:stream';
import { Injectable, Logger } from '@nestjs/common';
import { dayOf, MINUTE_MS, printable } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { Any } from 'typeorm';
import { FetchedImportService } from '../indicator/fetched-import.service.js';
import { ReadingService } from '../indicator/reading.service.js';
import type { ReadEdition } from '../indicator/reading.service.js';
import { FeedDownload } from './download.loader.js';
import type { Download, Pages } from './download.loader.js';
import { failureOf, FeedFailure } from './feed-failure.js';
import { FeedHttpClient } from './feed-http.client.js';
import { FeedResponse } from './feed-response.entity.js';
import type { Feed } from './feed-settings.js';
import { FeedStateService } from './feed-state.service.js';
import type { Lease } from './feed-state.service.js';
import { ContentApiClient } from './uk-notes/content-api.client.js';
import { UK_NOTES_FEED } from './uk-notes/uk-notes.js';
import { UkNotesService } from './uk-notes/uk-notes.service.js';

interface Fetched {
  readonly pages: Pages;
  readonly unassigned: readonly string[];
  /** Returns the import that then waits for an analyst. */
  readonly importFigures?: (tx: Tx, waitingImportId: string | null) => Promise<string | null>;
}

const DOWNLOAD_MINUTES = 8;
/** The delay after a failure, unless the feed's own interval is shorter. */
const RETRY_MINUTES = 30;

/** Fetches the feeds that are due and imports them. */
@Injectable()
export class FeedFetchService {
  private readonly logger = new Logger('Feeds');
  private readonly http = new FeedHttpClient(() => this.clock.now());

  constructor(
    private readonly states: FeedStateService,
    private readonly reading: ReadingService,
    private readonly imports: FetchedImportService,
    private readonly ukNotes: UkNotesService,
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  /** @returns whether a feed was due */
  async fetchNext(stopping: AbortSignal): Promise<boolean> {
    if (this.states.enabled.length === 0) return false;
    const lease = await this.states.lease();
    if (lease === null) return false;
    const deadline = AbortSignal.timeout(DOWNLOAD_MINUTES * MINUTE_MS);
    try {
      await this.fetch(lease, AbortSignal.any([stopping, deadline]));
    } catch (error) {
      if (stopping.aborted) await this.states.release(lease, () => ({ dueAt: this.clock.now() }));
      else if (deadline.aborted)
        await this.fail(lease, new FeedFailure('failed', `The download took over ${String(DOWNLOAD_MINUTES)} minutes.`));
      else await this.fail(lease, error);
    }
    return true;
  }

  private async fetch(lease: Lease, signal: AbortSignal): Promise<void> {
    const { source, rule } = lease.feed;
    const cached = await this.cachedPages(source.source);
    const fetched =
      source.source === UK_NOTES_FEED.source ? this.fetchNotes(lease.feed, cached, signal) : this.fetchFigures(lease.feed, cached, signal);
    const { pages, unassigned, importFigures } = await fetched;
    await this.states.release(lease, async (tx, state) => {
      const waitingImportId = (await importFigures?.(tx, state.waitingImportId)) ?? null;
      await this.cachePages(tx, source.source, cached, pages);
      const now = this.clock.now();
      return {
        attemptedAt: now,
        succeededAt: now,
        dueAt: new Date(now.getTime() + rule.everyMinutes * MINUTE_MS),
        retryAfter: null,
        failure: null,
        failureDetail: null,
        waitingImportId,
        unassigned: [...new Set(unassigned.map(printable))],
      };
    });
  }

  private async fetchFigures(feed: Feed, cached: Pages, signal: AbortSignal): Promise<Fetched> {
    const download = await new FeedDownload(this.http, cached, signal).run(feed, dayOf(this.clock.now()));
    const read = await this.read(feed, download);
    return {
      pages: download.pages,
      unassigned: [...(read.parsed.unplaced?.names ?? []), ...download.missing],
      importFigures: (tx, waitingImportId) => this.imports.importFetched(tx, feed.source.source, read, waitingImportId),
    };
  }

  private async fetchNotes({ url }: Feed, cached: Pages, signal: AbortSignal): Promise<Fetched> {
    const api = new ContentApiClient(this.http, url, cached, signal);
    const unassigned = await this.ukNotes.follow(api);
    return { pages: api.pages, unassigned };
  }

  private read({ source }: Feed, { document }: Download): Promise<ReadEdition> {
    const today = dayOf(this.clock.now());
    const given = {
      ...(source.edition === 'given' ? { edition: `fetched on ${today}` } : {}),
      ...('given' in (source.period ?? {}) ? { asOf: today } : {}),
      wholeWorld: true,
      isFetched: true,
    };
    return this.reading.read(source.source, given, Readable.from([document]));
  }

  private async fail(lease: Lease, error: unknown): Promise<void> {
    const { source, rule } = lease.feed;
    const known = failureOf(error);
    if (known === null) this.logger.error({ source: source.source, err: error }, 'importing a feed failed');
    else this.logger.warn({ source: source.source, cause: known.kind, detail: known.message }, 'a feed changed nothing');
    const { kind, message, retryAfterMs } = known ?? new FeedFailure('failed', 'The import failed. The service log has the details.');
    const now = this.clock.now();
    const pauseMs = Math.max(Math.min(rule.everyMinutes, RETRY_MINUTES) * MINUTE_MS, retryAfterMs);
    await this.states.release(lease, () => ({
      attemptedAt: now,
      dueAt: new Date(now.getTime() + pauseMs),
      retryAfter: retryAfterMs === 0 ? null : new Date(now.getTime() + retryAfterMs),
      failure: kind,
      failureDetail: message,
    }));
  }

  private async cachedPages(source: string): Promise<Pages> {
    const rows = await this.transactions.run(SYSTEM, (tx) => tx.getRepository(FeedResponse).findBy({ source }));
    return new Map(rows.map((row) => [row.addressDigest, row]));
  }

  /** Writes only the pages that changed. */
  private async cachePages(tx: Tx, source: string, before: Pages, after: Pages): Promise<void> {
    const responses = tx.getRepository(FeedResponse);
    const differing = (pages: Pages, others: Pages) => [...pages].filter(([key, page]) => others.get(key) !== page);
    const outdated = differing(before, after).map(([key]) => key);
    const received = differing(after, before).map(([addressDigest, page]) => ({ ...page, source, addressDigest }));
    if (outdated.length > 0) await responses.delete({ source, addressDigest: Any(outdated) });
    if (received.length > 0) await responses.insert(received);
  }
}
