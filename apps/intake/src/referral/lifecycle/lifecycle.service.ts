import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { Problem } from '@safeguard/platform';
import { personOf } from '../file/person.js';
import { mayRead, recordsOf } from '../file/referral-file.js';
import type { ReferralFile } from '../file/referral-file.js';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAnswer } from '../file/referral-files.service.js';
import { derive } from '../file/referral-rules.js';
import { identitiesIn } from '../file/sealed-records.js';
import { identificationOf } from '../identification/identification.js';
import { problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import type { ReferralAttachmentDto, ReferralRetractionDto } from './lifecycle.dto.js';
import { retractionObstacle } from './retraction.js';

/** Anything else in a second file would be lost by attaching it. */
const ATTACHABLE_KINDS: readonly string[] = ['form', 'details', 'consent', 'age', 'access', 'answer-link', 'match-answer', 'match-answer'];

function refuseUnlessKeeper(file: ReferralFile, caller: Caller): void {
  if (file.organisation !== caller.organisation)
    throw new Problem('forbidden', 403, 'Only the organisation that keeps the file may do this.');
}

/** Retracts records, attaches a second referral of one person to the first, and closes files. */
@Injectable()
export class ReferralLifecycle {
  constructor(
    private readonly transactions: Transactions,
    private readonly files: ReferralFiles,
  ) {}

  retract(caller: Caller, referralId: string, { recordId, reasons }: ReferralRetractionDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.retract', ({ file, roles, add }) => {
      const record = file.history.find((each) => each.recordId === recordId && mayRead(each, roles));
      if (record === undefined) throw new Problem('not-found', 404, 'This referral has no such record.');
      const obstacle = retractionObstacle(record, file, { organisation: caller.organisation, roles });
      if (obstacle !== null) throw new Problem('not-retractable', 409, obstacle);
      add('retraction', { recordId }, { reasons });
    });
  }

  close(caller: Caller, referralId: string, reasons: string): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, 'referral.close', ({ file, now, add }) => {
      refuseUnlessKeeper(file, caller);
      const { closingBlocks } = derive(file, now);
      if (closingBlocks.length > 0)
        throw new Problem('referral-not-closable', 409, `This referral cannot be closed yet: ${closingBlocks.join(', ')}.`, {
          closingBlocks,
        });
      add('closing', {}, { reasons });
    });
  }

  attach(caller: Caller, referralId: string, dto: ReferralAttachmentDto): Promise<ReferralAnswer> {
    const { reasons } = dto;
    refuseFields(problemIf(dto.referralId === referralId, 'referralId', 'is-other', 'must be another referral'));
    return this.transactions.answer(caller, async (tx) => {
      const second = await this.files.actIn(tx, caller, dto.referralId, 'referral.close', ({ file, now, open, add }) => {
        refuseUnlessKeeper(file, caller);
        const isBusy = derive(file, now).closingBlocks.some((block) => block !== 'decision-pending' && block !== 'reflection-running');
        const [form, ...attached] = recordsOf(file, 'form');
        if (form === undefined || attached.length > 0 || isBusy || file.records.some(({ kind }) => !ATTACHABLE_KINDS.includes(kind)))
          throw new Problem('not-attachable', 409, 'Work has been recorded on that referral. Attach this one to it instead.');
        add('closing', { attachedTo: referralId }, { reasons });
        const { detained: _, ...facts } = personOf(file);
        const content = { ...open(form), identity: identitiesIn(file, open)[0] };
        return { facts, content, referredAt: file.referredAt, through: identificationOf(file, now).reflection.minimumThrough };
      });
      return this.files.actIn(tx, caller, referralId, 'referral.close', ({ file, now, add }) => {
        refuseUnlessKeeper(file, caller);
        add('form', second.facts, second.content, second.referredAt);
        // The second referral may have started a reflection period, which is never shortened.
        const { through } = second;
        if (through !== null && through > (identificationOf(file, now).reflection.minimumThrough ?? ''))
          add('reflection', { through }, { reasons });
      });
    });
  }
}
