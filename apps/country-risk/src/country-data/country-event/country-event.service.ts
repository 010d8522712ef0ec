import { Injectable } from '@nestjs/common';
import { dayOf, isUuid, regionContains, regionMismatchReason } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { badCursor, decodeCursor, readPage, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, newId, Problem } from '@safeguard/platform';
import { ProfileChangeService } from '../../country/profile-change.service.js';
import { withExpiry, timingOf } from '../../country/profile.js';
import { RegionOverrideService } from '../../country/region-override.service.js';
import { requireSameRequester, SecondAnalystService } from '../../country/second-analyst.service.js';
import type { ChangeImpactView } from '../../impact/change-impact.dto.js';
import { ChangeImpactService } from '../../impact/change-impact.service.js';
import { ReviewService } from '../../review/review.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import type { CountryEventDto, CountryEventListView, CountryEventQuery, CountryEventView, EnteredEventView } from './country-event.dto.js';
import {
  requestEnd,
  confirmFlag,
  countriesAwaitingSecond,
  dropEndRequest,
  endFlag,
  flagById,
  flagsOf,
  insertFlag,
  regionsInCrisis,
  warningsEntered,
} from './country-event.queries.js';
import type { SignedFlag } from './country-event.queries.js';
import { EventAlerts } from '../../review/event-alerts/event-alerts.service.js';

const PAGE_SIZE = 500;

export interface Warning {
  readonly country: string;
  /** Null for the whole country. */
  readonly region: string | null;
  readonly flag: CountryEventDto['flag'];
  /** `unknown` means reported but not verified. */
  readonly value: 'yes' | 'unknown';
  readonly source: string;
}

function decodeRankedId(cursor: string): [rank: number, eventId: string] {
  const [rank, eventId] = decodeCursor(cursor, 2);
  if (typeof rank !== 'number' || !isUuid(eventId)) throw badCursor();
  return [rank, eventId];
}

/** Manages events that occur between editions of the country data: conflicts, disasters, advisories and suspensions. */
@Injectable()
export class CountryEventService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileChangeService,
    private readonly overrides: RegionOverrideService,
    private readonly reviews: ReviewService,
    private readonly alerts: EventAlerts,
    private readonly second: SecondAnalystService,
    private readonly impact: ChangeImpactService,
    private readonly clock: Clock,
  ) {}

  /** Lists entries with the last day on which each is in force. An entry with the value `no` may expire before its entered end date. */
  async list({ cursor, open, ...query }: CountryEventQuery): Promise<CountryEventListView> {
    const country = query.country ?? null;
    return this.transactions.run(SYSTEM, async (tx) => {
      const { destination } = (await this.rulebooks.inForce(tx)).content;
      const at = this.clock.now();
      const entered = await warningsEntered(tx, country);
      const { items: rows, next } = await readPage(
        { cursor, limit: PAGE_SIZE },
        {
          decode: decodeRankedId,
          rows: (before, limit) => flagsOf(tx, { country, openOnly: open !== 'false', before: before ?? null }, limit, at),
          positionOf: ({ rank, eventId }) => [rank, eventId],
        },
      );
      const items = rows.map(({ rank: _rank, ...entry }) => {
        const { until } = withExpiry({ ...entry, recordedAt: entry.recordedAt.toISOString() }, destination);
        return { ...entry, until };
      });
      return { items, next, warningsEntered: entered, awaitingSecond: await this.awaitingSecondAnalyst(tx, country) };
    });
  }

  /** Returns the countries in which an event, regional assessment or override waits for a second analyst. */
  async awaitingSecondAnalyst(tx: Tx, country: string | null): Promise<string[]> {
    const awaiting = [
      ...(await countriesAwaitingSecond(tx, country, this.clock.now())),
      ...(await this.overrides.awaitingConfirmation(tx, country)),
    ];
    return [...new Set(awaiting)].sort();
  }

  /** Previews the event's immediate impact. An entry that awaits a second analyst has no impact yet. */
  async preview(caller: Caller, event: CountryEventDto): Promise<ChangeImpactView> {
    const entry = { ...checkedEvent(event), eventId: newId() };
    const { country, region, flag, value, from, until } = entry;
    await this.transactions.run(caller, async (tx) => {
      if (flag === 'regionAffected' && value !== 'no') await requireCrisis(tx, event);
      const detail = { region, flag, value, from, until };
      await recordAudit(tx, { action: 'country-event.preview', caller, subject: country, detail }, this.clock.now());
    });
    return this.impact.of([country], async (tx) => {
      await insertFlag(tx, entry, caller, this.clock.now());
    });
  }

  /** Records a flag, reviews the affected open returns again, and raises the country event alert (AL-08). */
  async record(caller: Caller, event: CountryEventDto): Promise<EnteredEventView> {
    const { country, region, flag, value, source, from, until } = checkedEvent(event);
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const eventId = newId();
      let stands = false;
      await this.profiles.change(tx, [country], { cause: 'event', by: caller }, async () => {
        if (flag === 'regionAffected' && value !== 'no') await requireCrisis(tx, event);
        if (flag === 'regionAffected' && value === 'no') await requireWarningsSeen(tx, country, event.warningsSeen);
        // The time is read under the lock. Otherwise a crisis that waited for the lock would seem known to an analyst who meanwhile marked
        // the region unaffected.
        stands = await insertFlag(tx, { eventId, country, region, flag, value, source, from, until }, caller, this.clock.now());
      });
      const affectedReturns = await this.reviews.countOpen(tx, country);
      await recordAudit(
        tx,
        { action: 'country-event.record', caller, subject: country, detail: { eventId, region, flag, value, from, until } },
        at,
      );
      if (value !== 'no') await this.alerts.raise(tx, [{ eventId, country, flag }]);
      const { destination } = (await this.rulebooks.inForce(tx)).content;
      const entry = { region, flag, value, source, from, until, recordedAt: at.toISOString() };
      return { eventId, stands, affectedReturns, ...timingOf(entry, destination, dayOf(at)) };
    });
  }

  /** Enters warnings that begin today and raises their alerts. Call it in the write step of a profile change. */
  async recordWarnings(tx: Tx, caller: Caller, warnings: readonly Warning[]): Promise<string[]> {
    if (warnings.length === 0) return [];
    const at = this.clock.now();
    const events = warnings.map((warning) => ({ ...warning, eventId: newId(), from: dayOf(at), until: null }));
    for (const event of events) await insertFlag(tx, event, caller, at);
    await recordAudit(
      tx,
      events.map(({ country, source: _source, ...detail }) => ({ action: 'country-event.record', caller, subject: country, detail })),
      at,
    );
    // A finding that names several regions raises one alert.
    const findings = events
      .filter(({ flag }) => flag !== 'regionAffected')
      .map((event) => [`${event.country} ${event.flag} ${event.source}`, event] as const);
    await this.alerts.raise(tx, [...new Map(findings).values()]);
    return events.map(({ eventId }) => eventId);
  }

  /**
   * Records the second analyst's agreement that a place is unaffected. It covers only the crises on record when the first analyst made the
   * entry.
   */
  async confirm(caller: Caller, eventId: string): Promise<CountryEventView> {
    const { country, recorder } = await this.transactions.run(caller, (tx) => requireUnconfirmedFlag(tx, eventId, this.clock.now()));
    await this.second.require(recorder, caller);
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      await this.profiles.change(tx, [country], { cause: 'event', by: caller, proposer: recorder.userId, isSafer: true }, async () => {
        await requireUnconfirmedFlag(tx, eventId, at);
        await confirmFlag(tx, eventId, caller.userId, at);
      });
      await recordAudit(tx, { action: 'country-event.confirm', caller, subject: country, detail: { eventId } }, at);
      return { eventId, stands: true, affectedReturns: await this.reviews.countOpen(tx, country) };
    });
  }

  /**
   * Ends a flag, which otherwise lasts until its last day. Ending any value but `no` releases the returns that it blocks, so it needs two
   * analysts. The first requests the end and the second carries it out. If the request has expired, the next analyst counts as the first.
   */
  async end(caller: Caller, eventId: string, reason: string): Promise<CountryEventView> {
    const at = this.clock.now();
    const { country, flag, value, endAsker } = await this.transactions.run(caller, (tx) => requireOpenFlag(tx, eventId, at));
    if (endAsker !== null) await this.second.require(endAsker, caller);
    const stands = value !== 'no' && endAsker === null;
    return this.transactions.answer(caller, async (tx) => {
      if (stands) await requestEnd(tx, [eventId], reason, caller, at);
      else {
        await this.profiles.change(tx, [country], { cause: 'event', by: caller, proposer: endAsker?.userId, isSafer: true }, async () => {
          requireSameRequester(endAsker?.userId, (await requireOpenFlag(tx, eventId, at)).endAsker?.userId);
          if (!(await endFlag(tx, eventId, reason, caller.userId, at))) throw alreadyEnded();
        });
        await this.alerts.clearEnded(tx);
      }
      const action = stands ? 'country-event.ask-end' : 'country-event.end';
      await recordAudit(tx, { action, caller, subject: country, detail: { eventId, flag } }, at);
      return { eventId, stands, affectedReturns: await this.reviews.countOpen(tx, country) };
    });
  }

  /** Cancels a request to end an entry. One analyst is enough to keep a warning in force. The profile's lock serialises this with `end`. */
  async cancelEndRequest(caller: Caller, eventId: string): Promise<CountryEventView> {
    return this.transactions.answer(caller, async (tx) => {
      const at = this.clock.now();
      const { country, flag, waits } = await requireOpenFlag(tx, eventId, at);
      await this.profiles.change(tx, [country], { cause: 'event', by: caller }, async () => {
        await requireOpenFlag(tx, eventId, at);
        await dropEndRequest(tx, eventId);
      });
      await recordAudit(tx, { action: 'country-event.keep', caller, subject: country, detail: { eventId, flag } }, at);
      return { eventId, stands: !waits, affectedReturns: await this.reviews.countOpen(tx, country) };
    });
  }
}

type CheckedEvent = Omit<CountryEventDto, 'region' | 'until'> & { readonly region: string | null; readonly until: string | null };

function checkedEvent({ country, region, flag, value, source, from, until }: CountryEventDto): CheckedEvent {
  checkRegion(country, region ?? null);
  if (until != null && until < from) throw invalidField('#/until', 'day', 'must not be before from');
  return { country, region: region ?? null, flag, value, source, from, until: until ?? null };
}

const alreadyEnded = (): Problem => new Problem('already-ended', 409, 'This event has already ended.');

async function requireOpenFlag(tx: Tx, eventId: string, at: Date): Promise<SignedFlag> {
  const event = await flagById(tx, eventId, at);
  if (event === undefined) throw new Problem('not-found', 404, 'There is no such event.');
  if (event.endedAt !== null) throw alreadyEnded();
  return event;
}

async function requireUnconfirmedFlag(tx: Tx, eventId: string, at: Date): Promise<SignedFlag> {
  const event = await requireOpenFlag(tx, eventId, at);
  if (!event.waits) throw new Problem('override-stands', 409, 'This entry is already in force.');
  return event;
}

/**
 * Throws 422 for a region that cannot be a return's destination in this country, because an entry for that region would affect no return.
 */
export function checkRegion(country: string, region: string | null): void {
  const detail = region === null ? null : regionMismatchReason(country, region);
  if (detail !== null) throw invalidField('#/region', 'region', detail);
}

/**
 * Requires a recorded crisis for the place, because no region counts as affected without a crisis (docs/concepts/destinations.md). The
 * entry would otherwise be listed and raise its alert, but block no return.
 */
async function requireCrisis(tx: Tx, { country, region, from, until }: CountryEventDto): Promise<void> {
  const inCrisis = await regionsInCrisis(tx, country, from, until ?? null);
  if (inCrisis.some((each) => each === null || region == null || regionContains(each, region) !== 'no')) return;
  throw invalidField('#/flag', 'crisis-first', 'requires a crisisEvent for this location and period: enter that first');
}

/**
 * Throws 412 if a warning was entered after the author last read the warnings. A favourable entry overrides all earlier warnings, so its
 * author must have seen them. The caller must hold the profile's lock.
 */
export async function requireWarningsSeen(tx: Tx, country: string, seen: number | undefined): Promise<void> {
  if (seen === undefined || seen === ((await warningsEntered(tx, country))[country] ?? 0)) return;
  throw new Problem(
    'revision-changed',
    412,
    'An event or adverse assessment was entered for this country since you read it. Reload and try again.',
  );
}
