import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { invalidField, newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import type { ActKind } from '../../case/act/act-kind.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { raisedAlert, subjectOf } from '../../case/act/alert-messages.js';
import { clearMeetingPlaceAlerts } from '../../case/projections/arrival/arrival.service.js';
import type { CaseSnapshot, ActiveDeparture } from '../../case/state/case-snapshot.js';
import { arrivalOf } from '../../case/state/return-state.js';
import type { AfterDepartureDto, DiversionDto, SeparationDto } from './departure.dto.js';
import { abortedDepartureOf, isDivertedSince } from './departure.queries.js';
import { departedAnnouncement, refuseImpossibleArrival } from './departure.service.js';
import { familyAdults } from './family.js';
import { requireFamily, requireGuardianConsulted } from './family.service.js';

export type ComebackKind = 'aborted' | 'turned-back' | 'entry-refused';

const KINDS: Readonly<Record<ComebackKind, ActKind>> = {
  aborted: 'abort-departure',
  'turned-back': 'turn-back',
  'entry-refused': 'refuse-entry',
};

/**
 * Records events in transit. If the person comes back, the return is suspended until an authorised user reconfirms it. A diversion changes
 * where and when they are expected.
 */
@Injectable()
export class AfterDepartureService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
  ) {}

  /**
   * Records that a journey was aborted, turned back or refused entry. Throws `not-travelling` (409). These events cannot be retracted. A
   * refused entry may be recorded after an abort or turn-back, because it is often learnt later and is the only event that requires a new
   * document check (EV-28).
   */
  recordComeback(
    caller: Caller,
    caseRef: string,
    kind: ComebackKind,
    dto: AfterDepartureDto,
  ): Promise<{ readonly actId: string } & CaseAnswer> {
    return this.cases.perform(caller, { caseRef, right: 'return.depart' }, async (tx, snapshot, now) => {
      const isAfterwards = kind === 'entry-refused' && snapshot.departure === null;
      const departure = (isAfterwards ? await abortedDepartureOf(tx, snapshot.returnId) : undefined) ?? requireInTransit(snapshot);
      const recorded = await this.acts.record(tx, snapshot, {
        kind: KINDS[kind],
        caller,
        right: 'return.depart',
        details: dto,
        reasons: dto.reasons,
        notBefore: { at: departure.departedAt, what: 'the departure' },
      });
      await this.acts.effect(tx, snapshot, recorded, 'departure_event', {
        departure_event_id: newId(),
        departure_id: departure.departureId,
        kind,
        at: recorded.happenedAt,
      });
      return { result: { actId: recorded.actId }, alerts: await clearMeetingPlaceAlerts(tx, [snapshot.returnId], now) };
    });
  }

  /**
   * Records a new place and time of arrival, and notifies the partner. The time limit for confirming the arrival (T-10) restarts from the
   * new time.
   */
  divert(caller: Caller, caseRef: string, dto: DiversionDto): Promise<{ readonly actId: string } & CaseAnswer> {
    return this.cases.perform(caller, { caseRef, right: 'return.depart' }, async (tx, snapshot, now) => {
      const departure = requireInTransit(snapshot);
      const scheduledArrivalAt = new Date(dto.scheduledArrivalAt);
      // The maximum journey length is counted from the diversion, because a detour is a new journey.
      refuseImpossibleArrival(scheduledArrivalAt, departure.departedAt, dto.happenedAt === undefined ? now : new Date(dto.happenedAt));
      const recorded = await this.acts.record(tx, snapshot, {
        kind: 'divert',
        caller,
        right: 'return.depart',
        details: dto,
        reasons: dto.reasons,
        text: { place: dto.place },
        payload: { scheduledArrivalAt: scheduledArrivalAt.toISOString() },
        notBefore: { at: departure.departedAt, what: 'the departure' },
      });
      const eventId = newId();
      await this.acts.effect(tx, snapshot, recorded, 'departure_event', {
        departure_event_id: eventId,
        departure_id: departure.departureId,
        kind: 'diverted',
        at: recorded.happenedAt,
        scheduled_arrival_at: scheduledArrivalAt,
      });
      await this.cases.wakeFamily(tx, [snapshot]);
      const { departureId, departedAt, outside } = departure;
      // The arrival time comes from the diversion that happened last, not the one recorded last. The partner uses the last message it
      // received, so no message is sent for an older diversion.
      const isSuperseded = await isDivertedSince(tx, snapshot.returnId, departureId, recorded.happenedAt);
      const result = { actId: recorded.actId };
      if (isSuperseded) return { result };
      return {
        result,
        announcements: [departedAnnouncement(snapshot, { departedAt, scheduledArrivalAt, outside })],
        alerts: [raisedAlert('AL-27', snapshot, { at: now, subject: subjectOf(eventId), severity: 'critical', reasons: ['diverted'] })],
      };
    });
  }

  /**
   * Records a reasoned decision that a family travels apart (G-14). The guardian must be heard if a child is concerned. It can also name a
   * parent without separating the family.
   */
  separate(caller: Caller, caseRef: string, revision: number, dto: SeparationDto): Promise<{ readonly actId: string } & CaseAnswer> {
    const of = { caseRef, revision, readMarks: dto.readMarks, right: 'return.separate', wholeParty: true } as const;
    return this.cases.perform(caller, of, async (tx, snapshot) => {
      const partyId = await requireFamily(tx, snapshot);
      if (snapshot.departure !== null) throw new Problem('already-departed', 409, 'The departure is already recorded.');
      const party = await this.cases.party(tx, snapshot);
      await requireGuardianConsulted(tx, snapshot, party, dto);
      const parent = dto.parent ?? null;
      const separates = dto.separates ?? true;
      if (parent === null ? !separates : !familyAdults(snapshot, party).includes(parent))
        throw invalidField('#/parent', 'parent', 'must be the return of another adult of this family');
      const recorded = await this.acts.record(tx, snapshot, {
        kind: separates ? 'separate-family' : 'name-parent',
        caller,
        right: 'return.separate',
        details: dto,
        reasons: dto.reasons,
        text: { guardianHeard: dto.guardianHeard },
        payload: parent === null ? {} : { parentReturn: parent },
      });
      await this.acts.effect(tx, snapshot, recorded, 'family_separation', {
        family_separation_id: newId(),
        party_id: partyId,
        decided_by: caller.userId,
        guardian_heard: dto.guardianHeard !== undefined,
        parent_case_ref: parent,
        separates,
        decided_at: recorded.recordedAt,
      });
      return { result: { actId: recorded.actId } };
    });
  }
}

function requireInTransit(snapshot: CaseSnapshot): ActiveDeparture {
  const { departure } = snapshot;
  if (departure === null) throw new Problem('not-travelling', 409, 'No departure is recorded. Record the departure first.');
  if (arrivalOf(snapshot) !== null) throw new Problem('already-arrived', 409, 'The arrival is already confirmed.');
  return departure;
}
