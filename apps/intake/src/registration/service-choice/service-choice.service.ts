import { Injectable } from '@nestjs/common';
import { FAMILY_TRACING } from '@safeguard/contracts';
import { rolesFor } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { invalidField, newId, Problem } from '@safeguard/platform';
import { ActService } from '../../case/act/act.service.js';
import { actingRole } from '../../case/act/acting-role.js';
import { CaseActService } from '../../case/act/case-act.service.js';
import type { CaseAnswer } from '../../case/act/case-act.service.js';
import { raisedAlert, subjectOf } from '../../case/act/alert-messages.js';
import { isBeforeDeparture } from '../../case/state/alert-conditions.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { NO_PATCH } from '../revision/read-patch.js';
import { deriveState } from '../../case/state/return-state.js';
import { RevisionService } from '../revision/revision.service.js';
import type { ServiceChoiceDto } from './service-choice.dto.js';
import { hasRefusedTracing, isSameReturnSince } from './service-choice.queries.js';
import { TracingEndService } from './tracing-end.service.js';

/**
 * Whether the authority needs the person's signature for this choice. It does if the choice removes the need for a partner's confirmation,
 * or starts family tracing.
 */
const needsSignature = ({ service, choice }: ServiceChoiceDto): boolean =>
  choice === (service === FAMILY_TRACING ? 'accepted' : 'declined-after-counselling');

/**
 * Rejects a declined service that is backdated to before the destination or persons changed. A choice is stored with the current revision,
 * so it could otherwise cover a destination or person that it never concerned.
 */
async function refuseOutdatedDecline(tx: Tx, returnId: string, { choice, happenedAt }: ServiceChoiceDto): Promise<void> {
  if (choice !== 'declined-after-counselling' || happenedAt === undefined) return;
  if (await isSameReturnSince(tx, returnId, new Date(happenedAt))) return;
  const detail = 'the destination or the travellers have since changed: ask the person again';
  throw invalidField('#/happenedAt', 'act-time-too-early', detail);
}

/**
 * Records which of the offered services the person accepts (docs/concepts/support.md). A service declined after counselling counts as
 * covered for an informed adult who returns voluntarily. This excludes services that a safeguard names, that stay available to everybody,
 * or that also serve companions. Family tracing that no rule requires is requested on the person's consent, and ends with any other choice.
 */
@Injectable()
export class ServiceChoiceService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly revisions: RevisionService,
    private readonly tracing: TracingEndService,
  ) {}

  /**
   * Records a choice as the person's own action, regardless of who enters it. The newest choice for a service counts. Throws
   * `not-before-departure` or `word-of-the-person` (409).
   */
  choose(caller: Caller, caseRef: string, revision: number, dto: ServiceChoiceDto): Promise<{ readonly actId: string } & CaseAnswer> {
    const role = actingRole(caller.roles, rolesFor('return.service-choice'));
    if ((role === 'officer' || role === 'senior-officer') && needsSignature(dto) && dto.document === undefined) {
      throw invalidField('#/document', 'document-required', 'must give the reference of the statement signed after counselling');
    }
    const { service, choice } = dto;
    const startsTracing = service === FAMILY_TRACING && choice === 'accepted';
    const endsTracing = service === FAMILY_TRACING && !startsTracing;
    // Skips the revision check when the choice ends tracing, because a refusal does not depend on the revision that the caller read.
    const read = endsTracing ? {} : { revision };
    return this.cases.perform(caller, { caseRef, ...read, right: 'return.service-choice' }, async (tx, snapshot, now) => {
      const { state } = deriveState(snapshot, now);
      if (!endsTracing && !isBeforeDeparture(state))
        throw new Problem('not-before-departure', 409, `This action is not possible while the return is ${state}.`, { state });
      const followsRefusal = startsTracing && (await hasRefusedTracing(tx, snapshot.returnId));
      const recorded = await this.acts.record(tx, snapshot, {
        kind: 'choose-service',
        caller,
        right: 'return.service-choice',
        details: dto,
        whose: 'person',
        urgent: endsTracing,
        payload: { service, choice },
      });
      if (!endsTracing) await refuseOutdatedDecline(tx, snapshot.returnId, dto);
      await this.acts.effect(tx, snapshot, recorded, 'service_choice', {
        service_choice_id: newId(),
        service,
        choice,
        // A timestamp from a fast clock is capped, or it would outrank a choice made a minute later.
        chosen_at: recorded.happenedAt > recorded.recordedAt ? recorded.recordedAt : recorded.happenedAt,
      });
      const { actId } = recorded;
      if (endsTracing) await this.tracing.endIfUnwanted(tx, snapshot.returnId, { caller, right: 'return.service-choice' }, now);
      const overrideAlerts = followsRefusal
        ? [raisedAlert('AL-35', snapshot, { at: now, subject: subjectOf(actId), reasons: [service] })]
        : [];
      return {
        result: { actId },
        alerts: startsTracing ? [...(await this.startTracing(tx, caller, snapshot, now)), ...overrideAlerts] : [],
      };
    });
  }

  /**
   * Adds tracing even if a rule already requires it, because the consent remains after the rule stops applying. Consent dated before a
   * refusal does not start tracing.
   */
  private async startTracing(tx: Tx, caller: Caller, snapshot: CaseSnapshot, now: Date): Promise<readonly object[]> {
    if (await hasRefusedTracing(tx, snapshot.returnId)) return [];
    const revising = { right: 'return.service-choice', kind: 'revise' } as const;
    return (await this.revisions.change(tx, caller, snapshot, revising, { ...NO_PATCH, wantsTracing: true }, now)).alerts ?? [];
  }
}
