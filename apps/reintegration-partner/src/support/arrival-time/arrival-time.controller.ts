import { Body, Controller } from '@nestjs/common';
import { ApiBody } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { UuidParam } from '@safeguard/platform';
import { Action } from '@safeguard/routes';
import { ArrivalHourView, HourAnswerDto, HourCallBackDto } from './arrival-time.dto.js';
import { ArrivalTimeService } from './arrival-time.service.js';

@Controller('api/support-requests/:id/arrival-hour')
export class ArrivalHourController {
  constructor(private readonly arrivalTimes: ArrivalTimeService) {}

  /** Records whether the lead partner accepts the arrival time. The person cannot depart before it has accepted. */
  @Action('', {
    right: 'support-request.answer',
    status: 200,
    answer: ArrivalHourView,
    problems: ['nothing-confirmed', 'revision-changed', 'request-paused'],
  })
  answer(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: HourAnswerDto): Promise<ArrivalHourView> {
    return this.arrivalTimes.answer(caller, id, dto);
  }

  /** Records a second liaison's call-back, after which the relayed acceptance of the arrival time counts. */
  @Action('call-back', {
    right: 'support-request.call-back',
    status: 200,
    answer: ArrivalHourView,
    problems: ['not-awaiting-call-back', 'second-person', 'revision-changed'],
  })
  @ApiBody({ type: HourCallBackDto, required: false })
  callBack(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() dto: HourCallBackDto): Promise<ArrivalHourView> {
    return this.arrivalTimes.callBack(caller, id, dto.arrivesAt);
  }
}
