import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { FieldProblems, Problem } from '@safeguard/platform';
import { referrersOf } from '../file/joined-files.js';
import { countsAsChild, personOf } from '../file/person.js';
import { closingOf, recordsOf } from '../file/referral-file.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAct, ReferralAnswer } from '../file/referral-files.service.js';
import { dayIn, latestDay } from '../mechanism/duration.js';
import { futureInstant, instantBefore, instantOr, problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import { addNotification, answeringFor, answerStep, notificationProblems, stepNamed } from './body-answers.service.js';
import { refusalOn } from './challenge.js';
import { isOneOf } from './decision.queries.js';
import type {
  ReferralDateConfirmationDto,
  ReferralDecisionDto,
  ReferralDisqualificationDto,
  ReferralNotificationDto,
  ReferralOpinionDto,
  ReferralReflectionDto,
  ReferralReopeningDto,
} from './identification.dto.js';
import { identificationOf } from './identification.js';

/** Throws `separation-of-duties` (403) if the caller referred the person or is one of `deciders`. */
export async function refuseInvolved({ tx, file }: ReferralAct, caller: Caller, deciders: readonly string[] = []): Promise<void> {
  if (await isOneOf(tx, caller.userId, referrersOf(file)))
    throw new Problem('separation-of-duties', 403, 'You referred this person, so another identifier must decide.', {
      refusals: ['referrer'],
    });
  if (await isOneOf(tx, caller.userId, deciders))
    throw new Problem('separation-of-duties', 403, 'You recorded the refusal, so another identifier must review it.', {
      refusals: ['decider'],
    });
}

/** Records decisions on a mechanism's steps and on the reflection period. */
@Injectable()
export class ReferralDecisions {
  constructor(private readonly files: ReferralFiles) {}

  decide(caller: Caller, referralId: string, dto: ReferralDecisionDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.decide', async (act) => {
      const { step } = stepNamed(act.file, dto.step);
      const answering = answeringFor(act.file.mechanism, step.by, dto.body, caller.organisation);
      await refuseInvolved(act, caller);
      answerStep(act, 'decision', answering, dto);
    });
  }

  giveOpinion(caller: Caller, referralId: string, dto: ReferralOpinionDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.decide', (act) => {
      const { consults = [] } = stepNamed(act.file, dto.step).step;
      answerStep(act, 'opinion', answeringFor(act.file.mechanism, consults, dto.body, caller.organisation), dto);
    });
  }

  notify(caller: Caller, referralId: string, { recordId, notifiedOn }: ReferralNotificationDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.record', (act) => {
      const decisions = [...recordsOf(act.file, 'decision'), ...recordsOf(act.file, 'challenge-outcome')];
      const decision = decisions.find((each) => each.recordId === recordId);
      if (decision === undefined) throw new FieldProblems(problemIf(true, 'recordId', 'is-in', 'must be a decision of this referral'));
      refuseFields(notificationProblems(notifiedOn, decision.happenedAt, act));
      addNotification(act, recordId, notifiedOn);
    });
  }

  /**
   * Reopening a refused status restarts identification. Reopening any other refusal affects only its own step, so the person keeps their
   * status.
   */
  reopen(caller: Caller, referralId: string, { step, reasons }: ReferralReopeningDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.decide', ({ file, now, add }) => {
      if (step !== undefined) stepNamed(file, step);
      const refusal = refusalOn(file, identificationOf(file, now).refusals, step);
      if (refusal === undefined) {
        const fix = closingOf(file) === undefined ? '' : ' To open this file again, retract its closing.';
        throw new Problem('not-refused', 409, `Only a refusal can be reopened on new facts.${fix}`);
      }
      add('reopening', refusal.isOfStatus ? {} : { step: refusal.decision.facts.step }, { reasons });
    });
  }

  confirmDates(caller: Caller, referralId: string, { recordIds, reasons }: ReferralDateConfirmationDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.decide', async ({ tx, file, now, add }) => {
      const { unconfirmedDates } = identificationOf(file, now);
      if (!recordIds.every((recordId) => unconfirmedDates.includes(recordId)))
        throw new Problem('dates-not-open', 409, 'Only the records in `unconfirmedDates` can be confirmed. Read the referral again.');
      const authors = file.records.filter(({ recordId }) => recordIds.includes(recordId)).map(({ recordedBy }) => recordedBy);
      if (await isOneOf(tx, caller.userId, authors))
        throw new Problem('separation-of-duties', 403, 'You entered this date, so another identifier must confirm it.', {
          refusals: ['author'],
        });
      add('date-confirmation', { recordIds }, { reasons });
    });
  }

  extendReflection(caller: Caller, referralId: string, { through, reasons }: ReferralReflectionDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.decide', ({ file, now, add }) => {
      const today = dayIn(now, file.mechanism.calendar.timeZone);
      const earliest = latestDay([today, identificationOf(file, now).reflection.minimumThrough ?? today]);
      refuseFields(
        problemIf(
          through < earliest,
          'through',
          'too-early',
          `must be ${earliest} or later; to shorten an extension, send a date correction`,
        ),
      );
      add('reflection', { through }, { reasons });
    });
  }

  waiveReflection(caller: Caller, referralId: string, reasons: string): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.consent', ({ file, now, add }) => {
      if (countsAsChild(personOf(file).ageGroup)) throw new Problem('not-waivable', 409, 'A child cannot waive the reflection period.');
      if (identificationOf(file, now).reflection.status !== 'running')
        throw new Problem('not-waivable', 409, 'No reflection period is running.');
      add('reflection-waiver', {}, { reasons });
    });
  }

  disqualify(caller: Caller, referralId: string, { ground, reasons, happenedAt }: ReferralDisqualificationDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.decide', async (act) => {
      const { file, now, add } = act;
      const { keeper, disqualification = [] } = file.mechanism.description;
      answeringFor(file.mechanism, [keeper], undefined, caller.organisation);
      await refuseInvolved(act, caller);
      const { status, steps } = identificationOf(file, now);
      const decision = steps.find((each) => each.step.gives !== undefined && each.status === 'positive')?.decision;
      if (decision === undefined || status === 'refused')
        throw new Problem('step-not-open', 409, 'Only a presumed or confirmed victim can be disqualified.', { obstacle: 'not-started' });
      const grounds = disqualification.join(', ') || 'it has none';
      refuseFields(
        problemIf(!disqualification.includes(ground), 'ground', 'is-in', `must be a ground of this mechanism: ${grounds}`),
        futureInstant('happenedAt', happenedAt, now),
        instantBefore('happenedAt', happenedAt, decision.happenedAt, 'the positive decision'),
      );
      add('disqualification', { ground, decisionId: decision.recordId }, { reasons }, instantOr(happenedAt, now));
    });
  }

  undertake(caller: Caller, referralId: string, reasons: string): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.decide', ({ add }) => add('undertaking', {}, { reasons }));
  }
}
