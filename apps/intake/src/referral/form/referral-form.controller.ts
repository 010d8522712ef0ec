import { Body, Controller, Query } from '@nestjs/common';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { ReferralId } from '../referral-route.decorator.js';
import { ReferralDrafts } from './referral-drafts.service.js';
import {
  ChangedReferralDraftDto,
  ReferralDraftDto,
  ReferralDraftListView,
  ReferralDraftView,
  ReferralFormDto,
  ReferralReceiptListView,
  ReferralReceiptQuery,
  ReferralReceiptView,
  SavedReferralDraftView,
  SubmittedReferralView,
} from './referral-form.dto.js';
import { ReferralIntake } from './referral-intake.service.js';

const DraftId = (): ParameterDecorator => UuidParam('draftId');

@Controller('api')
export class ReferralFormController {
  constructor(
    private readonly intake: ReferralIntake,
    private readonly drafts: ReferralDrafts,
  ) {}

  /** Refers a person. If an adult refuses consent, only an anonymous notification is kept. */
  @Action('referrals', { right: 'referral.submit', answer: ReferralReceiptView, problems: ['no-mechanism', 'revision-changed'] })
  submit(@CurrentCaller() caller: Caller, @Body() form: ReferralFormDto): Promise<ReferralReceiptView> {
    return this.intake.receive(caller, form);
  }

  /** Lists the referrals that you submitted. */
  @Read('referral-receipts', { right: 'referral.submit', answer: ReferralReceiptListView, problems: ['bad-cursor'] })
  receipts(@CurrentCaller() caller: Caller, @Query() page: ReferralReceiptQuery): Promise<ReferralReceiptListView> {
    return this.intake.receipts(caller, page);
  }

  /** Shows a form that you submitted, with its receipt. */
  @Read('referral-receipts/:referralId', { right: 'referral.submit', answer: SubmittedReferralView, problems: ['identity-unreadable'] })
  receipt(@CurrentCaller() caller: Caller, @ReferralId() referralId: string): Promise<SubmittedReferralView> {
    return this.intake.submitted(caller, referralId);
  }

  /** Lists the caller's unfinished referral forms. */
  @Read('referral-drafts', { right: 'referral.submit', answer: ReferralDraftListView })
  listDrafts(@CurrentCaller() caller: Caller): Promise<ReferralDraftListView> {
    return this.drafts.list(caller);
  }

  /** Saves an unfinished referral form as an encrypted draft. */
  @Action('referral-drafts', { right: 'referral.submit', answer: SavedReferralDraftView, problems: ['too-many-drafts'] })
  createDraft(@CurrentCaller() caller: Caller, @Body() { form }: ReferralDraftDto): Promise<SavedReferralDraftView> {
    return this.drafts.create(caller, form);
  }

  /** Returns one of the caller's unfinished referral forms. */
  @Read('referral-drafts/:draftId', { right: 'referral.submit', answer: ReferralDraftView })
  draft(@CurrentCaller() caller: Caller, @DraftId() draftId: string): Promise<ReferralDraftView> {
    return this.drafts.one(caller, draftId);
  }

  /** Replaces the contents of an unfinished referral form. */
  @Action('referral-drafts/:draftId', {
    method: 'put',
    right: 'referral.submit',
    answer: SavedReferralDraftView,
    problems: ['revision-changed'],
  })
  saveDraft(
    @CurrentCaller() caller: Caller,
    @DraftId() draftId: string,
    @Body() { form, draftVersion }: ChangedReferralDraftDto,
  ): Promise<SavedReferralDraftView> {
    return this.drafts.save(caller, draftId, form, draftVersion ?? undefined);
  }

  /** Deletes an unfinished referral form. */
  @Action('referral-drafts/:draftId', { method: 'delete', right: 'referral.submit', status: 204 })
  deleteDraft(@CurrentCaller() caller: Caller, @DraftId() draftId: string): Promise<void> {
    return this.drafts.remove(caller, draftId);
  }
}
