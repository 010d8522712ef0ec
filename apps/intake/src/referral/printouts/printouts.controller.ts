import { Controller, Header, Query } from '@nestjs/common';
import { ApiProduces } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Read } from '@safeguard/routes';
import { ReferralId } from '../referral-route.decorator.js';
import { PrintoutLanguageListView, PrintoutQuery, PrintoutView } from './printout.dto.js';
import { Printouts } from './printouts.service.js';

@Controller('api')
export class PrintoutsController {
  constructor(private readonly printouts: Printouts) {}

  /** Lists the languages of the rights sheet and the decision letter. */
  @Read('referral-languages', { right: 'referral.read-mechanism', answer: PrintoutLanguageListView })
  languages(): PrintoutLanguageListView {
    return this.printouts.languages();
  }

  /** Returns the file that a translator starts from. */
  @Read('referral-languages/template', { right: 'referral.read-mechanism', answer: String })
  @Header('content-type', 'application/yaml; charset=utf-8')
  @ApiProduces('application/yaml')
  template(): Promise<string> {
    return this.printouts.template();
  }

  /** Returns the sheet that tells a person their rights. */
  @Read('referral-languages/rights-sheet', { right: 'referral.read-mechanism', answer: PrintoutView })
  rightsSheet(@Query() { language }: PrintoutQuery): PrintoutView {
    return this.printouts.rightsSheet(language);
  }

  /** Returns the letter that notifies the person of one decision, with the deadlines that apply today. */
  @Read('referrals/:referralId/decisions/:recordId/letter', {
    right: 'referral.read',
    answer: PrintoutView,
    problems: ['identity-unreadable'],
  })
  decisionLetter(
    @CurrentCaller() caller: Caller,
    @ReferralId() referralId: string,
    @UuidParam('recordId') recordId: string,
    @Query() { language }: PrintoutQuery,
  ): Promise<PrintoutView> {
    return this.printouts.decisionLetter(caller, referralId, recordId, language);
  }
}
