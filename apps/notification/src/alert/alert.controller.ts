import { Body, Controller, Query } from '@nestjs/common';
import { ApiBody } from '@nestjs/swagger';
import { CurrentCaller } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { PageQuery, UuidParam } from '@safeguard/platform';
import { Action, Read } from '@safeguard/routes';
import { AlertAcknowledgementDto, AlertPage, AlertPageDto, AlertView } from './alert.dto.js';
import { AlertService } from './alert.service.js';

@Controller('api/alerts')
export class AlertController {
  constructor(private readonly alerts: AlertService) {}

  /** Lists the alerts addressed to the caller's roles and organisation, newest first. */
  @Read('', { right: 'alert.read', answer: AlertPage, problems: ['bad-cursor'] })
  list(@CurrentCaller() caller: Caller, @Query() page: AlertPageDto): Promise<AlertPage> {
    return this.alerts.list(caller, page);
  }

  /** Returns one alert. */
  @Read(':id', { right: 'alert.read', answer: AlertView })
  read(@CurrentCaller() caller: Caller, @UuidParam('id') id: string): Promise<AlertView> {
    return this.alerts.read(caller, id);
  }

  /** Lists the members of a grouped alert, newest first. */
  @Read(':id/members', { right: 'alert.read', answer: AlertPage, problems: ['bad-cursor'] })
  members(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Query() page: PageQuery): Promise<AlertPage> {
    return this.alerts.members(caller, id, page);
  }

  /** Acknowledges the alert for the caller's organisation or invited account, including the members that it had when it was read. */
  @Action(':id/acknowledgement', { right: 'alert.acknowledge', status: 200, answer: AlertView, problems: ['alert-closed'] })
  @ApiBody({ type: AlertAcknowledgementDto, required: false })
  acknowledge(@CurrentCaller() caller: Caller, @UuidParam('id') id: string, @Body() seen: AlertAcknowledgementDto): Promise<AlertView> {
    return this.alerts.acknowledge(caller, id, seen);
  }
}
