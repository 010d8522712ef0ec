import { Injectable } from '@nestjs/common';
import { CLAIM_STATES_WITH_REASONS } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { NotYours, Problem } from '@safeguard/platform';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAct, ReferralAnswer } from '../file/referral-files.service.js';
import { dayIn } from '../mechanism/duration.js';
import { futureDay, problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import { claimsOf, NEXT_STATES } from './claims.js';
import type { Claim } from './claims.js';
import type { ClaimAbroadDto, ClaimDetailsDto, ClaimDto, ClaimPaymentDto, ClaimStateDto } from './justice.dto.js';

const RIGHT = 'referral.justice';

const notNow = ({ state }: Claim, detail: string): Problem =>
  new Problem('claim-state', 409, `This claim is ${state}. ${detail}`, { state, nextStates: NEXT_STATES[state] });

function requireOpen(claim: Claim): void {
  if (claim.isFinal) throw notNow(claim, 'Retract the record that ended it before you change it.');
}

/** Records compensation claims. They belong to the referral, so they outlast any return. */
@Injectable()
export class ClaimService {
  constructor(private readonly files: ReferralFiles) {}

  add(caller: Caller, referralId: string, dto: ClaimDto): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, ({ add }) => add('claim', dto));
  }

  amend(caller: Caller, referralId: string, claimId: string, dto: Readonly<ClaimDetailsDto>): Promise<ReferralAnswer> {
    return this.onClaim(caller, referralId, claimId, (claim, { add }) => {
      requireOpen(claim);
      const isEmpty = (dto.limitationDate ?? dto.amountClaimed) === undefined;
      refuseFields(problemIf(isEmpty, 'limitationDate', 'required', 'is required unless amountClaimed is given'));
      add('claim-details', { ...dto, claimId });
    });
  }

  move(caller: Caller, referralId: string, claimId: string, { state, on, amount, reasons }: ClaimStateDto): Promise<ReferralAnswer> {
    return this.onClaim(caller, referralId, claimId, (claim, { file, now, roles, add }) => {
      requireOpen(claim);
      if (!NEXT_STATES[claim.state].includes(state)) throw notNow(claim, `It can become: ${NEXT_STATES[claim.state].join(', ')}.`);
      const givesUp = CLAIM_STATES_WITH_REASONS.some((each) => each === state);
      if (givesUp && !roles.includes('representative'))
        throw new Problem('forbidden', 403, 'Only the legal representative may end a claim without full payment.');
      const { timeZone } = file.mechanism.calendar;
      refuseFields(
        futureDay('on', on, now, timeZone),
        problemIf(givesUp && reasons === undefined, 'reasons', 'required', 'is required to end a claim without full payment'),
        problemIf(state === 'awarded' && amount === undefined, 'amount', 'required', 'is required for an award'),
        problemIf(
          !['lodged', 'awarded'].includes(state) && amount !== undefined,
          'amount',
          'not-allowed',
          'goes only with lodged or awarded',
        ),
      );
      add('claim-state', { claimId, state, on: on ?? dayIn(now, timeZone), amount }, { reasons });
    });
  }

  arrangeAbroad(caller: Caller, referralId: string, claimId: string, dto: Readonly<ClaimAbroadDto>): Promise<ReferralAnswer> {
    return this.onClaim(caller, referralId, claimId, (claim, { add }) => {
      requireOpen(claim);
      add('claim-abroad', { ...dto, claimId });
    });
  }

  /** Money may still arrive after a claim was given up as unrecoverable. */
  pay(caller: Caller, referralId: string, claimId: string, dto: Readonly<ClaimPaymentDto>): Promise<ReferralAnswer> {
    return this.onClaim(caller, referralId, claimId, (claim, { file, now, add }) => {
      if (claim.outstanding === 0) throw notNow(claim, 'No award is outstanding. Record the award first.');
      const tooMuch = `must be at most the ${String(claim.outstanding)} minor units outstanding: record a higher award first`;
      refuseFields(
        futureDay('paidOn', dto.paidOn, now, file.mechanism.calendar.timeZone),
        problemIf(dto.amount > claim.outstanding, 'amount', 'exceeds-award', tooMuch),
      );
      add('claim-payment', { ...dto, claimId });
    });
  }

  private onClaim(
    caller: Caller,
    referralId: string,
    claimId: string,
    work: (claim: Claim, act: ReferralAct) => void,
  ): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, (act) => {
      const claim = claimsOf(act.file).find((each) => each.claimId === claimId);
      if (claim === undefined) throw new NotYours('This referral has no such claim.');
      work(claim, act);
    });
  }
}
