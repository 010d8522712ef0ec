import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiBody, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ArrivalHourView, HourAnswerDto, HourCallBackDto } from './arrival-time.dto.js';
import { ArrivalTimeService } from './arrival-time.service.js';

@Controller('api/support-requests/:id/arrival-hour')
export class ArrivalHourController {
  constructor(private readonly arrivalTimes: ArrivalTimeService) {}

  /** Records whether the lead partner accepts the arrival time. The person cannot depart before it has accepted. */
  @Post()
  @HttpCode(200)
  @Allows('support-request.answer')
  @Idempotent()
  @ApiOkResponse({ type: ArrivalHourView })
  @ApiProblems('not-found', 'nothing-confirmed', 'revision-changed', 'request-paused')
  answer(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: HourAnswerDto): Promise<ArrivalHourView> {
    return this.arrivalTimes.answer(caller, id, dto);
  }

  /** Records a second liaison's call-back, after which the relayed acceptance of the arrival time counts. */
  @Post('call-back')
  @HttpCode(200)
  @Allows('support-request.call-back')
  @Idempotent()
  @ApiOkResponse({ type: ArrivalHourView })
  @ApiBody({ type: HourCallBackDto, required: false })
  @ApiProblems('not-found', 'not-awaiting-call-back', 'second-person', 'revision-changed')
  callBack(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: HourCallBackDto): Promise<ArrivalHourView> {
    return this.arrivalTimes.callBack(caller, id, dto.arrivesAt);
  }
}
