import { Body, Controller, Get, Header, Param, Post } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, UuidPipe } from '@safeguard/platform';
import { CaseObservationsView, NewObservationDto, ObservationAnswerView } from './observation.dto.js';
import { ObservationService } from './observation.service.js';

@Controller('api')
export class ObservationController {
  constructor(private readonly observations: ObservationService) {}

  /**
   * Records an observation. A `serious` observation alerts the authority at once (AL-62), except in the after-return phase. It does not
   * stop the return.
   */
  @Post('missions/:missionId/observations')
  @Allows('mission.observe')
  @Idempotent()
  @ApiCreatedResponse({ type: ObservationAnswerView })
  @ApiProblems('not-found', 'check-not-consented', 'already-erased', 'identity-unreadable', 'invalid-fields')
  add(
    @CurrentCaller() caller: Caller,
    @Param('missionId', UuidPipe) missionId: string,
    @Body() dto: NewObservationDto,
  ): Promise<ObservationAnswerView> {
    return this.observations.add(caller, missionId, dto);
  }

  /** Retracts an observation that was recorded in error. */
  @Post('missions/:missionId/observations/:observationId/retraction')
  @Allows('mission.observe')
  @Idempotent()
  @ApiCreatedResponse({ type: ObservationAnswerView })
  @ApiProblems('not-found', 'report-issued')
  retract(
    @CurrentCaller() caller: Caller,
    @Param('missionId', UuidPipe) missionId: string,
    @Param('observationId', UuidPipe) observationId: string,
  ): Promise<ObservationAnswerView> {
    return this.observations.retract(caller, missionId, observationId);
  }

  /**
   * Lists the observations on a case. A monitoring body sees its own observations. Other callers see serious observations and any that are
   * in issued reports.
   */
  @Get('returns/:caseRef/observations')
  @Header('cache-control', 'no-store')
  @Allows('return.read-observations')
  @ApiOkResponse({ type: CaseObservationsView })
  @ApiProblems('not-found')
  async list(@CurrentCaller() caller: Caller, @Param('caseRef', UuidPipe) caseRef: string): Promise<CaseObservationsView> {
    return { items: await this.observations.list(caller, caseRef) };
  }
}
