import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiBody, ApiOkResponse } from '@nestjs/swagger';
import { Allows, CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Idempotent } from '@safeguard/persistence';
import { ApiProblems, PageQuery, UuidPipe } from '@safeguard/platform';
import { AlertAcknowledgementDto, AlertPage, AlertPageDto, AlertView } from './alert.dto.js';
import { AlertService } from './alert.service.js';

@Controller('api/alerts')
export class AlertController {
  constructor(private readonly alerts: AlertService) {}

  /** Lists the alerts addressed to the caller's roles and organisation, newest first. */
  @Get()
  @Allows('alert.read')
  @ApiOkResponse({ type: AlertPage })
  @ApiProblems('bad-cursor')
  list(@CurrentCaller() caller: Caller, @Query() page: AlertPageDto): Promise<AlertPage> {
    return this.alerts.list(caller, page);
  }

  @Get(':id')
  @Allows('alert.read')
  @ApiOkResponse({ type: AlertView })
  @ApiProblems('not-found')
  read(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string): Promise<AlertView> {
    return this.alerts.read(caller, id);
  }

  /** Lists the members of a grouped alert, newest first. */
  @Get(':id/members')
  @Allows('alert.read')
  @ApiOkResponse({ type: AlertPage })
  @ApiProblems('not-found', 'bad-cursor')
  members(@CurrentCaller() caller: Caller, @Param('id', UuidPipe) id: string, @Query() page: PageQuery): Promise<AlertPage> {
    return this.alerts.members(caller, id, page);
  }

  /** Acknowledges the alert for the caller's organisation or invited account, including the members that it had when it was read. */
  @Post(':id/acknowledgement')
  @HttpCode(200)
  @Allows('alert.acknowledge')
  @Idempotent()
  @ApiBody({ type: AlertAcknowledgementDto, required: false })
  @ApiOkResponse({ type: AlertView })
  @ApiProblems('not-found', 'alert-closed')
  acknowledge(
    @CurrentCaller() caller: Caller,
    @Param('id', UuidPipe) id: string,
    @Body() { versionSeen }: AlertAcknowledgementDto,
  ): Promise<AlertView> {
    return this.alerts.acknowledge(caller, id, versionSeen);
  }
}
