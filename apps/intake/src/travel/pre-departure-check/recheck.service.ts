import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { invalidField, newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { JourneyService } from '../journey/journey.service.js';
import { suspendApproval } from '../../case/state/approval-suspension.service.js';
import { returnConsentWithdrawnAlerts, withWithdrawal } from '../../registration/revision/case-alerts.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { NO_PATCH } from '../../registration/revision/read-patch.js';
import type { ReturnPatch } from '../../registration/revision/read-patch.js';
import { RevisionService } from '../../registration/revision/revision.service.js';
import { AUTHORITY } from '../../registration/revision/retraction-rules.service.js';
import { RECHECKS } from './recheck-kind.js';
import type { RecheckDto } from './recheck.dto.js';
import { awaitsNewEvidence } from './recheck.queries.js';

/**
 * Rejects a passed check that the caller may not record. Any user may record a failure. A counsellor may pass only the consent check,
 * because they cannot see the rest of the case (docs/concepts/data-protection.md).
 */
async function refuseUnfoundedPass(tx: Tx, caller: Caller, snapshot: CaseSnapshot, { kind, personRef }: RecheckDto): Promise<void> {
  const isOfAuthority = snapshot.organisation === caller.organisation && caller.roles.some((role) => AUTHORITY.includes(role));
  if (kind !== 'consent' && !isOfAuthority)
    throw invalidField('#/kind', 'consent-only', 'must be confirmed by the authority; a counsellor may confirm only consent');
  if (await awaitsNewEvidence(tx, snapshot.returnId, kind, personRef ?? null))
    throw invalidField('#/outcome', 'paper-first', 'failed earlier: first record a new certificate (EV-17) or litigation record (EV-10)');
}

/** Records the pre-departure checks (G-11), by kind and by person. */
@Injectable()
export class RecheckService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly revisions: RevisionService,
    private readonly journeys: JourneyService,
  ) {}

  /**
   * Records a check with either outcome. A failed check suspends the approval at once, regardless of the revision that was read. Throws
   * `not-before-departure` (409).
   */
  recheck(caller: Caller, caseRef: string, revision: number, dto: RecheckDto): Promise<{ readonly actId: string } & CaseAnswer> {
    const fails = dto.outcome === 'fails';
    return this.cases.perform(caller, { caseRef, ...(fails ? {} : { revision }), right: 'return.recheck' }, async (tx, snapshot, now) => {
      const { kind, outcome, personRef } = dto;
      if (personRef !== undefined && (await this.cases.roleOf(tx, snapshot, personRef)) === undefined) {
        throw invalidField('#/personRef', 'person-of-return', 'must be a person of this return');
      }
      if (outcome === 'holds') {
        await refuseUnfoundedPass(tx, caller, snapshot, dto);
        await this.refuseRebooked(tx, snapshot, dto);
      }
      const recorded = await this.acts.record(tx, snapshot, {
        kind: 'recheck',
        caller,
        right: 'return.recheck',
        details: dto,
        urgent: fails,
        payload: { kind, outcome },
        logged: { personRef: personRef ?? null },
        countedFrom: true,
      });
      const { safeguard } = RECHECKS[kind];
      // Suspends the approval before inserting the check. Otherwise the database would suspend it on insert, without naming the safeguard.
      if (fails) await suspendApproval(tx, snapshot, ['G-11', safeguard], now);
      await this.acts.effect(tx, snapshot, recorded, 'recheck', {
        recheck_id: newId(),
        kind,
        outcome,
        person_ref: personRef ?? null,
        checked_at: recorded.happenedAt,
      });
      const result = { actId: recorded.actId };
      if (outcome === 'holds' || kind !== 'consent') return { result };
      const alerts = await this.withdrawConsent(tx, caller, snapshot, dto, recorded.happenedAt, now);
      return { result, alerts: withWithdrawal(alerts, returnConsentWithdrawnAlerts(snapshot, now)) };
    });
  }

  /**
   * Rejects the check if the journey was rebooked since the caller read it. A rebooking creates no revision, so a check passed for the
   * former flight could otherwise count for the new flight.
   */
  private async refuseRebooked(tx: Tx, { returnId }: CaseSnapshot, { readJourneys }: RecheckDto): Promise<void> {
    if (readJourneys == null) return;
    const journeys = await this.journeys.takenBy(tx, returnId);
    const read = new Set(readJourneys);
    if (read.size !== journeys.length || !journeys.every(({ journeyId, version }) => read.has(`${journeyId}:${String(version)}`)))
      throw new Problem('version-changed', 412, 'The journey has changed since you read it. Reload it and try again.');
  }

  /** Records a failed consent check as a withdrawal of consent, so that a later passed check cannot undo it. */
  private async withdrawConsent(
    tx: Tx,
    caller: Caller,
    snapshot: CaseSnapshot,
    { personRef, whose, channel }: RecheckDto,
    statedAt: Date,
    now: Date,
  ): Promise<readonly object[]> {
    const isOfPrincipal = personRef === undefined || (await this.cases.roleOf(tx, snapshot, personRef)) === 'principal';
    const isRelevant = snapshot.current?.ownWish === true;
    if (!isOfPrincipal && !isRelevant) return [];
    const patch: ReturnPatch = {
      ...NO_PATCH,
      facts: isOfPrincipal ? { consentStatus: 'withdrawn' } : {},
      ...(isRelevant ? { consentTakenBack: { saidOn: dayOf(statedAt), persons: personRef === undefined ? [] : [personRef] } } : {}),
      act: { ...(whose === undefined ? {} : { whose }), ...(channel === undefined ? {} : { channel }) },
    };
    // The approval is already suspended, whether or not the facts can be changed.
    return (await this.revisions.changeByRefusal(tx, caller, snapshot, { right: 'return.recheck', kind: 'revise' }, patch, now)) ?? [];
  }
}
