import { Injectable } from '@nestjs/common';
import { formatAmount, CLAIM_STATES_WITH_REASONS } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { NotFoundOrDenied, Problem } from '@safeguard/platform';
import { ReferralFiles } from '../file/referral-files.service.js';
import type { ReferralAct, ReferralAnswer } from '../file/referral-files.service.js';
import { dayIn } from '../mechanism/duration.js';
import { dayBefore, futureDay, problemIf } from '../record/record-times.js';
import { refuseFields } from '../record/refuse-fields.service.js';
import { unitsOf } from './amount-check.js';
import { claimsOf, NEXT_STATES } from './claims.js';
import type { Claim } from './claims.js';
import type { ClaimAbroadDto, ClaimCheckDto, ClaimDetailsDto, ClaimDto, ClaimPaymentDto, ClaimStateDto } from './justice.dto.js';

const RIGHT = 'referral.justice';

const wrongClaimState = ({ state }: Claim, detail: string): Problem =>
  new Problem('claim-state', 409, `This claim is ${state}. ${detail}`, { state, nextStates: NEXT_STATES[state] });

function requireOpen(claim: Claim): void {
  if (claim.isFinal) throw wrongClaimState(claim, 'Retract the record that ended it before you change it.');
}

/** Records compensation claims. They belong to the referral, so they outlast any return. */
@Injectable()
export class ClaimService {
  constructor(private readonly files: ReferralFiles) {}

  add(caller: Caller, referralId: string, dto: Readonly<ClaimDto>): Promise<ReferralAnswer> {
    return this.files.act(caller, referralId, RIGHT, ({ add }) => add('claim', { ...dto, ...unitsOf(dto.currency) }));
  }

  amend(caller: Caller, referralId: string, claimId: string, dto: Readonly<ClaimDetailsDto>): Promise<ReferralAnswer> {
    return this.onClaim(caller, referralId, claimId, (claim, { add }) => {
      requireOpen(claim);
      const isEmpty = (dto.limitationDate ?? dto.amountClaimed) === undefined;
      refuseFields(problemIf(isEmpty, 'limitationDate', 'required', 'is required unless amountClaimed is given'));
      add('claim-details', { ...dto, claimId, ...unitsOf(claim.currency) });
    });
  }

  move(caller: Caller, referralId: string, claimId: string, { state, on, amount, reasons }: ClaimStateDto): Promise<ReferralAnswer> {
    return this.onClaim(caller, referralId, claimId, (claim, { file, now, roles, add }) => {
      requireOpen(claim);
      if (!NEXT_STATES[claim.state].includes(state)) throw wrongClaimState(claim, `It can become: ${NEXT_STATES[claim.state].join(', ')}.`);
      const givesUp = CLAIM_STATES_WITH_REASONS.some((each) => each === state);
      if (givesUp && !roles.includes('representative'))
        throw new Problem('forbidden', 403, 'Only the legal representative may end a claim without full payment.');
      const { timeZone } = file.mechanism.calendar;
      refuseFields(
        futureDay('on', on, now, timeZone),
        dayBefore('on', on, claim.changes.at(-1)?.facts.on, 'the claim’s previous step'),
        problemIf(givesUp && reasons === undefined, 'reasons', 'required', 'is required to end a claim without full payment'),
        problemIf(state === 'awarded' && amount === undefined, 'amount', 'required', 'is required for an award'),
        problemIf(
          !['lodged', 'awarded'].includes(state) && amount !== undefined,
          'amount',
          'not-allowed',
          'goes only with lodged or awarded',
        ),
      );
      add('claim-state', { claimId, state, on: on ?? dayIn(now, timeZone), amount, ...unitsOf(claim.currency) }, { reasons });
    });
  }

  arrangeAbroad(caller: Caller, referralId: string, claimId: string, dto: Readonly<ClaimAbroadDto>): Promise<ReferralAnswer> {
    return this.onClaim(caller, referralId, claimId, (claim, { add }) => {
      requireOpen(claim);
      add('claim-abroad', { ...dto, claimId });
    });
  }

  /** Records a payment. Money may still arrive after a claim was given up as unrecoverable. */
  pay(caller: Caller, referralId: string, claimId: string, dto: Readonly<ClaimPaymentDto>): Promise<ReferralAnswer> {
    return this.onClaim(caller, referralId, claimId, (claim, { file, now, add }) => {
      if (claim.outstanding === 0) throw wrongClaimState(claim, 'No award is outstanding. Record the award first.');
      const tooMuch = `must be at most the ${formatAmount(claim.outstanding, claim.currency, 'en')} outstanding: record a higher award first`;
      refuseFields(
        futureDay('paidOn', dto.paidOn, now, file.mechanism.calendar.timeZone),
        dayBefore('paidOn', dto.paidOn, claim.changes.find(({ facts }) => facts.state === 'awarded')?.facts.on, 'the award'),
        problemIf(dto.amount > claim.outstanding, 'amount', 'exceeds-award', tooMuch),
      );
      add('claim-payment', { ...dto, claimId, ...unitsOf(claim.currency) });
    });
  }

  /** Records a check of a claim's amounts, which is allowed even after the claim has ended. */
  checkAmounts(caller: Caller, referralId: string, claimId: string, dto: ClaimCheckDto): Promise<ReferralAnswer> {
    return this.onClaim(caller, referralId, claimId, (claim, { add }) => {
      const unchecked = claim.uncheckedAmounts.map(({ recordId }) => recordId);
      if (unchecked.length === 0) throw wrongClaimState(claim, 'It has no unchecked amounts. To change a check, retract it first.');
      const wholeUnitIds = dto.wholeUnitIds ?? [];
      const isUnknown = wholeUnitIds.some((id) => !unchecked.includes(id));
      refuseFields(problemIf(isUnknown, 'wholeUnitIds', 'not-allowed', 'must name only records in uncheckedAmounts'));
      add('claim-check', { claimId, wholeUnitIds });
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
      if (claim === undefined) throw new NotFoundOrDenied('This referral has no such claim.');
      work(claim, act);
    });
  }
}
