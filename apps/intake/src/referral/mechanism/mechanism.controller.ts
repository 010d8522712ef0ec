import { Controller, Get } from '@nestjs/common';
import { ApiOkResponse, ApiTags } from '@nestjs/swagger';
import { Allows } from '@safeguard/identity';
import { mechanismView } from './mechanism-view.js';
import { MechanismListView } from './mechanism.dto.js';
import { Mechanisms } from './mechanisms.service.js';

@ApiTags('referrals')
@Controller('api/referral-mechanisms')
export class MechanismController {
  constructor(private readonly mechanisms: Mechanisms) {}

  /** Lists the referral mechanisms of this installation. */
  @Get()
  @Allows('referral.read-mechanism')
  @ApiOkResponse({ type: MechanismListView })
  list(): MechanismListView {
    return { items: this.mechanisms.all.map(mechanismView) };
  }
}
