import { Controller, Get, Header, Param, Query } from '@nestjs/common';
import { ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ReferralId } from '../referral-route.decorator.js';
import { PrintoutLanguageListView, PrintoutQuery, PrintoutView } from './printout.dto.js';
import { Printouts } from './printouts.service.js';

@Controller('api')
export class PrintoutsController {
  constructor(private readonly printouts: Printouts) {}

  /** Lists the languages of the rights sheet and the decision letter. */
  @Get('referral-languages')
  @Allows('referral.read-mechanism')
  @ApiOkResponse({ type: PrintoutLanguageListView })
  languages(): PrintoutLanguageListView {
    return this.printouts.languages();
  }

  /** Returns the file that a translator starts from. */
  @Get('referral-languages/template')
  @Allows('referral.read-mechanism')
  @Header('content-type', 'application/yaml; charset=utf-8')
  @ApiProduces('application/yaml')
  @ApiOkResponse({ type: String })
  template(): Promise<string> {
    return this.printouts.template();
  }

  /** Returns the sheet that tells a person their rights. */
  @Get('referral-languages/rights-sheet')
  @Allows('referral.read-mechanism')
  @ApiOkResponse({ type: PrintoutView })
  @ApiProblems('invalid-fields')
  rightsSheet(@Query() { language }: PrintoutQuery): PrintoutView {
    return this.printouts.rightsSheet(language);
  }

  /** Returns the letter that notifies the person of one decision, with the deadlines that apply today. */
  @Get('referrals/:referralId/decisions/:recordId/letter')
  @Allows('referral.read')
  @ApiOkResponse({ type: PrintoutView })
  @ApiProblems('not-found', 'invalid-fields', 'identity-unreadable')
  decisionLetter(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @Param('recordId', UuidPipe) recordId: string,
    @Query() { language }: PrintoutQuery,
  ): Promise<PrintoutView> {
    return this.printouts.decisionLetter(caller, referralId, recordId, language);
  }
}
