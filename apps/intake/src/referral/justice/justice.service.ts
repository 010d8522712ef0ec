import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { NotFoundOrDenied } from '@safeguard/platform';
import { recordsOf } from '../file/referral-file.js';
import type { ReferralFile } from '../file/referral-file.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { futureDay, problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import type {
  LegalAdviceDto,
  LegalAidDto,
  NonPunishmentReviewDto,
  OffenceDto,
  OffenceStatusDto,
  ProceedingsDto,
  WitnessProtectionDto,
} from './justice.dto.js';

const RIGHT = 'referral.justice';

function requireOffence(file: ReferralFile, offenceId: string): void {
  if (!recordsOf(file, 'offence').some(({ recordId }) => recordId === offenceId))
    throw new NotFoundOrDenied('This referral has no such offence.');
}

/** Records legal aid and advice, the criminal case against the traffickers, and offences of which the person is accused. */
@Injectable()
export class JusticeService {
  constructor(private readonly files: ReferralFiles) {}

  legalAid(caller: Caller, referralId: string, dto: LegalAidDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, ({ add }) => add('legal-aid', dto));
  }

  legalAdvice(caller: Caller, referralId: string, dto: LegalAdviceDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, ({ file, now, add }) => {
      const isUnadvised = dto.remedyFinding !== undefined && !dto.topics.includes('remedies');
      refuseFields(
        futureDay('advisedOn', dto.advisedOn, now, file.mechanism.calendar.timeZone),
        problemIf(isUnadvised, 'topics', 'remedies-advice', 'must include remedies when remedyFinding is given'),
      );
      add('legal-advice', dto);
    });
  }

  proceedings(caller: Caller, referralId: string, dto: ProceedingsDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, ({ file, now, add }) => {
      const isOver = dto.stage === 'none' || dto.stage === 'concluded';
      const isConfirmed = (dto.confirmedBy ?? dto.confirmedOn) !== undefined;
      refuseFields(
        futureDay('confirmedOn', dto.confirmedOn, now, file.mechanism.calendar.timeZone),
        problemIf(isOver && dto.presenceNeeded === true, 'presenceNeeded', 'contradiction', 'can be true only in open proceedings'),
        (['confirmedBy', 'confirmedOn', 'presenceNeeded'] as const).flatMap((field) =>
          problemIf(isConfirmed && dto[field] === undefined, field, 'required', 'is required for a prosecutor’s or court’s confirmation'),
        ),
      );
      add('proceedings', dto);
    });
  }

  witnessProtection(caller: Caller, referralId: string, dto: WitnessProtectionDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, ({ file, now, add }) => {
      refuseFields(futureDay('assessedOn', dto.assessedOn, now, file.mechanism.calendar.timeZone));
      add('witness-protection', dto);
    });
  }

  offence(caller: Caller, referralId: string, { description, ...facts }: OffenceDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, ({ add }) => add('offence', facts, { description }));
  }

  offenceStatus(caller: Caller, referralId: string, offenceId: string, { status }: OffenceStatusDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, ({ file, add }) => {
      requireOffence(file, offenceId);
      add('offence-status', { offenceId, status });
    });
  }

  review(caller: Caller, referralId: string, offenceId: string, { reasons, ...facts }: NonPunishmentReviewDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, ({ file, now, add }) => {
      requireOffence(file, offenceId);
      refuseFields(futureDay('reviewedOn', facts.reviewedOn, now, file.mechanism.calendar.timeZone));
      add('non-punishment-review', { ...facts, offenceId }, { reasons });
    });
  }
}
