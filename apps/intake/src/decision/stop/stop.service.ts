import { Injectable } from '@nestjs/common';
import { OF_THE_AUTHORITY } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer, OfCase, Performed } from '../../case/act/case-act.service.js';
import { cleared, raised, subjectOf } from '../../case/act/alert-messages.js';
import { refuseOwnHalt } from '../../case/approval-rules/own-decision.service.js';
import { haltedOnTheWay } from '../../registration/revision/case-alerts.js';
import { isBeforeDeparture } from '../../case/state/alert-conditions.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { liftingsOf } from './liftings.service.js';
import { readStop } from './read-stop.service.js';
import type { StopRequest } from './read-stop.service.js';
import type { StopEndDto } from './stop.dto.js';
import { standingStops } from '../../case/state/active-stops.service.js';

interface Stopped {
  readonly stopId: string;
  readonly actId: string;
  readonly wordsLost: boolean;
  readonly keptAsText: boolean;
}

/** A missing person holds their family too, and several of them may be reported at once. */
const caseOf = (caseRef: string, { cause }: StopRequest): OfCase => ({
  caseRef,
  right: 'return.stop',
  wholeParty: cause === 'person-missing',
});

const missing = (standing: CaseSnapshot, stopId: string, at: Date): object =>
  raised('AL-20', standing, { at, subject: stopId, reasons: ['G-08'] });

/**
 * AL-68. A stop of an approved return raises AL-07 instead, and one in transit AL-36. An escort's stop raises AL-68 as well as AL-07,
 * because the person is waiting at the gate and AL-07 reaches no senior officer for hours.
 */
function stoppedFromOutside(standing: CaseSnapshot, role: string, stopId: string, at: Date): object[] {
  const { state } = standing.stored;
  if (OF_THE_AUTHORITY.includes(role) || (state === 'approved' && role !== 'escort') || !isBeforeDeparture(state)) return [];
  return [raised('AL-68', standing, { at, subject: stopId, reasons: ['G-08'] })];
}

/** Lifting a stop by one of these raises AL-88. */
const PROTECTING = ['escort', 'card', 'person', 'representative', 'guardian', 'monitor'];

/** A stop halts a return at once, whoever of those entitled asks for it; only a senior officer's reasons end it (G-08). */
@Injectable()
export class StopService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly clock: Clock,
  ) {}

  /** No revision and no state asked, as long as the file is open: who stops a boarding has no time to read again. */
  stop(caller: Caller, caseRef: string, body: unknown): Promise<Stopped & CaseAnswer> {
    const request = readStop(body, this.clock.now());
    return this.cases.perform(caller, caseOf(caseRef, request), this.recording(caller, request));
  }

  /** The same inside a transaction that does more. */
  stopWithin(tx: Tx, caller: Caller, caseRef: string, body: unknown): Promise<Stopped & CaseAnswer> {
    const request = readStop(body, this.clock.now());
    return this.cases.performWithin(tx, caller, caseOf(caseRef, request), this.recording(caller, request));
  }

  private recording(caller: Caller, { cause = 'stop', reasons, keptAsText, ...details }: StopRequest) {
    return async (tx: Tx, standing: CaseSnapshot, now: Date): Promise<Performed<Stopped>> => {
      const recorded = await this.acts.record(tx, standing, {
        kind: 'stop',
        caller,
        right: 'return.stop',
        details,
        ...(reasons === undefined ? {} : { reasons }),
        urgent: true,
        payload: { cause },
      });
      const stopId = newId();
      await this.acts.effect(tx, standing, recorded, 'stop', {
        stop_id: stopId,
        stopped_by: caller.userId,
        stopped_role: recorded.role,
        cause,
        stopped_at: recorded.happenedAt,
      });
      return {
        result: { stopId, actId: recorded.actId, wordsLost: recorded.wordsLost, keptAsText },
        // Officers get no AL-20, lest it be taken for absconding; that a journey of theirs is stopped they hear as of any stop.
        alerts: [
          ...(cause === 'person-missing' ? [missing(standing, stopId, now)] : stoppedFromOutside(standing, recorded.role, stopId, now)),
          ...haltedOnTheWay(standing, ['G-08'], now),
          ...(recorded.role === 'escort' ? [raised('AL-87', standing, { at: now, subject: stopId, reasons: ['G-08'] })] : []),
        ],
      };
    };
  }

  /** Once more: AL-20 for every time the person was reported missing and not found, AL-36 where a stop finds her on the way. */
  async standingAgain(tx: Tx, standing: CaseSnapshot, at: Date): Promise<object[]> {
    const stops = await standingStops(tx, standing.returnId);
    const searches = stops.filter(({ cause }) => cause === 'person-missing').map(({ stopId }) => missing(standing, stopId, at));
    return [...searches, ...(stops.length > 0 ? haltedOnTheWay(standing, ['G-08'], at) : [])];
  }

  /** Ends every stop that stands. `nothing-stopped`, `several-stops` 409, `separation-of-duties` 403. The approval stays suspended until somebody re-confirms it. */
  end(caller: Caller, caseRef: string, revision: number, dto: StopEndDto): Promise<{ readonly actId: string } & CaseAnswer> {
    return this.cases.perform(
      caller,
      { caseRef, revision, readMarks: dto.readMarks, right: 'return.stop-end' },
      async (tx, standing, now) => {
        const stops = await standingStops(tx, standing.returnId);
        if (stops.length === 0 && standing.halts.includes('referral'))
          throw new Problem('kept-by-referral', 409, 'A protection check is pending. The hold ends when that check is complete.');
        if (stops.length === 0) throw new Problem('nothing-stopped', 409, 'This return has no active stop.');
        const stoppedBy = stops.map((stop) => stop.stoppedBy);
        await refuseOwnHalt(tx, caller, standing.returnId, stoppedBy);
        const active = stops.map(({ stopId }) => stopId);
        let actId = '';
        for (const { stopIds, reasons } of liftingsOf(active, dto)) {
          const recorded = await this.acts.record(tx, standing, {
            kind: 'end-stop',
            caller,
            right: 'return.stop-end',
            reasons,
            payload: { stops: stopIds },
          });
          for (const stopId of stopIds) {
            await this.acts.effect(tx, standing, recorded, 'stop_end', {
              stop_end_id: newId(),
              stop_id: stopId,
              ended_by: caller.userId,
              ended_role: recorded.role,
              ended_at: recorded.recordedAt,
            });
          }
          actId = recorded.actId;
        }
        const isWatched = stops.some(({ whose, requestedBy }) => PROTECTING.includes(whose) || PROTECTING.includes(requestedBy ?? ''));
        const found = stops.filter(({ cause }) => cause === 'person-missing').map(({ stopId }) => stopId);
        // Without a subject: as it was raised before each stop had an alert of its own.
        return {
          result: { actId },
          alerts: [
            ...[undefined, ...found].map((stopId) => cleared('AL-20', standing, now, stopId)),
            ...stops.filter(({ cause }) => cause === 'stop').map(({ stopId }) => cleared('AL-68', standing, now, stopId)),
            ...stops.filter(({ whose }) => whose === 'escort').map(({ stopId }) => cleared('AL-87', standing, now, stopId)),
            ...(isWatched ? [raised('AL-88', standing, { at: now, subject: subjectOf(actId) })] : []),
          ],
        };
      },
    );
  }
}
