import { Body, Controller, Get } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems } from '@safeguard/platform';
import type { ReferralAnswer } from '../../referral/file/referral-files.service.js';
import { ReferralAction, ReferralId } from '../../referral/referral-route.decorator.js';
import { CaseNotesView, NewCaseNoteDto } from './case-note.dto.js';
import { ReferralNoteService } from './referral-note.service.js';

@Controller('api/referrals/:referralId')
export class ReferralNoteController {
  constructor(private readonly notes: ReferralNoteService) {}

  /** Lists the notes that your organisation wrote on a referral in your role. */
  @Get('notes')
  @Allows('referral.read')
  @ApiOkResponse({ type: CaseNotesView })
  @ApiProblems('not-found', 'identity-unreadable')
  list(@CurrentCaller() caller: Caller, @ReferralId() referralId: string): Promise<CaseNotesView> {
    return this.notes.list(caller, referralId);
  }

  @ReferralAction('notes', 'referral.record', { summary: 'Adds a note for your colleagues in the same role. It alerts nobody' })
  add(@CurrentCaller() caller: Caller, @ReferralId() referralId: string, @Body() dto: NewCaseNoteDto): Promise<ReferralAnswer> {
    return this.notes.add(caller, referralId, dto);
  }
}
