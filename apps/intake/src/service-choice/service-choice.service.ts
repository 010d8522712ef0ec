import { Injectable } from '@nestjs/common';
import { rolesFor } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { FieldProblems, newId } from '@safeguard/platform';
import { ActService } from '../act/act.service.js';
import { actingRole } from '../act/acting-role.js';
import { CaseActService } from '../act/case-act.service.js';
import type { CaseAnswer } from '../act/case-act.service.js';
import type { ServiceChoiceDto } from './service-choice.dto.js';

/**
 * Which of the services kept open the person takes (domain reference 8.2, Meaning). What is declined after counselling counts as
 * covered where an adult goes of the own wish, informed; never for one that a safeguard names, that is kept open for everybody, or
 * that also serves those who travel with her.
 */
@Injectable()
export class ServiceChoiceService {
  constructor(
    private readonly cases: CaseActService,
    private readonly acts: ActService,
  ) {}

  /** The person's own act, whoever records it; the newest for a service counts. `not-before-departure` 409. */
  choose(caller: Caller, caseRef: string, revision: number, dto: ServiceChoiceDto): Promise<{ readonly actId: string } & CaseAnswer> {
    const role = actingRole(caller.roles, rolesFor('return.service-choice'));
    // An authority does not vouch by itself for what spares it a confirmation: what the person signed is on file.
    if ((role === 'officer' || role === 'senior-officer') && dto.choice === 'declined-after-counselling' && dto.document === undefined) {
      throw new FieldProblems([
        { pointer: '#/document', rule: 'document-required', detail: 'must name what the person signed after counselling' },
      ]);
    }
    return this.cases.perform(caller, { caseRef, revision, right: 'return.service-choice' }, async (tx, standing) => {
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
      return { result: { actId: recorded.actId } };
    });
  }
}
