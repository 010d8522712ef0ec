import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import type { ActKind } from '../../case/act/act-kind.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseTarget } from '../../case/act/case-act.service.js';
import { notFound } from '../../case/act/roles-on-case.service.js';
import { arrivalWaitAlerts } from '../../case/act/arrival-wait-alerts.js';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { ReceptionService } from '../reception/reception.service.js';
import type { Reception } from '../reception/receivers.js';
import { receptionTerms } from '../reception/reception-terms.js';
import type { FormerBooking } from '../reception/reception-terms.js';
import { itineraryTimes, itineraryProblems, namesAnotherReceiver, storedLeg } from './itinerary.js';
import type { DisclosedLeg } from './itinerary.js';
import type { JourneyCancellationDto, JourneyChangeDto, JourneyDto } from './journey.dto.js';
import { journeyWarnings } from './journey-warnings.js';
import type { JourneyWarning } from './journey-warnings.js';
import { journeyRefusal, REFUSALS } from './journey-refusal.js';
import type { JourneyRefusal } from './journey-refusal.js';
import { findJourney, insertJourneyVersion, latestBookings, travelFactsOf } from './journey.queries.js';
import type { LatestBooking, StoredJourney } from './journey.queries.js';
import { routeOf, stopsOf } from './route.js';
import type { Route } from './route.js';
import { JourneyNoticeService } from './journey-notice.service.js';
import { timetableOf, JourneyService, journeyLabelOf, planOf } from './journey.service.js';
import type { JourneyTimetable } from './journey.service.js';

interface Planned {
  readonly kind: Extract<ActKind, 'plan-journey' | 'change-journey' | 'cancel-journey'>;
  readonly before: StoredJourney | undefined;
  readonly legs: readonly DisclosedLeg[];
  /** Case references. */
  readonly returns: readonly string[];
  readonly reason: string | undefined;
  /** The return for which the journey is cancelled. Undefined if it is cancelled for all returns. */
  readonly noShow?: string | undefined;
  /** The change only removes returns from the journey. */
  readonly onlyRemovesReturns?: boolean;
  readonly confirmsContacts?: boolean | undefined;
}

export interface Booking extends JourneyTimetable {
  readonly warnings: readonly JourneyWarning[];
}

const KEY_BYTES = 32;

/** Plans, changes and cancels journeys. Each write creates a new version and locks every return concerned. */
@Injectable()
export class JourneyPlanningService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly states: CaseStateService,
    private readonly acts: ActService,
    private readonly journeys: JourneyService,
    private readonly notices: JourneyNoticeService,
    private readonly reception: ReceptionService,
    private readonly outbox: Outbox,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  async plan(caller: Caller, dto: JourneyDto): Promise<Booking> {
    const planned = { kind: 'plan-journey', before: undefined, legs: dto.legs, returns: dto.returns, reason: undefined } as const;
    const receptions = await this.reception.ofCases(caller, () => Promise.resolve(dto.returns));
    return this.cases.withKeys(
      caller,
      () => Promise.resolve(concernedBy(dto.returns)),
      () => this.transactions.answer(caller, (tx) => this.write(tx, caller, newId(), planned, receptions)),
    );
  }

  /**
   * Throws `version-changed` (412), or 422 for impossible legs. Throws `unfit-to-travel` (409), or `outside-window` or `way-not-reviewed`
   * (409) if the return must be revised first.
   */
  change(caller: Caller, journeyId: string, version: number, dto: JourneyChangeDto): Promise<Booking> {
    return this.rewrite(caller, journeyId, version, dto.returns, async (before) => {
      const { legs = await this.journeys.legsOf(before), returns = before.returns, reason, confirmsContacts } = dto;
      const onlyRemoves = returns.length < before.returns.length && returns.every((caseRef) => before.returns.includes(caseRef));
      return {
        kind: 'change-journey',
        before,
        legs,
        returns,
        reason,
        confirmsContacts,
        onlyRemovesReturns: onlyRemoves && dto.legs === undefined,
      };
    });
  }

  cancel(caller: Caller, journeyId: string, version: number, dto: JourneyCancellationDto): Promise<Booking> {
    return this.rewrite(caller, journeyId, version, [], async (before) => {
      const { returns } = before;
      return {
        kind: 'cancel-journey',
        before,
        legs: await this.journeys.legsOf(before),
        returns,
        reason: dto.reason,
        noShow: dto.noShow?.toLowerCase(),
      };
    });
  }

  private async rewrite(
    caller: Caller,
    journeyId: string,
    version: number,
    returns: readonly string[] | undefined,
    planned: (before: StoredJourney) => Promise<Planned>,
  ): Promise<Booking> {
    const receptions = await this.reception.ofCases(caller, async (tx) => returns ?? (await findJourney(tx, journeyId))?.returns ?? []);
    return this.cases.withKeys(
      caller,
      async (tx) => concernedBy(returns, await this.requireOwnJourney(tx, caller, journeyId, version)),
      () =>
        this.transactions.answer(caller, async (tx) =>
          this.write(tx, caller, journeyId, await planned(await this.requireOwnJourney(tx, caller, journeyId, version)), receptions),
        ),
    );
  }

  private async requireOwnJourney(tx: Tx, caller: Caller, journeyId: string, version: number): Promise<StoredJourney> {
    const journey = await findJourney(tx, journeyId);
    if (journey?.organisation !== caller.organisation) throw notFound();
    if (journey.version !== version)
      throw new Problem('version-changed', 412, 'The journey has changed since you read it. Reload it and try again.', {
        version: journey.version,
      });
    if (journey.cancelled) throw new Problem('journey-cancelled', 409, 'This journey was cancelled; plan another one.');
    return journey;
  }

  private async write(
    tx: Tx,
    caller: Caller,
    journeyId: string,
    planned: Planned,
    receptions: ReadonlyMap<string, Reception>,
  ): Promise<Booking> {
    const { kind, before, legs, noShow } = planned;
    const hours = this.plannedTimes(planned, this.clock.now());
    const snapshots = new Map<string, CaseSnapshot>();
    for (const of of concernedBy(planned.returns, before)) snapshots.set(of.caseRef, await this.cases.lock(tx, caller, of));
    const now = this.clock.now();
    const affected = noShow === undefined ? [...snapshots.values()] : [requireNoShow(snapshots.get(noShow), hours.departsAt, now)];
    const goesOn = noShow !== undefined && planned.returns.length > 1;
    const returns = planned.returns.filter((caseRef) => !goesOn || caseRef !== noShow);
    const served = returns.flatMap((caseRef) => snapshots.get(caseRef) ?? []);
    const route = kind === 'cancel-journey' ? (before?.route ?? null) : routeOf(legs);
    // A return can be removed even if another return on the journey could not be booked today. That other return is checked again at its
    // departure.
    const toCheck = planned.onlyRemovesReturns === true ? served.filter(({ departure }) => departure !== null) : served;
    if (kind !== 'cancel-journey') await this.refuseUnbookable(tx, route, toCheck, now);
    const version = (before?.version ?? 0) + 1;
    const row = { journeyId, version, organisation: caller.organisation, ...hours, cancelled: kind === 'cancel-journey' && !goesOn };
    const vaults = await this.vault.vaultsOf([...snapshots.values()].map(({ returnId }) => returnId));
    const key = randomBytes(KEY_BYTES);
    const place = journeyLabelOf({ journeyId, version });
    const former = this.formerLegs(before, vaults);
    const isCancellation = kind === 'cancel-journey';
    const latest = await latestBookings(tx, [...vaults.keys()], isCancellation ? journeyId : null);
    const terms = served.map(({ returnId, caseRef }) => {
      const booking = latest.find((each) => each.returnId === returnId);
      // A no-show changes nothing for those who travelled.
      const { toAccept, toAcceptSince, legsSince } =
        isCancellation && booking !== undefined
          ? booking
          : receptionTerms(
              { legs: legs.map(storedLeg), version },
              receptions.get(caseRef),
              booking && this.formerBooking(booking, row, vaults),
            );
      return { returnId, toAccept, toAcceptSince, legsSince };
    });
    await insertJourneyVersion(tx, {
      ...row,
      route,
      stops: stopsOf(legs),
      recordedBy: caller.userId,
      recordedAt: now,
      unchangedSince: goesOn ? (before?.recordedAt ?? null) : null,
      contactsSince: contactsSince(planned, former),
      sealed: this.vault.encryptRow(key, place, legs),
      returns: terms.map((each) => {
        const encryptedKey = vaults.get(each.returnId)?.encrypt(place, { key: key.toString('base64') });
        if (encryptedKey === undefined) throw new Error('a locked return without a vault');
        return { ...each, sealedKey: encryptedKey };
      }),
    });
    for (const snapshot of affected) {
      const payload = { journeyId, version, serves: returns.includes(snapshot.caseRef) && kind !== 'cancel-journey' };
      const vault = vaults.get(snapshot.returnId);
      await this.acts.record(tx, snapshot, {
        kind,
        caller,
        right: 'return.journey',
        payload,
        ...(vault === undefined ? {} : { vault }),
        ...(planned.reason === undefined ? {} : { reasons: planned.reason }),
      });
    }
    await this.notices.askToAcceptArrival(tx, affected, { journeyId, legs }, now);
    if ([...terms, ...latest].some(({ toAcceptSince }) => toAcceptSince !== null))
      await this.reception.alertWhileUnaccepted(tx, affected, journeyId, now);
    if (before === undefined) await this.notices.notifyOfSecondJourney(tx, served, row, now);
    else {
      await this.notices.notifyOfChange(tx, affected, before, { ...row, returns }, now);
      await this.cases.wakeFamily(tx, [...snapshots.values()]);
    }
    // Derives the states again, which starts or stops the AL-17 timer for the end of the journey.
    await this.rederive(tx, [...snapshots.values()], before, now);
    const booked = kind === 'cancel-journey' ? [] : served;
    await this.notices.notifyMonitors(tx, booked, row, before, now);
    const warnings = booked.flatMap((snapshot) => journeyWarnings(snapshot, receptions.get(snapshot.caseRef), { legs, ...hours }));
    return { ...timetableOf({ ...row, returns }), warnings };
  }

  private formerBooking(
    booking: LatestBooking,
    saved: Pick<StoredJourney, 'journeyId' | 'version'>,
    vaults: ReadonlyMap<string, CaseVault>,
  ): FormerBooking {
    const isPreviousVersion = booking.journeyId === saved.journeyId.toLowerCase() && booking.version === saved.version - 1;
    return { ...booking, isPreviousVersion, legs: this.formerLegs(booking, vaults) };
  }

  /** Returns undefined for a new journey, or if the legs cannot be decrypted. */
  private formerLegs(
    before: StoredJourney | LatestBooking | undefined,
    vaults: ReadonlyMap<string, CaseVault>,
  ): readonly DisclosedLeg[] | undefined {
    const vault = before?.key && vaults.get(before.key.returnId);
    return before === undefined || vault == null ? undefined : unlessLost(() => this.journeys.legsIn(vault, before));
  }

  private async rederive(tx: Tx, snapshots: readonly CaseSnapshot[], rewritten: StoredJourney | undefined, now: Date): Promise<void> {
    // A new journey ends the AL-17 timer of an earlier journey only if the earlier journey has already left (`booked_arrival`).
    const hasJourneyLeft = rewritten === undefined || rewritten.departsAt <= now;
    const before = new Map(snapshots.map((snapshot) => [snapshot.returnId, snapshot]));
    const after = await this.states.rederive(tx, [...before.keys()], now);
    const alerts = after.flatMap(({ snapshot }) =>
      arrivalWaitAlerts(before.get(snapshot.returnId) ?? snapshot, snapshot, now, { hasJourneyLeft }),
    );
    await this.outbox.add(tx, alerts);
  }

  private plannedTimes({ kind, legs, before }: Planned, now: Date): { readonly departsAt: Date; readonly arrivesAt: Date } {
    if (kind === 'cancel-journey' && before !== undefined) return { departsAt: before.departsAt, arrivesAt: before.arrivesAt };
    const problems = itineraryProblems(legs);
    if (problems.length > 0) throw new FieldProblems(problems);
    const hours = itineraryTimes(legs);
    if (hours === null || hours.departsAt <= now) {
      throw invalidField('#/legs/0/departsLocal', 'departs-later', 'must be in the future');
    }
    return hours;
  }

  private async refuseUnbookable(tx: Tx, route: Route | null, served: readonly CaseSnapshot[], now: Date): Promise<void> {
    const refused: { caseRef: string; refusal: JourneyRefusal }[] = [];
    for (const snapshot of served) {
      const facts = await travelFactsOf(tx, snapshot.returnId);
      const refusal = journeyRefusal(route, planOf(snapshot, facts), deriveState(snapshot, now), facts.fitness);
      if (refusal !== null) refused.push({ caseRef: snapshot.caseRef, refusal });
    }
    const [first] = refused;
    if (first === undefined) return;
    const { slug, status, detail } = REFUSALS[first.refusal];
    throw new Problem(slug, status, detail, { returns: refused });
  }
}

/**
 * Returns when the contacts were last stated, or null for now. They count as stated now only if another receiver is named or the user
 * confirms them, because every change resends them, checked or not.
 */
function contactsSince({ before, legs, confirmsContacts }: Planned, former: readonly DisclosedLeg[] | undefined): Date | null {
  if (before === undefined || confirmsContacts === true) return null;
  return former !== undefined && namesAnotherReceiver(legs, former) ? null : before.contactsStatedAt;
}

/**
 * Returns every case that is on the journey or was removed from it. They are sorted, so that concurrent changes take their locks in the
 * same order.
 */
const concernedBy = (returns: readonly string[] = [], before?: StoredJourney): CaseTarget[] =>
  [...new Set([...returns, ...(before?.returns ?? [])])].sort().map((caseRef) => ({ caseRef, right: 'return.journey' }));

/**
 * Allows a no-show only after the journey has left. Before that, removing a person is a journey change, and everyone acting for the
 * travellers is notified.
 */
function requireNoShow(snapshot: CaseSnapshot | undefined, departsAt: Date, now: Date): CaseSnapshot {
  if (snapshot === undefined || departsAt > now)
    throw invalidField('#/noShow', 'no-show', 'must be a return on this journey, because the journey has started');
  if (snapshot.departure !== null) throw new Problem('not-before-departure', 409, 'The departure of this return is already recorded.');
  return snapshot;
}
