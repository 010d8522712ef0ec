import { Controller, Get } from '@nestjs/common';
import { ApiOkResponse } from '@nestjs/swagger';
import { Allows } from '@safeguard/identity';
import { mechanismView } from './mechanism-view.js';
import { MechanismListView } from './mechanism.dto.js';
import { Mechanisms } from './mechanisms.service.js';

@Controller('api/referral-mechanisms')
export class MechanismController {
  constructor(private readonly mechanisms: Mechanisms) {}

  /** Lists the referral mechanisms of this installation. */
  @Get()
  @Allows('referral.read-mechanism')
  @ApiOkResponse({ type: MechanismListView })
  list(): MechanismListView {
    return { items: this.mechanisms.all.map(mechanismView), shippedStates: this.mechanisms.shippedStates };
  }
}
