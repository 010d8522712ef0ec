import { Body, Controller, Get, Header, Param, Post, Query } from '@nestjs/common';
import { ApiCreatedResponse, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, OptionalIfMatch, PageQuery, UuidPipe } from '@safeguard/platform';
import { MissionPlanningService } from './mission-planning.service.js';
import { AddendumDto, ComingJourneyPage, MissionAnswerView, MissionPage, MissionView, NewMissionDto, ReportDto } from './mission.dto.js';
import { ReportService } from './report.service.js';

@Controller('api/missions')
export class MissionController {
  constructor(
    private readonly planning: MissionPlanningService,
    private readonly reports: ReportService,
  ) {}

  /** Lists the journeys that have not arrived yet, first departure first. */
  @Get('coming-journeys')
  @Header('cache-control', 'no-store')
  @Allows('mission.plan')
  @ApiOkResponse({ type: ComingJourneyPage })
  @ApiProblems('bad-cursor', 'invalid-fields')
  coming(@CurrentCaller() caller: Caller, @Query() query: PageQuery): Promise<ComingJourneyPage> {
    return this.planning.coming(caller, query);
  }

  /** Opens a mission for the journey, or returns your organisation's existing mission for that journey. */
  @Post()
  @Allows('mission.plan')
  @Idempotent()
  @ApiCreatedResponse({ type: MissionAnswerView })
  @ApiProblems('not-found', 'already-erased', 'invalid-fields')
  open(@CurrentCaller() caller: Caller, @Body() dto: NewMissionDto): Promise<MissionAnswerView> {
    return this.planning.open(caller, dto);
  }

  /**
   * Lists a monitoring body's missions, newest first. An authority sees only missions that are announced, or have an incident or a report.
   */
  @Get()
  @Header('cache-control', 'no-store')
  @Allows('mission.read')
  @ApiOkResponse({ type: MissionPage })
  @ApiProblems('bad-cursor', 'invalid-fields')
  list(@CurrentCaller() caller: Caller, @Query() query: PageQuery): Promise<MissionPage> {
    return this.reports.list(caller, query);
  }

  /** Returns a mission with its report. */
  @Get(':missionId')
  @Header('cache-control', 'no-store')
  @Allows('mission.read')
  @ApiOkResponse({ type: MissionView })
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('missionId', UuidPipe) missionId: string): Promise<MissionView> {
    return this.reports.read(caller, missionId);
  }

  /** Lets the authority see that the mission is planned. */
  @Post(':missionId/announcement')
  @Allows('mission.plan')
  @Idempotent()
  @ApiCreatedResponse({ type: MissionAnswerView })
  @ApiProblems('not-found')
  announce(@CurrentCaller() caller: Caller, @Param('missionId', UuidPipe) missionId: string): Promise<MissionAnswerView> {
    return this.planning.announce(caller, missionId);
  }

  /** Cancels a mission that has no observations. No report is then due. */
  @Post(':missionId/cancellation')
  @Allows('mission.plan')
  @Idempotent()
  @ApiCreatedResponse({ type: MissionAnswerView })
  @ApiProblems('not-found', 'report-issued', 'mission-observed')
  cancel(@CurrentCaller() caller: Caller, @Param('missionId', UuidPipe) missionId: string): Promise<MissionAnswerView> {
    return this.planning.cancel(caller, missionId);
  }

  /** Saves the report's summary as a draft, or issues the report. */
  @Post(':missionId/report')
  @Allows('mission.report')
  @Idempotent()
  @ApiCreatedResponse({ type: MissionAnswerView })
  @ApiProblems('not-found', 'report-issued', 'identity-unreadable', 'invalid-fields', 'revision-changed', 'revision-required')
  write(
    @CurrentCaller() caller: Caller,
    @Param('missionId', UuidPipe) missionId: string,
    @OptionalIfMatch() version: number | undefined,
    @Body() dto: ReportDto,
  ): Promise<MissionAnswerView> {
    return this.reports.write(caller, missionId, dto, version);
  }

  /** Corrects or adds to an issued report. */
  @Post(':missionId/addenda')
  @Allows('mission.report')
  @Idempotent()
  @ApiCreatedResponse({ type: MissionAnswerView })
  @ApiProblems('not-found', 'report-not-issued', 'identity-unreadable', 'invalid-fields')
  addAddendum(
    @CurrentCaller() caller: Caller,
    @Param('missionId', UuidPipe) missionId: string,
    @Body() { text }: AddendumDto,
  ): Promise<MissionAnswerView> {
    return this.reports.addAddendum(caller, missionId, text);
  }
}
