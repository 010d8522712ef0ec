import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { ArrivalHourView, HourAnswerDto } from './arrival-time.dto.js';
import { ArrivalTimeService } from './arrival-time.service.js';

@ApiTags('support requests')
@Controller('api/support-requests/:id/arrival-hour')
export class ArrivalHourController {
  constructor(private readonly hours: ArrivalTimeService) {}

  /** The leading partner will be there at the hour of arrival, or cannot; nobody leaves before it has said yes. */
  @Post()
  @HttpCode(200)
  @Allows('support-request.answer')
  @Idempotent()
  @ApiOkResponse({ type: ArrivalHourView })
  @ApiProblems('not-found', 'nothing-confirmed', 'revision-changed', 'request-paused')
  answer(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Body() dto: HourAnswerDto): Promise<ArrivalHourView> {
    return this.hours.answer(caller, id, dto);
  }

  /** A second liaison has called back: what was told of the hour counts from now on. */
  @Post('call-back')
  @HttpCode(200)
  @Allows('support-request.call-back')
  @Idempotent()
  @ApiOkResponse({ type: ArrivalHourView })
  @ApiProblems('not-found', 'not-awaiting-call-back', 'second-person')
  callBack(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<ArrivalHourView> {
    return this.hours.callBack(caller, id);
  }
}
