import { Injectable } from '@nestjs/common';
import { AUTHORITY_AUDIENCES, messageOf, ReturnClosed } from '@safeguard/contracts';
import { mayDoPart } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { raisedAlert, subjectOf, occurrenceSubject } from '../../case/act/alert-messages.js';
import { handoverEndedAlerts } from '../../case/disclosure/deletion-notices.service.js';
import { awaitedAfterRefusal } from '../../case/state/after-refusal.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { deriveState, wasDangerReported } from '../../case/state/return-state.js';
import { audienceOf } from '../../case/state/state-change.js';
import type { Announcement } from '../../case/state/state-change.js';
import type { ClosingDto } from './closing.dto.js';
import { closingRefusals, SENIOR_REASONS } from './closing-reason.js';
import { followUpSummaryOf, travelsAlone } from './closing.queries.js';

const PERSON_WAITS = 'The person still waits. Record the notification of the refusal and, after a referral, the outcome of protection.';

/** Leaves out the authority, which must not acknowledge the alert about its own closing. */
function untraceableAlert(snapshot: CaseSnapshot, actId: string, at: Date): object {
  const audience = audienceOf('AL-19', snapshot).filter(({ role }) => !AUTHORITY_AUDIENCES.includes(role));
  return raisedAlert('AL-19', snapshot, { at, subject: subjectOf(actId), reasons: ['untraceable', 'T-14'], audience });
}

/**
 * Closes a case for one of the listed reasons. Elapsed time or lack of contact never closes a case automatically
 * (docs/concepts/lifecycle.md#states, T-14).
 */
@Injectable()
export class ClosingService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
  ) {}

  /**
   * Throws `senior-required` (403) for administrative reasons, after a report of danger, and while the person is missing. Throws
   * `not-closable` (409) with all refusals, or `others-on-the-way` (409).
   */
  close(caller: Caller, caseRef: string, revision: number, dto: ClosingDto): Promise<{ readonly actId: string } & CaseAnswer> {
    const isSenior = mayDoPart('close-the-file', caller.roles);
    if (SENIOR_REASONS.includes(dto.reason) && !isSenior) {
      throw new Problem('senior-required', 403, 'Only a senior officer may close a case for this reason.', { reason: dto.reason });
    }
    return this.cases.perform(caller, { caseRef, revision, right: 'return.close' }, async (tx, snapshot, now) => {
      const { state } = deriveState(snapshot, now);
      const attempts = (dto.attempts ?? []).map(({ at, way }) => ({ at: new Date(at), way }));
      const departedAt = snapshot.departure?.departedAt ?? null;
      const followUp = await followUpSummaryOf(tx, snapshot.returnId, departedAt);
      const isPersonWaiting = awaitedAfterRefusal(snapshot, state) !== null;
      const refusals = closingRefusals(dto.reason, { state, isPersonWaiting, attempts, ...followUp }, now);
      const detail = refusals.includes('person-waits') ? PERSON_WAITS : 'The case cannot be closed for this reason.';
      if (refusals.length > 0) throw new Problem('not-closable', 409, detail, { reason: dto.reason, state, refusals });
      // Rejects closing for a death while other travellers are in transit. On a closed case no boarding can be stopped, and the partner
      // would not learn whom to meet.
      if (dto.reason === 'death' && state === 'departed' && !(await travelsAlone(tx, snapshot.returnId)))
        throw new Problem(
          'others-on-the-way',
          409,
          'Other travellers on this return are in transit. Stop it now, which alerts the monitors, and record the death once they have arrived or returned.',
        );
      // Only a senior officer may close a case after reported harm, which calls for a case conference (docs/concepts/follow-up.md) that is
      // not recorded here. A death is exempt, because it alerts monitors at once.
      if (!isSenior && dto.reason !== 'death' && wasDangerReported(snapshot)) {
        const about = { reason: dto.reason, dangerReported: true };
        throw new Problem('senior-required', 403, 'A partner has reported danger, so only a senior officer may close this case.', about);
      }
      if (!isSenior && dto.reason !== 'death' && snapshot.halts.includes('person-missing')) {
        const about = { reason: dto.reason, personMissing: true };
        throw new Problem('senior-required', 403, 'The person is missing, so only a senior officer may close this case.', about);
      }
      const recorded = await this.acts.record(tx, snapshot, {
        kind: 'close',
        caller,
        right: 'return.close',
        details: dto,
        reasons: dto.explanation,
        payload: { reason: dto.reason },
      });
      await this.acts.effect(tx, snapshot, recorded, 'closing', {
        closing_id: newId(),
        reason: dto.reason,
        attempts: JSON.stringify(attempts),
        closed_at: recorded.happenedAt,
        recorded_at: recorded.recordedAt,
      });
      const result = { actId: recorded.actId };
      // For a withdrawn return, partners were already notified at the withdrawal.
      const alerts = snapshot.departure === null && state !== 'withdrawn' ? await handoverEndedAlerts(tx, snapshot, now) : [];
      // Raises an alert for `untraceable`, because the attempts rest on one officer's statement. The partner may have made every visit and
      // know where the person is.
      if (dto.reason === 'untraceable')
        return {
          result,
          alerts: [untraceableAlert(snapshot, recorded.actId, now)],
        };
      if (dto.reason !== 'death') return { result, alerts };
      // After departure, support and visits continue after the case is closed, unless no other traveller remains to receive them.
      const isNobodyLeft = snapshot.departure !== null && (await travelsAlone(tx, snapshot.returnId));
      const ended: Announcement = { returnId: snapshot.returnId, build: (about) => messageOf(ReturnClosed, about) };
      return {
        result,
        announcements: isNobodyLeft ? [ended] : [],
        alerts: [...alerts, raisedAlert('AL-21', snapshot, { at: now, subject: occurrenceSubject(now) })],
      };
    });
  }
}
