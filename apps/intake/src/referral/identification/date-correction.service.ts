import { Injectable } from '@nestjs/common';
import type { FieldProblem } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { FieldProblems } from '@safeguard/platform';
import { recordsOf } from '../file/referral-file.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAct, ReferralAnswer } from '../file/referral-files.service.js';
import { problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import { correctedLastDay } from './date-corrections.js';
import type { ReferralDateCorrectionDto } from './identification.dto.js';
import { identificationOf } from './identification.js';

function correctReferralDate({ file, add }: ReferralAct, at: Date, { recordId, reasons }: ReferralDateCorrectionDto): void {
  const form = recordsOf(file, 'form').find((each) => (recordId ?? each.recordId) === each.recordId);
  if (form === undefined) throw new FieldProblems(problemIf(true, 'recordId', 'is-in', 'must be a form of this referral'));
  const decisions = recordsOf(file, 'decision').filter(({ joined }) => joined?.referralId === form.joined?.referralId);
  const latest = new Date(Math.min(form.recordedAt.getTime(), ...decisions.map(({ happenedAt }) => happenedAt.getTime())));
  const detail = `must not be after the referral was entered or first decided (${latest.toISOString()})`;
  refuseFields(problemIf(at > latest, 'referredAt', 'after-entry', detail));
  add('date-correction', { recordId: form.recordId, referredAt: at.toISOString() }, { reasons });
}

function lastDayProblems({ file, now }: ReferralAct, through: string): FieldProblem[] {
  const { departure, through: lastDay } = identificationOf(file, now).reflection;
  if (departure !== undefined) {
    const isWithin = through >= departure.from && (lastDay === null || through < lastDay);
    return problemIf(!isWithin, 'through', 'not-shortened', `must be on or after ${departure.from}, and before the period’s last day`);
  }
  const shortens = recordsOf(file, 'reflection').some((each) => correctedLastDay(file, each, each.facts.through) > through);
  return problemIf(!shortens, 'through', 'not-extended', 'must be before the last day of an extension; otherwise extend the period');
}

function correctLastDay(act: ReferralAct, through: string, reasons: string): void {
  refuseFields(lastDayProblems(act, through));
  act.add('date-correction', { through }, { reasons });
}

/** Corrects the dates that cannot be retracted and entered again. */
@Injectable()
export class ReferralDateCorrections {
  constructor(private readonly files: ReferralFiles) {}

  correct(caller: Caller, referralId: string, dto: ReferralDateCorrectionDto): Promise<ReferralAnswer> {
    const { referredAt, through, reasons } = dto;
    refuseFields(problemIf((referredAt ?? through) === undefined, 'referredAt', 'is-defined', 'must be given unless through is'));
    return this.files.act(caller, referralId, 'referral.decide', (act) => {
      if (referredAt !== undefined) correctReferralDate(act, new Date(referredAt), dto);
      if (through !== undefined) correctLastDay(act, through, reasons);
    });
  }
}
