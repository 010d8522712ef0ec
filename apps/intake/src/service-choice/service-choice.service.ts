import { Injectable } from '@nestjs/common';
import { rolesFor } from '@safeguard/identity';
import type { Act, Caller } from '@safeguard/identity';
import type { Tx } from '@safeguard/persistence';
import { FieldProblems, newId } from '@safeguard/platform';
import { ActService } from '../act/act.service.js';
import { actingRole } from '../act/acting-role.js';
import { CaseActService } from '../act/case-act.service.js';
import type { CaseAnswer } from '../act/case-act.service.js';
import { FAMILY_TRACING } from '../planned-return/added-services.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { NO_PATCH } from '../planned-return/read-patch.js';
import { RevisionService } from '../planned-return/revision.service.js';
import type { ServiceChoiceDto } from './service-choice.dto.js';
import { choiceOf } from './service-choice.queries.js';

/** An authority does not vouch by itself for what spares it a confirmation, or sends somebody to her family. */
const needsSignature = ({ service, choice }: ServiceChoiceDto): boolean =>
  choice === 'declined-after-counselling' || (choice === 'accepted' && service === FAMILY_TRACING);

interface Acting {
  readonly caller: Caller;
  readonly standing: CaseStanding;
  readonly now: Date;
}

/**
 * Which of the services kept open the person takes (domain reference 8.2, Meaning). What is declined after counselling counts as
 * covered where an adult goes of the own wish, informed; never for one that a safeguard names, that is kept open for everybody, or
 * that also serves those who travel with her. Family tracing that no rule requires is asked of partners by her yes, and no more after any other word.
 */
@Injectable()
export class ServiceChoiceService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
    private readonly revisions: RevisionService,
  ) {}

  /** The person's own act, whoever records it; the newest for a service counts. `not-before-departure` 409. */
  choose(caller: Caller, caseRef: string, revision: number, dto: ServiceChoiceDto): Promise<{ readonly actId: string } & CaseAnswer> {
    const role = actingRole(caller.roles, rolesFor('return.service-choice'));
    if ((role === 'officer' || role === 'senior-officer') && needsSignature(dto) && dto.document === undefined) {
      throw new FieldProblems([
        { pointer: '#/document', rule: 'document-required', detail: 'must name what the person signed after counselling' },
      ]);
    }
    return this.cases.perform(caller, { caseRef, revision, right: 'return.service-choice' }, async (tx, standing, now) => {
      const { service, choice } = dto;
      const recorded = await this.acts.record(tx, standing, {
        kind: 'choose-service',
        caller,
        right: 'return.service-choice',
        details: dto,
        whose: 'person',
        payload: { service, choice },
      });
      await this.acts.effect(tx, standing, recorded, 'service_choice', {
        service_choice_id: newId(),
        service,
        choice,
        // A choice from a clock that is ahead would outrank that of the next minute.
        chosen_at: recorded.happenedAt > recorded.recordedAt ? recorded.recordedAt : recorded.happenedAt,
      });
      const alerts = service === FAMILY_TRACING ? await this.followChoice(tx, { caller, standing, now }, recorded.actId) : [];
      return { result: { actId: recorded.actId }, alerts };
    });
  }

  /** Tracing ends with the yes that is taken back. A no that is taken back starts none: she is asked again. Answers the alerts. */
  async retracted(tx: Tx, acting: Acting, actId: string): Promise<readonly object[]> {
    const choice = await choiceOf(tx, acting.standing.returnId, actId);
    return choice?.service === FAMILY_TRACING && choice.isAccepted && choice.isNewest
      ? this.setTracing(tx, acting, 'return.retract', false)
      : [];
  }

  private async followChoice(tx: Tx, acting: Acting, actId: string): Promise<readonly object[]> {
    const choice = await choiceOf(tx, acting.standing.returnId, actId);
    return choice?.isNewest === true ? this.setTracing(tx, acting, 'return.service-choice', choice.isAccepted) : [];
  }

  private async setTracing(tx: Tx, { caller, standing, now }: Acting, right: Act, wantsTracing: boolean): Promise<readonly object[]> {
    const isAsked = standing.supportRequest?.services.includes(FAMILY_TRACING) === true;
    if (standing.closedAt !== null || (wantsTracing && isAsked)) return [];
    const revising = { right, kind: 'revise', saysNo: !wantsTracing } as const;
    return (await this.revisions.change(tx, caller, standing, revising, { ...NO_PATCH, wantsTracing }, now)).alerts ?? [];
  }
}
