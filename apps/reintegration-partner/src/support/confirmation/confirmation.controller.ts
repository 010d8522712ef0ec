import { Body, Controller } from '@nestjs/common';
import { ApiBody } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { KeptInOutage } from '@safeguard/messaging';
import { UuidParam } from '@safeguard/platform';
import { Action } from '@safeguard/routes';
import { AnswerService } from './answer.service.js';
import {
  ConfirmationDto,
  ConfirmationView,
  DeclinedView,
  DeclineDto,
  SeenDto,
  ToldAgainDto,
  WarningDto,
  WarningResultView,
  WithdrawalDto,
  WithdrawnView,
} from './confirmation.dto.js';
import { ConfirmationService } from './confirmation.service.js';
import { WarningService } from './warning.service.js';

@Controller('api/support-requests/:id')
export class ConfirmationController {
  constructor(
    private readonly confirmations: ConfirmationService,
    private readonly answers: AnswerService,
    private readonly warnings: WarningService,
  ) {}

  /** Confirms services for a request, and reserves their places at once. */
  @Action('confirmation', {
    right: 'support-request.answer',
    answer: ConfirmationView,
    problems: [
      'request-superseded',
      'request-closed',
      'request-paused',
      'window-passed',
      'window-not-covered',
      'not-offered',
      'already-covered',
      'capacity-exhausted',
      'partner-not-eligible',
      'conflict-of-interest',
    ],
  })
  @ApiBody({
    type: ConfirmationDto,
    description: 'Confirms services and reserves their capacity. The dates must cover the travel dates of the request.',
    examples: {
      arrival: {
        summary: 'Confirm reception and onward transport',
        value: { services: ['SV-01', 'SV-02'], coversFrom: '2027-02-01', coversTo: '2027-02-14', caseworker: 'Arrivals desk' },
      },
    },
  })
  confirm(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: ConfirmationDto): Promise<ConfirmationView> {
    return this.confirmations.confirm(caller, id, dto);
  }

  /** Declines all or some of the requested services, with a reason from a list. */
  @Action('decline', {
    right: 'support-request.answer',
    status: 200,
    answer: DeclinedView,
    problems: ['not-offered', 'already-covered', 'request-superseded', 'warning-refused'],
  })
  @KeptInOutage({ body: DeclineDto })
  decline(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: DeclineDto): Promise<object> {
    return this.answers.decline(caller, id, dto);
  }

  /** Withdraws a confirmation. An approval that relied on it is suspended. */
  @Action('withdrawal', {
    right: 'support-request.answer',
    status: 200,
    answer: WithdrawnView,
    problems: ['nothing-confirmed', 'warning-refused'],
  })
  @KeptInOutage({ body: WithdrawalDto })
  withdraw(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: WithdrawalDto): Promise<object> {
    return this.answers.withdraw(caller, id, dto);
  }

  /** Warns that the person would not be safe, without declining or withdrawing. The return is held at once. */
  @Action('warning', { right: 'support-request.answer', status: 200, answer: WarningResultView, problems: ['warning-refused'] })
  @KeptInOutage({ body: WarningDto })
  warn(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: WarningDto): Promise<WarningResultView> {
    return this.warnings.warn(caller, id, dto);
  }

  /** Reaffirms a confirmation that was given far ahead. */
  @Action('reaffirmation', {
    right: 'support-request.answer',
    status: 200,
    problems: ['request-superseded', 'doubt-not-seen', 'nothing-confirmed', 'request-paused'],
  })
  @ApiBody({ type: SeenDto, required: false })
  reaffirm(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto?: SeenDto): Promise<object> {
    return this.answers.reaffirm(caller, id, dto?.seen);
  }

  /** Records a reaffirmation that a partner without an account gave to a liaison. */
  @Action('confirmations/:confirmationId/reaffirmation', {
    right: 'support-request.call-back',
    status: 200,
    problems: ['request-superseded', 'doubt-not-seen', 'request-paused'],
  })
  reaffirmFor(
    @CurrentCaller() caller: Caller,
    @UuidParam('id') id: string,
    @UuidParam('confirmationId') confirmationId: string,
    @Body() told: ToldAgainDto,
  ): Promise<object> {
    return this.answers.reaffirmFor(caller, id, confirmationId, told);
  }

  /** Records a second liaison's call-back, after which a reply given by phone or on paper counts. */
  @Action('confirmations/:confirmationId/call-back', {
    right: 'support-request.call-back',
    status: 200,
    problems: ['not-awaiting-call-back', 'request-superseded', 'doubt-not-seen', 'second-person', 'request-paused'],
  })
  @ApiBody({ type: SeenDto, required: false })
  callBack(
    @CurrentCaller() caller: Caller,
    @UuidParam('id') id: string,
    @UuidParam('confirmationId') confirmationId: string,
    @Body() dto?: SeenDto,
  ): Promise<object> {
    return this.answers.callBack(caller, id, confirmationId, dto?.seen);
  }
}
